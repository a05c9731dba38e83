eval "$COMMAND" || exit 3
npm run cluster -- down >&2
