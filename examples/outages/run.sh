#!/bin/sh
# run.sh JARS FOLDER PROGRAM ARGUMENT...
# Runs Outages or Costs in private namespaces. They have no link to the host's network, and all their processes end with the program.
set -eu
[ $# -ge 3 ] || { echo 'Usage: run.sh JARS FOLDER Outages|Costs ARGUMENT...' >&2; exit 2; }
jars=$(realpath "$1") folder=$2 program=$3 PATH=$PATH:/usr/sbin
shift 3
mkdir "$folder"
javac -J-XX:TieredStopAtLevel=1 -proc:none -cp "$jars/*" -d "$folder/classes" "$(dirname "$0")"/*.java
cd "$folder"
echo "127.0.0.1 localhost $(hostname)" > hosts
exec unshare --map-root-user --net --mount-proc --pid --kill-child \
  java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Duser.home=. -Djdk.net.hosts.file=hosts \
  -cp "classes:$jars/*" "outages.$program" "$@"
