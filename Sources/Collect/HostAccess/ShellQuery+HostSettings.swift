extension ShellQuery {
    /// Prints one setting per line, its kind first.
    ///
    /// It must print no counters and no secrets.
    static let hostSettingsScript = #"""
        setting() { head -n 60 | sed "s/^/$1 /"; }
        f_host_settings() (
          exec 2>/dev/null
          { iptables-save | grep -E -e '-j (DNAT|SNAT|MASQUERADE|REDIRECT)' ||
            nft -s list ruleset | grep -wE 'dnat|snat|masquerade|redirect'; } | setting nat
          { tail -n 200 /var/log/syslog; journalctl -q -n 200 --since -1h; } | grep -E '(redis|valkey)-server' |
            grep -oE 'error while loading shared.*|version .GLIBC.*|Exec format error|status=(4/ILL|2[0-9]{2}/[A-Z_]+)' |
            tail -n 1 | setting start-error
          grep -rhoE '^ExecStart=/[^ $%]+' /etc/systemd/system/redis* /etc/systemd/system/valkey* | cut -d= -f2 |
            while read -r program; do [ -x "$program" ] || echo "$program is missing or not executable"; done |
            setting start-error
          grep '^nameserver' /etc/resolv.conf | setting resolver
        )
        f_process_settings() (
          exec 2>/dev/null
          while IFS=: read -r _ controller group; do
            cd "/sys/fs/cgroup/$controller$group" || continue
            grep -H . io.max blkio.throttle.*_device | setting io-limit
            grep -Hv max memory.high | setting memory-high
          done <"/proc/$1/cgroup"
        )
        """#
}
