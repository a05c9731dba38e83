# Prints one source file with the edits of some patches: awk -v file=store/CommitLog.java -f apply-edits.awk PATCH... SOURCE
#
# A patch in series/ is a commit message, whose "Fixes:" lines name known issues, followed by these directives:
#   @file <path>            a source file, relative to the package org.apache.rocketmq
#   @after <line>           inserts the lines that follow, up to the next directive
#   @delete <first> <last>  removes lines
# Line numbers are those of the unchanged release, so every subset of the patches applies, and none quotes Apache's code.
FILENAME !~ /\.edit$/ {
  if (!(FNR in deleted)) print
  printf "%s", inserted[FNR]
  next
}
FNR == 1 { current = "" }
/^@file / { current = $2; next }
current != file { next }
/^@after / { after = $2; next }
/^@delete / { for (line = $2; line <= $3; line++) deleted[line] = 1; next }
{ inserted[after] = inserted[after] $0 "\n" }
