#!/usr/bin/env bash
# Redis 8.8.0 starts with an ACL file that has a comment. Redis 8.6.2 and Valkey 9.1.0 abort with the same file, so a
# comment that was added after an upgrade breaks a rollback or a move to Valkey.
#
# Seen:
#   redis-server=8.6.2: aborts
#   redis-server=8.8.0: starts
#   valkey-server=9.1.0: aborts
set -euo pipefail
top=$(mktemp -d)
trap 'rm -rf "$top"' EXIT
cd "$top"
printf '# the application\nuser app on nopass +ping\n' >users.acl

for case in redis-server=8.6.2:aborts redis-server=8.8.0:starts valkey-server=9.1.0:aborts; do
    package=${case%:*}
    micromamba create --yes --quiet --prefix "$top/$package" --override-channels --channel conda-forge "$package" >/dev/null
    log=$(timeout 3 "$top/$package/bin/${package%=*}" --port 0 --unixsocket socket --save '' --aclfile users.acl || true)
    case $log in
    *"because of ACL errors"*) seen=aborts ;;
    *"to accept connections"*) seen=starts ;;
    *) seen=unknown ;;
    esac
    echo "$package: $seen"
    [ "$seen" = "${case#*:}" ]
done
