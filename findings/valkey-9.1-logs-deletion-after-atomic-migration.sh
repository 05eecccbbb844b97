#!/usr/bin/env bash
# Valkey 9.1.0 logs "Deleting keys in dirty slot" when a master loses a slot in which it still has keys, which normally means
# that data was lost. It logs the same line after a successful CLUSTER MIGRATESLOTS, which loses nothing. So an alert on that
# line fires for every atomic slot migration.
#
# Seen, after migrating a slot with one key:
#   deletion lines on the source: 1
#   value on the target: kept
set -euo pipefail
top=$(mktemp -d)
cli() { "$top/env/bin/valkey-cli" -s "$top/$1/socket" "${@:2}"; }
trap 'for port in 12691 12692; do cli $port shutdown nosave || true; done; wait; rm -rf "$top"' EXIT
wait_for() {
    for _ in $(seq 600); do
        if [[ $("${@:2}" 2>/dev/null) == *"$1"* ]]; then return; fi
        sleep 0.1
    done
    return 1
}

micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge valkey-server=9.1.0 >/dev/null
for port in 12691 12692; do
    mkdir "$top/$port"
    "$top/env/bin/valkey-server" --port $port --bind 127.0.0.1 --unixsocket "$top/$port/socket" --dir "$top/$port" \
        --save '' --logfile log --cluster-enabled yes &
    wait_for PONG cli $port ping
done
{
    cli 12691 cluster addslotsrange 0 8191
    cli 12692 cluster addslotsrange 8192 16383
    cli 12691 cluster meet 127.0.0.1 12692
    for port in 12691 12692; do wait_for cluster_state:ok cli $port cluster info; done
    cli 12691 set b kept
    slot=$(cli 12691 cluster keyslot b)
    cli 12691 cluster migrateslots slotsrange "$slot" "$slot" node "$(cli 12692 cluster myid)"
    wait_for success cli 12691 cluster getslotmigrations
} >/dev/null

lines=$(grep -c 'Deleting keys in dirty slot' "$top/12691/log")
value=$(cli 12692 get b)
echo "deletion lines on the source: $lines"
echo "value on the target: $value"
[ "$lines $value" = "1 kept" ]
