#!/usr/bin/env bash
# Sentinels whose user lacks +ping mark each other as s_down, and CKQUORUM reports NOQUORUM. They still exchange votes, and
# elect a leader for the failover (Valkey 9.1.0; also seen with Redis 6.2.6 and 8.6.2).
#
# Seen:
#   CKQUORUM NOQUORUM, leader elected
set -euo pipefail
top=$(mktemp -d) master=${PORT:-9911}
first=$((master + 1)) second=$((master + 2))
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$top"' EXIT
micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge valkey-server=9.1.0 >/dev/null
cli() { "$top/env/bin/valkey-cli" -p "$@" 2>/dev/null | tr -d '\r'; }
quorum() { cli "$first" sentinel ckquorum main | cut -d' ' -f1; }
leader() { grep -q '+elected-leader' log && echo elected; }
await() { for _ in {1..200}; do [ "$("$1")" != "$2" ] || return 0; sleep 0.1; done; return 1; }

cd "$top"
env/bin/valkey-server --bind 127.0.0.1 --port "$master" --save '' --logfile log &
for port in "$first" "$second"; do
    cat >"$port.conf" <<CONF
user peer on >secret allchannels +@all -ping
sentinel sentinel-user peer
sentinel sentinel-pass secret
sentinel monitor main 127.0.0.1 $master 2
sentinel down-after-milliseconds main 2000
sentinel failover-timeout main 2000
CONF
    env/bin/valkey-server "$port.conf" --sentinel --bind 127.0.0.1 --port "$port" --logfile log &
done
await quorum OK
await quorum NOQUORUM
cli "$master" shutdown
await leader elected
echo "CKQUORUM $(quorum), leader $(leader)"
