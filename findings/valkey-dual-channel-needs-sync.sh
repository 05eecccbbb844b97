#!/usr/bin/env bash
# With dual-channel replication, a Valkey 9.1.0 replica requests the snapshot with the obsolete SYNC command. A user with the
# usual permissions of a replica (+psync +replconf +ping) therefore never completes a full sync.
#
# Seen:
#   denied: sync, link: down
#   after +sync, link: up
set -euo pipefail
top=$(mktemp -d) master=${PORT:-9911}
replica=$((master + 1))
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$top"' EXIT
micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge valkey-server=9.1.0 >/dev/null
cli() { "$top/env/bin/valkey-cli" -p "$@" 2>/dev/null | tr -d '\r'; }
link() { cli "$replica" info replication | sed -n 's/^master_link_status://p'; }
denied() { cli "$master" acl log | sed -n '/^object$/{n;p}'; }
await() { for _ in {1..100}; do [ "$("$1")" != "$2" ] || return 0; sleep 0.1; done; return 1; }
start() {
    "$top/env/bin/valkey-server" --bind 127.0.0.1 --dir "$top" --save '' --logfile log --repl-diskless-sync-delay 0 \
        --dual-channel-replication-enabled yes --port "$@" &
}

start "$master" --user replica on '>secret' +psync +replconf +ping
start "$replica" --masteruser replica --masterauth secret --replicaof 127.0.0.1 "$master"
await denied sync
await link down
echo "denied: $(denied), link: $(link)"
cli "$master" acl setuser replica +sync >/dev/null
await link up
echo "after +sync, link: $(link)"
