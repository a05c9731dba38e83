npm run cluster -- up >&2 || exit 3
trap 'npm run cluster -- down >&2' EXIT
rm -rf test-results/restart test-results/restart-conf
npm run doctor -- --live 127.0.0.1:9876 --save test-results/restart-conf >&2
echo '- { finding: upgrade/half-written-message-survives-crash, reason: practice }' > test-results/restart-accept.yaml
npm run rehearse -- test-results/restart-conf --goal restart --accept test-results/restart-accept.yaml --dry-run --name restart >&2
timeout --foreground --preserve-status -s INT 15 $COMMAND
