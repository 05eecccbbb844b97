#!/usr/bin/env bash
# The `save` lines of a config file add up, but after an `include`, even of an empty file, each one replaces the previous ones.
#
# Seen:
#   7.2.11: include last: 900 1 60 5; include first: 60 5
#   8.8.0: include last: 900 1 60 5; include first: 60 5
set -euo pipefail
top=$(mktemp -d)
cli() { "$top/env/bin/redis-cli" -s "$top/socket" "$@"; }
save_points() {
    printf '%s\n' "$@" >"$top/redis.conf"
    "$top/env/bin/redis-server" "$top/redis.conf" --port 0 --unixsocket "$top/socket" --dir "$top" --logfile log &
    until [ "$(cli ping 2>/dev/null)" = PONG ]; do sleep 0.1; done
    cli config get save | tail -n 1
    cli shutdown nosave >/dev/null
    wait
}
trap 'cli shutdown nosave >/dev/null 2>&1 || true; rm -rf "$top"' EXIT

: >"$top/empty.conf"
for version in 7.2.11 8.8.0; do
    rm -rf "$top/env"
    micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge "redis-server=$version" >/dev/null
    last=$(save_points 'save 900 1' 'save 60 5' "include $top/empty.conf")
    first=$(save_points "include $top/empty.conf" 'save 900 1' 'save 60 5')
    echo "$version: include last: $last; include first: $first"
    [ "$last;$first" = "900 1 60 5;60 5" ]
done
