#!/usr/bin/env bash
# A replica whose user may run SYNC but not PSYNC falls back to the old protocol. Its link is up and it receives every
# write, but it sends no ACKs, so WAIT never counts it (Valkey 9.1.0).
#
# Seen:
#   link up, value 1, WAIT 0
set -euo pipefail
top=$(mktemp -d) master=${PORT:-9941}
replica=$((master + 1))
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$top"' EXIT
micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge valkey-server=9.1.0 >/dev/null
cli() { "$top/env/bin/valkey-cli" -p "$@" 2>/dev/null | tr -d '\r'; }
link() { cli "$replica" info replication | sed -n 's/^master_link_status://p'; }
await() { for _ in {1..200}; do [ "$("$1")" != "$2" ] || return 0; sleep 0.1; done; return 1; }

cd "$top"
echo 'user copy on >secret +ping +replconf +sync' >master.conf
env/bin/valkey-server master.conf --bind 127.0.0.1 --port "$master" --save '' --logfile log &
env/bin/valkey-server --bind 127.0.0.1 --port "$replica" --save '' --logfile log --dbfilename replica.rdb \
    --replicaof 127.0.0.1 "$master" --masteruser copy --masterauth secret &
await link up
counted=$(printf 'SET key 1\nWAIT 1 3000\n' | cli "$master" | tail -1)
seen="link $(link), value $(cli "$replica" get key), WAIT $counted"
echo "$seen"
[ "$seen" = "link up, value 1, WAIT 0" ]
