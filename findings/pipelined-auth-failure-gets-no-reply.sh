#!/usr/bin/env bash
# In Redis 7.2.11 and 8.8.0, a failed AUTH gets no reply if the reply to an earlier command of the same pipeline has not been
# sent yet. The later replies then appear to belong to other commands. Redis 6.2.6 and Valkey 9.1.0 reply to each command.
#
# Seen, for ECHO 1, AUTH with an outdated password, ECHO 2:
#   redis-server=6.2.6: 1 -WRONGPASS 2
#   redis-server=7.2.11: 1 2
#   redis-server=8.8.0: 1 2
#   valkey-server=9.1.0: 1 -WRONGPASS 2
set -euo pipefail
top=$(mktemp -d) port=${PORT:-9911}
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$top"' EXIT
cd "$top"

check() {
    micromamba create --yes --quiet --prefix "$top/$1" --override-channels --channel conda-forge "$1" >/dev/null
    "$1/bin/${1%=*}" --bind 127.0.0.1 --port "$port" --save '' --logfile log &
    for _ in {1..100}; do { exec 3<>"/dev/tcp/127.0.0.1/$port"; } 2>/dev/null && break; sleep 0.1; done
    # cat sends the pipeline in one write.
    cat >&3 <<<$'ECHO 1\r\nAUTH app outdated\r\nECHO 2\r\nQUIT\r'
    replies=$(tr -d '\r' <&3 | grep -v '^[$+]' | cut -d' ' -f1 | xargs)
    kill $!
    wait
    echo "$1: $replies"
    [ "$replies" = "$2" ]
}

check redis-server=6.2.6 "1 -WRONGPASS 2"
check redis-server=7.2.11 "1 2"
check redis-server=8.8.0 "1 2"
check valkey-server=9.1.0 "1 -WRONGPASS 2"
