#!/bin/sh
# Runs Switchlab with the Node.js that is bundled in the archive.
here=$(dirname "$(readlink -f "$0")")
SWITCHLAB_LAUNCHER=$0
export SWITCHLAB_LAUNCHER
exec "$here/bin/node" --disable-warning=ExperimentalWarning --enable-source-maps "$here/dist/tools/cli/dispatch.js" "$@"
