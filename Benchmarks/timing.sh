# Shared by the command benchmarks; to be sourced.

# Wall time of one command in microseconds.
once() {
    local start=${EPOCHREALTIME/./}
    "$@" >/dev/null 2>&1 || true
    echo $((${EPOCHREALTIME/./} - start))
}

median() { sort -n | awk '{ t[NR] = $1 } END { print t[int((NR + 1) / 2)] }'; }

row() { printf '%-44s %8.1f ms\n' "$1" "$(awk -v us="$2" 'BEGIN { print us / 1000 }')"; }
