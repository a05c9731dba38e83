npm run cluster -- up every-feature >&2 || exit 3
trap 'npm run cluster -- down >&2' EXIT
eval "$COMMAND"
