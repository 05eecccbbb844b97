# shellcheck shell=bash
# Connects to TCP ports in parallel. `f_try` in queries.sh runs this script with `bash -c`, under a timeout.
#
# Arguments: [HOST PORT small|large]...
#   With `small` the script only connects. With `large` it also sends a request that is larger than a packet.
# Output: lines of the form `HOST PORT STATUS MESSAGE`; the last line for a port is its result.
#   0    the port is open
#   1    the connection failed, and MESSAGE is the error
#   9    the server replies to a small request, but not to a large one
#   124  the attempt timed out
# Exit status: 0, unless the timeout stops the script.

trap 'kill $(jobs -p); exit' TERM

# quit FORMAT
# Sends a request on a new connection, and fails if the server neither replies nor closes the connection in time.
quit() {
    exec 3<>"/dev/tcp/$host/$port" || exit
    # shellcheck disable=SC2059 # The argument is a format.
    printf "$1" 0 >&3
    read -r -t 0.8 -n 1 <&3
    # After a timeout, the status of `read` is above 128.
    [ $? -le 128 ]
}

# Tries $host:$port, and exits with the status for that port.
try() {
    if [ "$size" = small ]; then
        exec 3<>"/dev/tcp/$host/$port"
        exit
    fi
    # A server replies to QUIT without authentication, whatever the length of the argument.
    quit "*2\r\n\$4\r\nQUIT\r\n\$9000\r\n%09000d\r\n" && exit
    if quit "QUIT\r\n%.0s"; then
        echo "no answer to a large packet"
        exit 9
    fi
    exit 0
}

while [ $# -gt 2 ]; do
    host=$1 port=$2 size=$3
    shift 3
    # The default result; a later line for this port overrides it.
    echo "$host $port 124 timed out"
    {
        said=$(try 2>&1)
        echo "$host $port $? ${said##*$'\n'}"
    } &
done
wait
