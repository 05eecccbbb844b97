#!/usr/bin/env bash
# After a short write to an AOF that was rewritten since the start, aof_last_write_status returns to ok, but the file has zero
# bytes in its middle and can't be loaded. BGREWRITEAOF replaces the file (Valkey 9.1.0; also seen with Redis 7.2.11 and
# 8.8.0, but not 6.2.6). A full disk has the same effect as the file size limit below.
#
# Seen:
#   after the short write: status ok, AOF invalid
#   after BGREWRITEAOF: status ok, AOF valid
set -euo pipefail
top=$(mktemp -d) port=${PORT:-9911}
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$top"' EXIT
micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge valkey-server=9.1.0 >/dev/null
cli() { "$top/env/bin/valkey-cli" -p "$port" "$@" 2>/dev/null | tr -d '\r'; }
status() { cli info persistence | sed -n 's/^aof_last_write_status://p'; }
rewrites() { grep -c 'AOF rewrite finished successfully' log; }
validity() { env/bin/valkey-check-aof appendonlydir/*.incr.aof >/dev/null && echo valid || echo invalid; }
await() { for _ in {1..200}; do [ "$("$1")" != "$2" ] || return 0; sleep 0.1; done; return 1; }

cd "$top"
trap '' XFSZ
env/bin/valkey-server --bind 127.0.0.1 --port "$port" --save '' --appendonly yes --logfile log &
server=$!
await status ok
cli bgrewriteaof >/dev/null
await rewrites 1
cli set small 1 >/dev/null
prlimit --pid "$server" --fsize=20000:
cli set large "$(printf %030000d 1)" >/dev/null
await status err
prlimit --pid "$server" --fsize=unlimited:
await status ok
await validity invalid
echo "after the short write: status $(status), AOF $(validity)"
cli bgrewriteaof >/dev/null
await rewrites 2
cli set small 2 >/dev/null
await validity valid
echo "after BGREWRITEAOF: status $(status), AOF $(validity)"
