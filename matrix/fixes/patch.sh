#!/bin/sh
# Applies the patches in series/ to Apache RocketMQ's sources, which Maven downloads. See docs/patches.md.
set -eu
export LC_ALL=C
release=5.5.1
here=$(CDPATH='' cd -- "$(dirname "$0")" && pwd)

usage() {
  cat <<END
Usage: sh patch.sh --distribution <folder> <copy> [issue...]   writes a patched copy of a distribution of $release
       sh patch.sh --jars <jars> <folder> [issue...]           writes only the patched jars
       sh patch.sh --series [issue...]                         prints the patches and their tests for "git am"
       sh patch.sh <issue> [<jars> <folder>]                   prints one fix for "git apply", and compiles its classes

Without issues, all patches apply. Instead of issues, you can give the numbers of patches, such as 1 2 4.
A patch brings those that it relies on. Needs a JDK and mvn. The issues are:
$(sed -n 's/^Fixes: /  /p' "$here"/series/*.edit | sort -u)
END
}

fail() {
  printf '%s\n' "$1" >&2
  exit 3
}

need() {
  for tool; do command -v "$tool" > /dev/null || fail "patch.sh needs $tool on the PATH."; done
}

absolute() {
  case $1 in /*) printf '%s\n' "$1" ;; *) printf '%s\n' "$origin/$1" ;; esac
}

sha256() {
  if command -v sha256sum > /dev/null; then sha256sum; else shasum -a 256; fi | cut -d ' ' -f 1
}

# Whether standard input has the hash that checksums.txt lists under this name.
has_checksum() {
  grep -qxF "$(sha256)  $1" "$here/series/checksums.txt"
}

select_issue() (
  cd "$here/series"
  matches=$(grep -lxF -- "Fixes: $1" *.edit) || fail "There is no patch for \"$1\". --help lists the issues."
  for patch in $matches; do select_patch "$patch"; done
)

# Follows the rule of selectPatches in tools/model/known-issues/patches.ts.
select_patch() (
  [ ! -f "$work/selected/$1" ] || return 0
  cp "$here/series/$1" "$work/selected"
  for needed in $(sed -n "s/^${1%.edit} //p" "$here/needs.txt"); do select_patch "$needed.edit"; done
  [ -n "$by_number" ] || for issue in $(issues_of "$here/series/$1"); do select_issue "$issue"; done
)

select_number() (
  cd "$here/series"
  match=$(printf '%s\n' *.edit | grep "^0*$1-") || fail "There is no patch $1. docs/patches.md lists them."
  select_patch "$match"
)

issues_of() {
  sed -n 's/^Fixes: //p' "$@" | sort -u
}

# An issue counts as fixed only with every patch that names it.
is_fixed() {
  [ "$(grep -lxF "Fixes: $1" selected/*.edit | wc -l)" = "$(grep -lxF "Fixes: $1" "$here"/series/*.edit | wc -l)" ]
}

select_patches() {
  mkdir selected
  if [ $# = 0 ]; then
    cp "$here"/series/*.edit selected
  else
    case $* in '' | *[!0-9\ ]*) by_number= ;; *) by_number=yes ;; esac
    for name; do
      if [ -n "$by_number" ]; then select_number "$name"; else select_issue "$name"; fi
    done
  fi
  modules=$({ printf 'broker\nstore\n' && files_of selected/*.edit; } | cut -d / -f 1 | sort -ru)
}

fetch_sources() {
  need mvn jar awk diff
  mkdir sources
  for module in $modules; do
    jar=rocketmq-$module-$release-sources.jar
    if ! mvn -B -q dependency:copy "-Dartifact=org.apache.rocketmq:rocketmq-$module:$release:jar:sources" -DoutputDirectory=. > mvn.log 2>&1; then
      # The address of a mirror can contain credentials.
      sed 's|//[^/ @]*@|//|g' mvn.log >&2
      fail "Maven could not download $jar."
    fi
    has_checksum "$jar" < "$jar" || fail "$jar is not the file that the patches were written for. Check your Maven mirror."
    (cd sources && jar xf "../$jar")
  done
}

files_of() {
  sed -n 's/^@file //p' "$@" | sort -u
}

# edited <file> [patch...]
edited() (
  file=$1
  shift
  awk -v "file=$file" -f "$here/apply-edits.awk" "$@" "sources/org/apache/rocketmq/$file"
)

# print_diff <patch> [earlier patch...]
print_diff() (
  patch=$1
  shift
  for file in $(files_of "$patch"); do
    edited "$file" "$@" > before
    edited "$file" "$@" "$patch" > after
    place=${file%%/*}/src/main/java/org/apache/rocketmq/$file
    # diff exits with 1 because the files differ.
    diff -u -L "a/$place" -L "b/$place" before after || [ $? = 1 ]
  done
)

# Prints the JUnit classes that are named after a patch, and the base classes that no earlier patch has added.
print_tests() (
  name=$(basename "$1" .edit | sed 's/^[0-9]*//; s/-//g')
  cd "$here/tests"
  for test in $(find . -iname "${name}Test.java" | cut -c 3- | sort); do
    for file in "${test%/*}"/*TestBase.java "$test"; do
      if [ ! -f "$file" ] || grep -qsxF "$file" "$work/added"; then continue; fi
      echo "$file" >> "$work/added"
      # Apache's build requires the license header that each of its sources has.
      sed '/\*\//q' "$work/sources/org/apache/rocketmq/store/CommitLog.java" | cat - "$file" |
        diff -u -L /dev/null -L "b/$file" /dev/null - || [ $? = 1 ]
    done
  done
)

# Follows seriesDigest in tools/model/known-issues/patches.ts.
series_digest() {
  for patch in selected/*.edit; do sed -n '/^@file /,$p' "$patch"; done | sha256 | cut -c 1-8
}

print_series() {
  set -- selected/*.edit
  total=$#
  set --
  for patch in selected/*.edit; do
    printf 'From %040d Mon Sep 17 00:00:00 2001\nFrom: Switchlab <switchlab@example.invalid>\n' 0
    printf 'Subject: [PATCH %d/%d] ' $(($# + 1)) "$total"
    sed '/^@file /,$d' "$patch"
    echo ---
    print_diff "$patch" "$@"
    print_tests "$patch"
    echo
    set -- "$@" "$patch"
  done
}

# compile <jars> <folder>
compile() {
  need javac
  mkdir -p edited "$2"
  for file in $(files_of selected/*.edit); do edited "$file" selected/*.edit > "edited/${file##*/}"; done
  # Apache builds for Java 8, whose own compiler lacks this option.
  case $(javac -version 2>&1) in *'javac 1.8'*) level= ;; *) level=--release=8 ;; esac
  javac $level -g -proc:none -nowarn -encoding UTF-8 -cp "$1/*" -d "$2" edited/*.java > javac.log 2>&1 ||
    fail "The patched sources do not compile against the jars in $1: $(cat javac.log)"
}

# Patched classes would undo a fork's own changes. Only classes are compared, because each build of a jar has other timestamps.
check_jars() {
  need jar
  for module in $modules; do
    jar=rocketmq-$module-$release.jar
    [ -f "$1/$jar" ] || fail "$1 has no $jar. The patches are only for Apache RocketMQ $release."
    mkdir "$module"
    (cd "$module" && jar xf "$1/$jar") || fail "$1/$jar cannot be unpacked. Download the release again."
    [ ! -d "$module/META-INF/switchlab" ] || fail "$1/$jar is patched already. Start from the unchanged release."
    find "$module" -name '*.class' | sort | xargs cat | has_checksum "classes of $jar" ||
      fail "$1/$jar has other classes than Apache's jar in Maven. For another build, apply --series to its sources."
  done
}

print_notice() {
  echo "This is not an Apache release. It is Apache RocketMQ $release with patches from Switchlab, which Apache has not reviewed."
  printf '\nPatches:\n'
  for patch in selected/*.edit; do sed 's/^/  /; q' "$patch"; done
  printf '\nChanged files:\n'
  files_of selected/*.edit | sed 's|^|  org/apache/rocketmq/|'
}

# Writes the jars into patched/. Each lists the fixed issues as empty entries, which tools/lab/targets/patched-jars.ts reads.
build_jars() {
  check_jars "$1"
  fetch_sources
  compile "$1" classes
  mkdir -p patched classes/META-INF/switchlab/fixes classes/META-INF/switchlab/series
  : > "classes/META-INF/switchlab/series/$(series_digest)"
  print_notice > classes/META-INF/switchlab/PATCHES
  for issue in $(issues_of selected/*.edit); do
    if is_fixed "$issue"; then : > "classes/META-INF/switchlab/fixes/$issue"; fi
  done
  for module in $modules; do
    jar=rocketmq-$module-$release.jar
    cat "$1/$jar" > "patched/$jar"
    mkdir -p "classes/org/apache/rocketmq/$module"
    jar uf "patched/$jar" -C classes META-INF/switchlab -C classes "org/apache/rocketmq/$module"
  done
}

# check_new_folder <input> <output>
check_new_folder() {
  [ -d "$1" ] || fail "$1 is not a folder."
  [ ! -e "$2" ] && [ ! -L "$2" ] || fail "$2 exists already. Name a new folder."
  parent=$(dirname "$2")
  [ -d "$parent" ] && [ -w "$parent" ] || fail "$parent is not a folder that this user can write to."
  case $(cd "$parent" && pwd -P)/ in "$(cd "$1" && pwd -P)"/*) fail "$2 is inside $1. Name a folder beside it." ;; esac
}

# copy_distribution <folder> <copy>
copy_distribution() {
  cp -RPp "$1/." "$2"
  # If lib or a jar is a symbolic link, writing through it would change the original.
  rm -rf "$2/lib"
  cp -RLp "$1/lib" "$2/lib"
  cp -f patched/*.jar "$2/lib"
  rm -f "$2/PATCHES" "$2/PATCHES.mbox"
  print_notice > "$2/PATCHES"
  print_series > "$2/PATCHES.mbox"
}

origin=$PWD
work=$(mktemp -d)
# An output folder that is not complete yet. It could be mistaken for a patched one.
unfinished=
trap 'rm -rf "$work" ${unfinished:+"$unfinished"}' EXIT
trap 'exit 130' HUP INT TERM
cd "$work"

case ${1:-} in
  -h | --help) usage ;;
  --series)
    shift
    select_patches "$@"
    fetch_sources
    print_series
    ;;
  --distribution | --jars)
    [ $# -ge 3 ] || fail "$(usage)"
    mode=$1 from=$(absolute "$2") to=$(absolute "$3")
    shift 3
    select_patches "$@"
    check_new_folder "$from" "$to"
    if [ "$mode" = --jars ]; then build_jars "$from"; else build_jars "$from/lib"; fi
    mkdir "$to"
    unfinished=$to
    if [ "$mode" = --jars ]; then cp patched/*.jar "$to"; else copy_distribution "$from" "$to"; fi
    unfinished=
    print_notice
    printf '\nBuild %s is written to %s\n' "$(series_digest)" "$to"
    [ ! -f "patched/rocketmq-controller-$release.jar" ] || echo 'Install it on the controllers too, and on NameServers that embed one.'
    echo 'Set allAckInSyncStateSet=true and timerEnableRetryUntilSuccess=true on every broker. No configuration file was changed.'
    ;;
  '' | -*) fail "$(usage)" ;;
  *)
    select_patches "$1"
    fetch_sources
    if [ $# -ge 3 ]; then compile "$(absolute "$2")" "$(absolute "$3")"; fi
    set --
    for patch in selected/*.edit; do
      print_diff "$patch" "$@"
      set -- "$@" "$patch"
    done
    ;;
esac
