rm -rf test-results/tutorial-conf
npm run cluster -- up examples/tutorial/topology.yaml --profile documented >&2 || exit 3
npm run doctor -- --live 127.0.0.1:9876 --save test-results/tutorial-conf >&2
npm run cluster -- down >&2
eval "$COMMAND"
