#!/usr/bin/env bash
# While a restarted replica loads its data, it answers a command on a key with CLUSTERDOWN, although its master serves that
# key. One would expect LOADING, which PING does get, or MOVED. So a client can log "The cluster is down" during a harmless
# restart of one replica. Redis 7.2.11 and 8.8.0, Valkey 9.1.0.
#
# Seen on each version, the replies to GET and PING on the loading replica, and to GET on its master:
#   CLUSTERDOWN LOADING value:1
set -euo pipefail
top=$(mktemp -d)
master=${PORT:-9921} replica=$((${PORT:-9921} + 1))
cli() { "$top/env/bin/$name-cli" -p "$@" | tr -d '\r'; }
start() {
    mkdir -p "$top/$1"
    "$top/env/bin/$name-server" --bind 127.0.0.1 --dir "$top/$1" --cluster-enabled yes --save '' --logfile log \
        --enable-debug-command yes --repl-diskless-sync-delay 0 --port "$@" &
}
stop() { kill $(jobs -pr) 2>/dev/null && wait || true; }
await() {
    for _ in $(seq 6000); do
        if [[ $(cli "${@:2}" 2>/dev/null) == *$1* ]]; then return; fi
        sleep 0.01
    done
    echo "no $1 from ${*:2}" >&2
    return 1
}
trap 'stop; rm -rf "$top"' EXIT

for server in redis-7.2.11 redis-8.8.0 valkey-9.1.0; do
    name=${server%-*}
    rm -rf "${top:?}"/*
    micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge \
        "$name-server=${server#*-}" >/dev/null
    for port in "$master" "$replica"; do
        start "$port"
        await PONG "$port" ping
    done
    await OK "$master" cluster addslotsrange 0 16383
    await OK "$master" debug populate 2000000
    await OK "$master" cluster meet 127.0.0.1 "$replica"
    await OK "$replica" cluster replicate "$(cli "$master" cluster myid)"
    await master_link_status:up "$replica" info replication
    await state:ok "$master" cluster info
    cli "$replica" shutdown save
    wait $!
    start "$replica"
    await LOADING "$replica" ping
    seen=$({ cli "$replica" get key:1; cli "$replica" ping; cli "$master" get key:1; } | cut -d ' ' -f 1 | xargs)
    echo "$server: $seen"
    [ "$seen" = "CLUSTERDOWN LOADING value:1" ]
    stop
done
