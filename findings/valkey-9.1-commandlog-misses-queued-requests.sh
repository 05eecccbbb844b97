#!/usr/bin/env bash
# Valkey 9.1.0 does not enter a request in the large-request log if it is sent within MULTI, neither under its own name nor
# under EXEC. So the log stays empty for a client that wraps its writes in transactions.
#
# Seen, COMMANDLOG LEN large-request after a SET of 2 MB, with the default threshold of 1 MB:
#   within MULTI: 0 (2000000 bytes stored)
#   alone: 1
set -euo pipefail
top=$(mktemp -d)
cli() { "$top/env/bin/valkey-cli" -s "$top/socket" "$@"; }
trap 'cli shutdown nosave || true; wait; rm -rf "$top"' EXIT

micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge valkey-server=9.1.0 >/dev/null
"$top/env/bin/valkey-server" --port 0 --unixsocket "$top/socket" --dir "$top" --save '' --logfile log &
for _ in $(seq 600); do
    if cli ping >/dev/null 2>&1; then break; fi
    sleep 0.1
done

printf 'MULTI\nSET key %02000000d\nEXEC\n' 0 | cli >/dev/null
queued=$(cli commandlog len large-request)
stored=$(cli strlen key)
printf 'SET key %02000000d\n' 0 | cli >/dev/null
alone=$(cli commandlog len large-request)
echo "within MULTI: $queued ($stored bytes stored)"
echo "alone: $alone"
[ "$queued $stored $alone" = "0 2000000 1" ]
