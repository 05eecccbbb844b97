#!/usr/bin/env bash
# A Redis 8.8.0 replica whose replication link is down deletes its own keys of a slot as soon as the cluster bus tells it
# that its master has lost that slot. Redis 7.2.11 leaves that to the replication stream. So on 8.8 a broken link does not
# protect a replica's data from a reshard.
#
# Seen, keys on the replica before and after the slot changes its owner:
#   7.2.11: 1 1
#   8.8.0: 1 0
set -euo pipefail
top=$(mktemp -d)
master=${PORT:-9901} replica=$((${PORT:-9901} + 1)) other=$((${PORT:-9901} + 2))
cli() { "$top/env/bin/redis-cli" -p "$@" | tr -d '\r'; }
stop() {
    for port in $master $replica $other; do cli $port shutdown nosave >/dev/null 2>&1 || true; done
    wait
}
await() {
    for _ in $(seq 300); do
        if [[ $(cli "${@:2}" 2>/dev/null) == *$1* ]]; then return; fi
        sleep 0.1
    done
    echo "no $1 from ${*:2}" >&2
    return 1
}
trap 'stop; rm -rf "$top"' EXIT

seen=
for version in 7.2.11 8.8.0; do
    rm -rf "${top:?}"/*
    micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge \
        "redis-server=$version" >/dev/null
    for port in $master $replica $other; do
        mkdir "$top/$port"
        "$top/env/bin/redis-server" --port $port --bind 127.0.0.1 --dir "$top/$port" --cluster-enabled yes --save '' \
            --cluster-node-timeout 3000 --repl-diskless-sync-delay 0 --logfile log &
        await PONG $port ping
    done
    cli $master cluster addslots $(seq 1 16383) >/dev/null
    cli $other cluster addslots 0 >/dev/null
    for port in $replica $other; do cli $master cluster meet 127.0.0.1 $port >/dev/null; done
    for port in $master $replica $other; do await state:ok $port cluster info; done
    cli $replica cluster replicate "$(cli $master cluster myid)" >/dev/null
    await link_status:up $replica info replication
    # The key "a" is in slot 15495.
    cli $master set a 1 >/dev/null
    await 1 $replica dbsize
    cli $replica config set masterauth wrong >/dev/null
    cli $replica client kill type master >/dev/null
    await link_status:down $replica info replication
    line=$(cli $replica dbsize)
    id=$(cli $other cluster myid)
    cli $other cluster setslot 15495 importing "$(cli $master cluster myid)" >/dev/null
    cli $other cluster setslot 15495 node "$id" >/dev/null
    await " 0 15495" $replica cluster nodes
    await link_status:down $replica info replication
    line+=" $(cli $replica dbsize)"
    echo "$version: $line"
    seen+="$line;"
    stop
done
[ "$seen" = "1 1;1 0;" ]
