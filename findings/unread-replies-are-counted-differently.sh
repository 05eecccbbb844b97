#!/usr/bin/env bash
# A client requests a 2 MB string 30 times and reads nothing. Redis 7.2.11 copies the replies, and shows them in omem of
# CLIENT LIST. Redis 8.6.2 and Valkey 9.0.3 refer to the stored value instead, and show almost no omem. A monitor that looks for
# slow readers by omem misses this client.
#
# Seen:
#   redis-server=7.2.11: omem is large
#   redis-server=8.6.2: omem is small
#   valkey-server=9.0.3: omem is small
set -euo pipefail
top=$(mktemp -d) port=${PORT:-9911}
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$top"' EXIT
cd "$top"

for case in redis-server=7.2.11:large redis-server=8.6.2:small valkey-server=9.0.3:small; do
    package=${case%:*} bin="$top/${case%:*}/bin"
    micromamba create --yes --quiet --prefix "$top/$package" --override-channels --channel conda-forge "$package" >/dev/null
    cli() { "$bin/${package%%-*}-cli" -p "$port" "$@" 2>/dev/null; }
    "$bin/${package%=*}" --bind 127.0.0.1 --port "$port" --save '' --logfile log &
    for _ in {1..100}; do cli setrange key 2000000 x >/dev/null && break; sleep 0.1; done
    exec 3<>"/dev/tcp/127.0.0.1/$port"
    for _ in {1..30}; do printf 'GET key\r\n'; done >&3
    sleep 1
    omem=$(cli client list | sed -n 's/.* omem=\([0-9]*\) .*cmd=get.*/\1/p')
    if [ "$omem" -gt 1000000 ]; then seen=large; else seen=small; fi
    echo "$package: omem is $seen"
    [ "$seen" = "${case#*:}" ]
    exec 3>&-
    cli shutdown nosave || true
    wait
done
