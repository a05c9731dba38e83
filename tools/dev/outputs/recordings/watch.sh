npm run cluster -- up >&2 || exit 3
trap 'npm run cluster -- down >&2' EXIT
(sleep 8 && npm run cluster -- kill master >&2) &
# The recorder is a pipe already, and the signal would end cat before the result. The killed master leaves the check incomplete.
timeout --foreground --preserve-status -s INT 20 ${COMMAND% | cat} || [ $? = 2 ]
