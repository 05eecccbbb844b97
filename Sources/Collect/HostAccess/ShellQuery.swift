import Platform

/// A call to a function defined in the shell, with its arguments.
package protocol ShellCall: Sendable {
    var argv: [String] { get }
}

extension ShellCall {
    /// A line for the shell.
    ///
    /// Every word is quoted: it may come from a node or a file.
    var line: String {
        "ask " + argv.map { "'" + $0.replacing("'", with: "'\\''") + "'" }.joined(separator: " ") + "\n"
    }
}

/// A shell request: a function of the script below with its arguments.
///
/// All are read-only.
package struct ShellQuery: ShellCall, Hashable {
    package let argv: [String]

    private init(_ argv: String...) { self.argv = argv }
    private init(executable: [String]) { argv = ["f_run"] + executable }

    /// Functions of the script that are called like executables.
    package static let firewall = "f_firewall"
    package static let tryPorts = "f_try"
    package static let routes = "f_routes"
    package static let kernelLog = "f_kernel"

    static let clock = ShellQuery("f_clock")
    static func status(_ path: String) -> ShellQuery { ShellQuery("f_status", path) }
    static func list(_ directory: String) -> ShellQuery { ShellQuery("f_list", directory) }
    static func link(_ path: String) -> ShellQuery { ShellQuery("f_link", path) }
    static func links(_ directory: String) -> ShellQuery { ShellQuery("f_links", directory) }
    static func space(_ path: String) -> ShellQuery { ShellQuery("f_space", path) }
    static func read(_ path: String, part: FilePart) -> ShellQuery {
        switch part {
        case .start(let count): ShellQuery("f_read", path, "head", "\(count)")
        case .end(let count): ShellQuery("f_read", path, "tail", "\(count)")
        }
    }
    /// The last `count` bytes of a file.
    package static func end(of path: String, count: Int) -> ShellQuery { read(path, part: .end(count)) }
    /// The tail of a systemd unit's journal.
    package static func journal(of unit: String) -> ShellQuery {
        output(["journalctl"] + journalOptions(unit))
    }
    package static func journalOptions(_ unit: String) -> [String] {
        ["-u", unit, "-o", "cat", "-n", "200", "--no-pager", "-q"]
    }
    static func output(_ executable: [String]) -> ShellQuery { ShellQuery(executable: executable) }
    /// Captures packets that match a tcpdump filter, in pcap format, up to 60 MB.
    package static func capture(_ filter: String, seconds: Double) -> ShellQuery {
        ShellQuery("f_capture", "\(Int(seconds.rounded(.up)))", filter)
    }

    /// Sent at the start of every session.
    ///
    /// It needs only POSIX sh and common utilities, and works with BusyBox.
    ///
    /// - Parameter mark: the delimiter after each reply; it must be unpredictable, so that no output can forge it.
    static func script(mark: String) -> String {
        """
        LC_ALL=C; PATH=$PATH:/usr/local/bin:/usr/bin:/bin:/usr/local/sbin:/usr/sbin:/sbin; export LC_ALL PATH
        ask() { "$@" </dev/null 2>&1; printf '\\n%s %s\\n' \(mark) $?; }
        f_clock() { date '+%s %z'; }
        f_status() { stat -L -c '%f %u %g %s %Y' "$1"; }
        f_list() { ls -1ap "$1"; }
        f_link() { readlink "$1"; }
        f_links() { ls -l "$1" 2>/dev/null; }
        f_space() { stat -f -c '%S %b %a %c %d' "$1"; }
        f_read() { if [ -e "$1" ] && [ ! -f "$1" ]; then echo "$1: no regular file"; return 1; fi; "$2" -c "$3" "$1"; }
        f_firewall() {
          { nft list ruleset; iptables-save -c; iptables-legacy-save -c; } 2>/dev/null |
            awk '{ printf "%s%s", $0, /,$/ ? "" : "\\n" }' | cut -c 1-20000 |
            grep -E 'table |set |elements |chain |hook |drop|reject|accept|DROP|REJECT|ACCEPT' | head -n 1000
        }
        f_kernel() { dmesg 2>/dev/null | grep -E '\(KernelMessages.pattern)' | tail -n 200; }
        f_routes() {
          command -v ip >/dev/null || return 127
          for host in "$@"; do
            echo "> $host $(ip -o route get "$host" 2>&1)"
            # A blackhole route makes `get` fail, but is still listed.
            echo "< $(ip -o route get fibmatch "$host" 2>/dev/null ||
              ip route show match "$host" | grep -E '^(blackhole|unreachable|prohibit|throw) ' | tail -n 1)"
          done
        }
        f_try() {
          grep '^Tcp: [0-9]' /proc/net/snmp
          if command -v bash >/dev/null; then
            # A server replies to QUIT without authentication, whatever the length of the argument.
            timeout 2 bash -c '
              trap "kill \\$(jobs -p); exit" TERM
              quit() {
                exec 3<>"/dev/tcp/$host/$port" || exit
                printf "$1" 0 >&3; read -r -t 0.8 -n 1 <&3; [ $? -le 128 ]
              }
              try() {
                if [ "$size" = small ]; then exec 3<>"/dev/tcp/$host/$port"; exit; fi
                quit "*2\\r\\n\\$4\\r\\nQUIT\\r\\n\\$9000\\r\\n%09000d\\r\\n" && exit
                if quit "QUIT\\r\\n%.0s"; then echo "no answer to a large packet"; exit 9; fi; exit 0
              }
              while [ $# -gt 2 ]; do
                host=$1 port=$2 size=$3; shift 3
                # The default result; a later line for this port overrides it.
                echo "$host $port 124 timed out"
                { said=$(try 2>&1); echo "$host $port $? ${said##*$'"'\\n'"'}"; } &
              done
              wait' bash "$@" 2>/dev/null
          else
            if command -v python3 >/dev/null; then
              try() { python3 -c 'import socket, sys; socket.create_connection((sys.argv[1], int(sys.argv[2])), 2)' "$@"; }
            elif command -v nc >/dev/null; then try() { nc -vz -w 2 "$1" "$2"; }
            else return 127; fi
            while [ $# -gt 2 ]; do
              (said=$(try "$1" "$2" "$3" 2>&1); echo "$1 $2 $? $(echo "$said" | tail -n 1)") &
              shift 3
            done
            wait
          fi
          grep '^Tcp: [0-9]' /proc/net/snmp
        }
        f_capture() {
          command -v tcpdump >/dev/null || { echo "tcpdump is not installed there"; return 127; }
          { said=$({ timeout -s INT "$1" tcpdump -i any -U -s 0 -w - "$2" | head -c 60000000 >&3; } 2>&1); } 3>&1
          case $said in *"listening on"*) return 0 ;; esac
          echo "$said"; return 1
        }
        \(hostSettingsScript)
        f_run() { command -v "$1" >/dev/null || return 127; "$@"; }
        ask :

        """
    }
}

/// A call's output, including errors, and its exit status.
package struct ShellReply: Sendable {
    package let status: Int
    package let bytes: [UInt8]

    package var text: String { String(decoding: bytes, as: UTF8.self) }
}
