#!/usr/bin/env bash
# In Valkey 9.1.0, ACL LOG merges the denials of a command however its name is spelled, and lists the name in lowercase. For
# a failed authentication, it keeps the client's spelling, and one entry for each. A monitor that looks for the object
# "AUTH" misses the client libraries that send "auth".
#
# Seen:
#   denied commands: 2 get
#   failed authentications: 1 auth 1 AUTH
set -euo pipefail
top=$(mktemp -d) port=${PORT:-9911}
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$top"' EXIT
micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge valkey-server=9.1.0 >/dev/null
cli() { "$top/env/bin/valkey-cli" -p "$port" "$@" 2>/dev/null; }
entries() { cli acl log | sed -n '/^\(count\|object\)$/{n;p}' | xargs; }

cd "$top"
env/bin/valkey-server --bind 127.0.0.1 --port "$port" --save '' --logfile log &
for _ in {1..100}; do cli acl setuser app on '>secret' >/dev/null && break; sleep 0.1; done
printf 'AUTH app secret\nGET key\nget key\n' | cli >/dev/null
echo "denied commands: $(entries)"
[ "$(entries)" = "2 get" ]
printf 'ACL LOG RESET\nAUTH app outdated\nauth app outdated\n' | cli >/dev/null
echo "failed authentications: $(entries)"
[ "$(entries)" = "1 auth 1 AUTH" ]
