# Shared by the command benchmarks; to be sourced.

# Wall time of one command in microseconds.
once() {
    local start=${EPOCHREALTIME/./}
    "$@" >/dev/null 2>&1 || true
    echo $((${EPOCHREALTIME/./} - start))
}

median() { sort -n | awk '{ t[NR] = $1 } END { print t[int((NR + 1) / 2)] }'; }

row() { printf '%-44s %8.1f ms\n' "$1" "$(awk -v us="$2" 'BEGIN { print us / 1000 }')"; }

# Builds the simulator and prints its path. It needs the Testing library, which the runtime of scripts/build-release lacks.
build_simulator() {
    scripts/swift build -c release --scratch-path .build/simulator --product Simulator >&2 &&
        echo "$PWD/.build/simulator/release/Simulator"
}
