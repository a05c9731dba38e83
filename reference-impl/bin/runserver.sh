#!/bin/sh
# Starts one of the programs in this folder, as Apache's script of this name does. Usage: runserver.sh <program> [arguments]
set -e
home=$(cd "$(dirname "$0")/.." && pwd)
program=$1
shift
export ROCKETMQ_HOME="${ROCKETMQ_HOME:-$home}"
node=$(node "$home/../tools/cli/prelude.mjs" --print-node tools/cli/switchlab.ts "$program")
# The server replaces this shell, so that a signal to the printed process id reaches it.
exec "$node" --disable-warning=ExperimentalWarning "$home/bin/$program.ts" "$@"
