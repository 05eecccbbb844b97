#!/usr/bin/env bash
# Valkey 9.1.0 has SENTINEL IS-PRIMARY-DOWN-BY-ADDR, but its Sentinels send each other IS-MASTER-DOWN-BY-ADDR, and ACLs treat
# the two names as different commands. With only the new name permitted, CKQUORUM reports OK, yet no quorum is ever reached.
#
# Seen:
#   new name: CKQUORUM OK, denied sentinel|is-master-down-by-addr, status sdown
#   old name: status odown
set -euo pipefail
top=$(mktemp -d) master=${PORT:-9911}
first=$((master + 1)) second=$((master + 2))
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$top"' EXIT
micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge valkey-server=9.1.0 >/dev/null
cli() { "$top/env/bin/valkey-cli" -p "$@" 2>/dev/null | tr -d '\r'; }
quorum() { cli "$first" sentinel ckquorum main | cut -d' ' -f1; }
status() { cli "$first" info sentinel | sed -n 's/.*status=\([a-z]*\).*/\1/p'; }
denied() { cli "$second" acl log | sed -n '/^object$/{n;p}'; }
await() { for _ in {1..200}; do [ "$("$1")" != "$2" ] || return 0; sleep 0.1; done; return 1; }

cd "$top"
env/bin/valkey-server --bind 127.0.0.1 --port "$master" --save '' --logfile log &
for port in "$first" "$second"; do
    cat >"$port.conf" <<CONF
user peer on >secret allchannels +ping +publish +client|setname +sentinel|is-primary-down-by-addr
sentinel sentinel-user peer
sentinel sentinel-pass secret
sentinel monitor main 127.0.0.1 $master 2
sentinel down-after-milliseconds main 2000
CONF
    env/bin/valkey-server "$port.conf" --sentinel --bind 127.0.0.1 --port "$port" --logfile log &
done
await quorum OK
cli "$master" shutdown
await denied 'sentinel|is-master-down-by-addr'
sleep 5
[ "$(quorum) $(status)" = "OK sdown" ]
echo "new name: CKQUORUM $(quorum), denied $(denied), status $(status)"
cli "$second" acl setuser peer '+sentinel|is-master-down-by-addr' >/dev/null
await status odown
echo "old name: status $(status)"
