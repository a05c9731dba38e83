#!/bin/sh
# Prints the fix of a known issue as a patch against Apache RocketMQ's sources, which Maven downloads. Needs mvn, unzip and diff.
#
#   sh patch.sh <issue>                    the patch, for "git apply" in a checkout of the release
#   sh patch.sh <issue> <jars> <folder>    also compiles the patched class against the jars in <jars>, into <folder>
#
# <issue>.sed edits one source file by line number. Its first line names the release, the module and the file.
set -eu
edit="$(dirname "$0")/${1:-}.sed"
if [ ! -f "$edit" ]; then
  echo "Name one of these issues:" $(cd "$(dirname "$0")" && ls ./*.sed | sed 's|^\./||; s|\.sed$||') >&2
  exit 3
fi
read -r _ release module file < "$edit"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
(cd "$work" && mvn -B -q dependency:copy "-Dartifact=org.apache.rocketmq:rocketmq-$module:$release:jar:sources" -DoutputDirectory=. >&2)
patched="$work/${file##*/}"
unzip -p "$work"/*-sources.jar "$file" > "$work/original"
sed -f "$edit" "$work/original" > "$patched"
if [ $# -ge 3 ]; then javac -proc:none -nowarn -cp "$2/*" -d "$3" "$patched"; fi
place="$module/src/main/java/$file"
# diff exits with 1 because the files differ.
diff -u -L "a/$place" -L "b/$place" "$work/original" "$patched" || [ $? = 1 ]
