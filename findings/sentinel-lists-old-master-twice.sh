#!/usr/bin/env bash
# A Sentinel with announce-hostnames monitors a master by name, and the master has no replica-announce-ip. After a failover,
# the Sentinel lists the old master by name and by address. The next failover makes that server a replica of itself (Valkey
# 9.1.0; also seen with Redis 6.2.6, 7.2.11 and 8.8.0).
#
# Seen:
#   2 entries for one replica
#   port 9911 replicates from port 9911
set -euo pipefail
top=$(mktemp -d) first=${PORT:-9911}
second=$((first + 1)) sentinel=$((first + 2))
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$top"' EXIT
micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge valkey-server=9.1.0 >/dev/null
cli() { "$top/env/bin/valkey-cli" -p "$@" 2>/dev/null | tr -d '\r'; }
entries() { cli "$sentinel" sentinel replicas main | grep -A1 -x master-link-status | grep -cx ok; }
failover() { cli "$sentinel" sentinel failover main; }
master_port() { cli "$first" role | sed -n 3p; }
await() { for _ in {1..600}; do [ "$("$1")" != "$2" ] || return 0; sleep 0.1; done; return 1; }

cd "$top"
options=(--bind 127.0.0.1 -::1 --logfile log)
env/bin/valkey-server --port "$first" --save '' "${options[@]}" &
env/bin/valkey-server --port "$second" --save '' --replicaof localhost "$first" "${options[@]}" &
cat >sentinel.conf <<CONF
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
sentinel monitor main localhost $first 1
CONF
env/bin/valkey-server sentinel.conf --sentinel --port "$sentinel" "${options[@]}" &
await entries 1
await failover OK
await entries 2
echo "$(entries) entries for one replica"
await failover OK
await master_port "$first"
echo "port $first replicates from port $(master_port)"
