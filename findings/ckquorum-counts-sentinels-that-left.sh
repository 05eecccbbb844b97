#!/usr/bin/env bash
# After SENTINEL REMOVE on two of three Sentinels, the third still counts them, because they answer its pings. CKQUORUM
# reports that a failover can be authorized, but none follows when the master stops (Valkey 9.1.0).
#
# Seen:
#   OK 3 usable Sentinels
#   master down, no failover
set -euo pipefail
top=$(mktemp -d) master=${PORT:-9931}
replica=$((master + 1)) first=$((master + 2))
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$top"' EXIT
micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge valkey-server=9.1.0 >/dev/null
cli() { "$top/env/bin/valkey-cli" -p "$@" 2>/dev/null | tr -d '\r'; }
quorum() { cli "$first" sentinel ckquorum main | cut -d. -f1; }
replicas() { cli "$first" sentinel master main | grep -A1 '^num-slaves$' | tail -1; }
await() { for _ in {1..300}; do [ "$("$1")" != "$2" ] || return 0; sleep 0.1; done; return 1; }

cd "$top"
env/bin/valkey-server --bind 127.0.0.1 --port "$master" --save '' --logfile servers.log &
env/bin/valkey-server --bind 127.0.0.1 --port "$replica" --save '' --logfile servers.log --replicaof 127.0.0.1 "$master" &
for port in "$first" $((first + 1)) $((first + 2)); do
    printf 'sentinel monitor main 127.0.0.1 %s 2\nsentinel down-after-milliseconds main 1000\n' "$master" >"$port.conf"
    env/bin/valkey-server "$port.conf" --sentinel --bind 127.0.0.1 --port "$port" --logfile "$port.log" &
done
await quorum "OK 3 usable Sentinels"
await replicas 1
for port in $((first + 1)) $((first + 2)); do cli "$port" sentinel remove main >/dev/null; done
sleep 10
[ "$(quorum)" = "OK 3 usable Sentinels" ]
quorum
cli "$master" shutdown
sleep 10
grep -q '+sdown master' "$first.log"
[ "$(cli "$replica" role | head -1)" = slave ]
echo "master down, no failover"
