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
          { ip rule; ip route | grep -wE 'mtu|advmss|blackhole|unreachable|prohibit|nexthop|linkdown'; } | setting route
          ip -o -4 address show scope global | grep -v ': lo ' | sed -E 's|.* inet [0-9.]+(/[0-9]+).*|\1|' | head -n 1 | setting netmask
          grep -rhE '^(Limit(AS|DATA|FSIZE|CPU)|MemoryMax|RuntimeMaxSec|WatchdogSec)=' /etc/systemd/system/redis* \
            /etc/systemd/system/valkey* | setting unit-limit
          { tail -n 200 /var/log/syslog; journalctl -q -n 200 --since -1h; } | grep -E '(redis|valkey)-server' |
            grep -oE 'error while loading shared.*|version .GLIBC.*|Exec format error|status=(4/ILL|2[0-9]{2}/[A-Z_]+)' |
            tail -n 1 | setting start-error
          grep -rhoE '^ExecStart=/[^ $%]+' /etc/systemd/system/redis* /etc/systemd/system/valkey* | cut -d= -f2 |
            while read -r program; do [ -x "$program" ] || echo "$program is missing or not executable"; done |
            setting start-error
          grep '^nameserver' /etc/resolv.conf | setting resolver
          cd /proc/sys && grep -H . net/core/somaxconn net/ipv4/tcp_[rw]mem net/ipv4/ip_local_port_range \
            net/ipv4/conf/all/rp_filter net/ipv6/conf/all/disable_ipv6 \
            net/netfilter/nf_conntrack_tcp_timeout_established | setting sysctl
          ps -eo pcpu=,etimes=,ni=,comm= | awk '$2 > 1 && $4 !~ /redis|valkey/ && $3 < 10 { sum[$4 " (nice " $3 ")"] += $1 }
            END { for (name in sum) if (sum[name] > 40) print name }' | setting cpu-hog
        )
        f_process_settings() (
          exec 2>/dev/null
          while IFS=: read -r _ controller group; do
            cd "/sys/fs/cgroup/$controller$group" || continue
            grep -H . io.max blkio.throttle.*_device | setting io-limit
            grep -Hv max memory.high | setting memory-high
          done <"/proc/$1/cgroup"
          grep -qs '^State:.D' "/proc/$1"/task/*/status && echo 'disk-wait state D'
        )
        """#
}
