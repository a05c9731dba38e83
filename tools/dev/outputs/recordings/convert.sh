mkdir stores || exit 3
trap 'rm -r stores' EXIT
tar -xzf golden/dledger/4.9.7-clean.tar.gz -C stores
printf 'enableControllerMode=true\nmappedFileSizeCommitLog=1048576\n' > stores/new.conf
eval "$COMMAND"
