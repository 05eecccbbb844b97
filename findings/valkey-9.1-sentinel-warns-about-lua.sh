#!/usr/bin/env bash
# A Sentinel of Valkey 9.1.0 with an empty config file logs a warning at each start that holds "ERR unknown command 'CONFIG'",
# as if that command had been renamed: its built-in Lua module asks for a setting, and Sentinels have no CONFIG.
#
# Seen:
#   # <lua> Unable to determine 'lua-enable-insecure-api' configuration value: ERR unknown command 'CONFIG', with args …
set -euo pipefail
top=$(mktemp -d)
trap 'rm -rf "$top"' EXIT
micromamba create --yes --quiet --prefix "$top/env" --override-channels --channel conda-forge valkey-server=9.1.0 >/dev/null
cd "$top"
touch sentinel.conf
timeout 3 env/bin/valkey-server sentinel.conf --sentinel --bind 127.0.0.1 --port "${PORT:-9911}" >log || true
grep "# <lua> .*ERR unknown command 'CONFIG'" log
