# shellcheck shell=sh
# The read-only queries of a scan, for POSIX sh with GNU or BusyBox utilities; ShellQuery.swift builds the calls.
#
# The shell on a host reads these definitions from standard input at the start of each session, followed by one line
# `ask FUNCTION ARGUMENT...` for each call.
#
# Arguments: ShellQuery sets these variables first.
#   REPLY_MARK        the delimiter of replies, which no output can predict
#   KERNEL_PATTERN    an extended regular expression for the relevant lines of the kernel log
#   TRY_PORTS_SCRIPT  the text of try-ports.sh
# Output: for each call, what the function prints, including errors, then a newline and the line `REPLY_MARK STATUS`.
# Exit status of a function: 127 if a tool is not installed; otherwise that of its last command, unless stated below.

LC_ALL=C
PATH=$PATH:/usr/local/bin:/usr/bin:/bin:/usr/local/sbin:/usr/sbin:/sbin
export LC_ALL PATH

# ask FUNCTION ARGUMENT...
# Runs one call. The function must not read standard input, which holds the next calls.
ask() {
    "$@" </dev/null 2>&1
    printf '\n%s %s\n' "$REPLY_MARK" $?
}

# f_clock
# Prints the seconds since 1970 and the offset of the time zone.
f_clock() { date '+%s %z'; }

# f_status PATH
# Prints the mode in hexadecimal, the user ID, the group ID, the size and the modification time.
f_status() { stat -L -c '%f %u %g %s %Y' "$1"; }

# f_list DIRECTORY
# Prints one name per line, with a slash after each directory.
f_list() { ls -1ap "$1"; }

# f_link PATH
# Prints the target of a symbolic link.
f_link() { readlink "$1"; }

# f_links DIRECTORY
# Prints a long listing, which shows the targets of all symbolic links.
f_links() { ls -l "$1" 2>/dev/null; }

# f_space PATH
# Prints the block size, the total and available blocks, and the total and free inodes of a file system.
f_space() { stat -f -c '%S %b %a %c %d' "$1"; }

# f_read PATH head|tail BYTES
# Prints the start or the end of a file. Returns 1 for a directory, a device or a pipe.
f_read() {
    if [ -e "$1" ] && [ ! -f "$1" ]; then
        echo "$1: no regular file"
        return 1
    fi
    "$2" -c "$3" "$1"
}

# f_firewall
# Prints the rules that accept or block packets, with their tables, chains and sets.
f_firewall() {
    # nft breaks the elements of a set into lines that end in a comma, so awk joins these lines.
    { nft list ruleset; iptables-save -c; iptables-legacy-save -c; } 2>/dev/null |
        awk '{ printf "%s%s", $0, /,$/ ? "" : "\n" }' |
        grep -E 'table |set |elements |chain |hook |drop|reject|accept|DROP|REJECT|ACCEPT' |
        head -n 50001
}

# f_kernel
# Prints the latest relevant lines of the kernel log.
f_kernel() { dmesg 2>/dev/null | grep -E "$KERNEL_PATTERN" | tail -n 200; }

# f_routes HOST...
# Prints two lines for each host: `> HOST ROUTE`, and `< ENTRY` with the matching entry of the routing table.
f_routes() {
    command -v ip >/dev/null || return 127
    for host in "$@"; do
        echo "> $host $(ip -o route get "$host" 2>&1)"
        # A blackhole route makes `get` fail, but is still listed.
        echo "< $(ip -o route get fibmatch "$host" 2>/dev/null ||
            ip route show match "$host" | grep -E '^(blackhole|unreachable|prohibit|throw) ' | tail -n 1)"
    done
}

# f_try [HOST PORT small|large]...
# Connects to all ports in parallel, and prints `HOST PORT STATUS MESSAGE` for each, as try-ports.sh does. The TCP
# counters of the kernel are printed before and after these lines. Only bash can send a large packet.
f_try() {
    grep '^Tcp: [0-9]' /proc/net/snmp
    if command -v bash >/dev/null; then
        timeout 2 bash -c "$TRY_PORTS_SCRIPT" bash "$@" 2>/dev/null
    else
        if command -v python3 >/dev/null; then
            try() {
                python3 -c 'import socket, sys; socket.create_connection((sys.argv[1], int(sys.argv[2])), 2)' "$@"
            }
        elif command -v nc >/dev/null; then
            try() { nc -vz -w 2 "$1" "$2"; }
        else
            return 127
        fi
        while [ $# -gt 2 ]; do
            (
                said=$(try "$1" "$2" "$3" 2>&1)
                echo "$1 $2 $? $(echo "$said" | tail -n 1)"
            ) &
            shift 3
        done
        wait
    fi
    grep '^Tcp: [0-9]' /proc/net/snmp
}

# f_capture SECONDS FILTER
# Prints up to 60 MB of packets in pcap format. Returns 1, with the message of tcpdump, if the capture did not start.
f_capture() {
    command -v tcpdump >/dev/null || {
        echo "tcpdump is not installed there"
        return 127
    }
    # The packets pass through descriptor 3, so the variable receives only the messages.
    { said=$({ timeout -s INT "$1" tcpdump -i any -U -s 0 -w - "$2" | head -c 60000000 >&3; } 2>&1); } 3>&1
    case $said in *"listening on"*) return 0 ;; esac
    echo "$said"
    return 1
}

# setting KIND
# Prints the first lines of standard input as `KIND LINE`. A setting must contain no counters and no secrets.
setting() { head -n 60 | sed "s/^/$1 /"; }

# f_host_settings
# Prints the settings that are normally the same on all hosts, and the reasons why a server failed to start.
f_host_settings() (
    exec 2>/dev/null
    {
        iptables-save | grep -E -e '-j (DNAT|SNAT|MASQUERADE|REDIRECT)' ||
            nft -s list ruleset | grep -wE 'dnat|snat|masquerade|redirect'
    } | setting nat
    { tail -n 200 /var/log/syslog; journalctl -q -n 200 --since -1h; } |
        grep -E '(redis|valkey)-server' |
        grep -oE 'error while loading shared.*|version .GLIBC.*|Exec format error|status=(4/ILL|2[0-9]{2}/[A-Z_]+)' |
        tail -n 1 |
        setting start-error
    grep -rhoE '^ExecStart=/[^ $%]+' /etc/systemd/system/redis* /etc/systemd/system/valkey* |
        cut -d= -f2 |
        while read -r program; do
            [ -x "$program" ] || echo "$program is missing or not executable"
        done |
        setting start-error
    grep '^nameserver' /etc/resolv.conf | setting resolver
)

# f_process_settings PID
# Prints the limits on I/O and memory with which the cgroups of a process throttle it.
f_process_settings() (
    exec 2>/dev/null
    while IFS=: read -r _ controller group; do
        cd "/sys/fs/cgroup/$controller$group" || continue
        grep -H . io.max blkio.throttle.*_device | setting io-limit
        grep -Hv max memory.high | setting memory-high
    done <"/proc/$1/cgroup"
)

# f_run EXECUTABLE ARGUMENT...
# Runs an executable, or one of the functions above.
f_run() {
    command -v "$1" >/dev/null || return 127
    "$@"
}
