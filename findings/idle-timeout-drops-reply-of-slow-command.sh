#!/usr/bin/env bash
# `timeout` is meant for idle clients, but it can also close a client whose own command runs for longer than that. The
# command takes effect, and the client gets no reply. Redis 7.2.11 and Valkey 9.1.0 do this; Redis 8.8.0 sends the reply.
#
# Seen, with `timeout 1`, for a transaction that takes three seconds and sets a key: its reply, and the value of the key.
#   redis-7.2.11: Error: Server closed the connection; written
#   redis-8.8.0: OK; written
#   valkey-9.1.0: Error: Server closed the connection; written
set -euo pipefail
top=$(mktemp -d)
port=${PORT:-9911}
cli() { "$top/env/bin/$name-cli" -p "$port" "$@" 2>&1 || true; }
stop() {
    cli shutdown nosave >/dev/null
    wait
}
trap 'stop; rm -rf "$top"' EXIT

seen=
for server in redis-7.2.11 redis-8.8.0 valkey-9.1.0; do
    name=${server%-*}
    rm -rf "${top:?}"/*
    micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge \
        "$name-server=${server#*-}" >/dev/null
    "$top/env/bin/$name-server" --port "$port" --bind 127.0.0.1 --dir "$top" --save '' --logfile log --timeout 1 \
        --enable-debug-command local &
    for _ in $(seq 100); do
        if [ "$(cli ping)" = PONG ]; then break; fi
        sleep 0.1
    done
    reply=$(printf '%s\n' MULTI 'DEBUG SLEEP 3' 'SET key written' EXEC | cli | tail -n 1)
    line="$reply; $(cli get key)"
    echo "$server: $line"
    seen+="$line|"
    stop
done
closed='Error: Server closed the connection; written'
[ "$seen" = "$closed|OK; written|$closed|" ]
