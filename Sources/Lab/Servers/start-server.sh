# shellcheck shell=sh
# Limits this shell, and then replaces it with a lab server. ServerLauncher.swift runs this script with `sh -c`.
#
# Arguments: DIRECTORY EXECUTABLE PRELUDE FILE_LIMIT NICENESS
#   DIRECTORY   contains the server's redis.conf
#   PRELUDE     shell code that runs just before the server; it may be empty
#   FILE_LIMIT  the largest file that the server may write, in blocks of 512 bytes
# Output: only errors, on standard error.
# Exit status: 1 if the directory, the limit or the prelude fails; otherwise that of the server.

cd "$1" && ulimit -f "$4" && trap '' XFSZ || exit 1

# If taskset exists, all servers are pinned to the last CPU, which leaves the others to rcdoctor: unpinned, a retry storm
# used 1.5 of 2 CPUs.
last=$(sed -n '/^Cpus_allowed_list:/s/.*[^0-9]//p' /proc/self/status)
taskset -cp "$last" $$ >/dev/null 2>&1

eval "$3" || exit 1
# shellcheck disable=SC2046 # A server that is not a Sentinel must not get an empty argument.
exec nice -n "$5" "$2" ./redis.conf $(grep -q '^sentinel ' redis.conf && echo --sentinel) >/dev/null
