# shellcheck shell=sh
# Connects standard input and output to a TCP port. Tunnel.swift runs this script in a container, with `sh -c`.
#
# Arguments: HOST PORT
# Output: the bytes that the server sends.
# Exit status:
#   0    the connection was closed
#   143  standard input ended first, so the relay stopped its reader with SIGTERM
#   127  the image has neither bash nor nc
#   any other status means that the connection failed; the reason is on standard error

if command -v bash >/dev/null; then
    # A background job reads /dev/null by default, so the writer gets standard input as descriptor 4.
    exec bash -c 'exec 3<>"/dev/tcp/$0/$1" 4<&0 || exit; { cat <&4 >&3; kill $$; } >/dev/null 2>&1 & exec cat <&3' "$1" "$2"
fi
exec nc "$1" "$2"
