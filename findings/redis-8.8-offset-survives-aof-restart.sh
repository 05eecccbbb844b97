#!/usr/bin/env bash
# After a restart from its AOF, Redis 8.8.0 has its old master_repl_offset, but a new replication id and no second one.
# Redis 7.2.11 starts again at offset 0. So on 8.8 an offset above 0 does not show that the replication id has a history.
# The offset is in the AOF's manifest, which a clean shutdown rewrites.
#
# Seen:
#   7.2.11: new id, no second id, offset reset
#   8.8.0: new id, no second id, offset kept
set -euo pipefail
top=$(mktemp -d)
cli() { "$top/env/bin/redis-cli" -s "$top/data/socket" "$@" | tr -d '\r'; }
field() { cli info replication | sed -n "s/^$1://p"; }
start() {
    "$top/env/bin/redis-server" --port 0 --unixsocket "$top/data/socket" --dir "$top/data" --appendonly yes --save '' \
        --repl-diskless-sync-delay 0 --logfile log &
    until [ "$(cli ping 2>/dev/null)" = PONG ]; do sleep 0.1; done
}
trap 'cli shutdown nosave >/dev/null 2>&1 || true; rm -rf "$top"' EXIT

seen=
for version in 7.2.11 8.8.0; do
    rm -rf "$top/env" "$top/data"
    mkdir "$top/data"
    micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge "redis-server=$version" >/dev/null
    start
    # A first sync creates the backlog, and from then on the offset counts.
    cli --rdb "$top/first.rdb" >/dev/null 2>&1
    cli set key value >/dev/null
    id=$(field master_replid) offset=$(field master_repl_offset)
    [ "$offset" -gt 0 ]
    cli shutdown >/dev/null
    wait
    start
    [ "$(field master_replid)" = "$id" ] && line="same id" || line="new id"
    [ "$(field second_repl_offset)" = -1 ] && line+=", no second id" || line+=", a second id"
    [ "$(field master_repl_offset)" -ge "$offset" ] && line+=", offset kept" || line+=", offset reset"
    echo "$version: $line"
    seen+="$line;"
    cli shutdown nosave >/dev/null
    wait
done
[ "$seen" = "new id, no second id, offset reset;new id, no second id, offset kept;" ]
