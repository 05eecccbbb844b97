#!/usr/bin/env bash
# If the source of a slot migration dies and its replica takes over, the importing master of Redis 7.2.11 and 8.8.0 keeps
# the dead node as the owner of that slot. It answers CLUSTERDOWN for all of its own slots, although the failover has
# succeeded and the new master is healthy. CLUSTER SETSLOT … NODE with the new owner ends that, and leaves the slot open.
#
# Seen, cluster_state of the importing node 10 s after the failover, then after SETSLOT:
#   7.2.11: fail ok
#   8.8.0: fail ok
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
    source=$(cli $master cluster myid)
    await "slave $source" $other cluster nodes
    cli $other cluster setslot 100 importing "$source" >/dev/null
    cli $master cluster setslot 100 migrating "$(cli $other cluster myid)" >/dev/null
    cli $master shutdown nosave
    # Two masters are too few for an election.
    cli $replica cluster failover takeover >/dev/null
    sleep 10
    await state:ok $replica cluster info
    line=$(cli $other cluster info | sed -n 's/^cluster_state://p')
    cli $other cluster setslot 100 node "$(cli $replica cluster myid)" >/dev/null
    sleep 6
    await "100-<-" $other cluster nodes
    line+=" $(cli $other cluster info | sed -n 's/^cluster_state://p')"
    echo "$version: $line"
    seen+="$line;"
    stop
done
[ "$seen" = "fail ok;fail ok;" ]
