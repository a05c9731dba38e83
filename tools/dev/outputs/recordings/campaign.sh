# An existing campaign would be resumed.
rm -rf test-results/search
eval "$COMMAND"
