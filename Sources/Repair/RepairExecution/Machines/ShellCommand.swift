import MachineAccess
import RepairPlanning

/// A shell operation that a repair runs on a machine.
///
/// These few operations are the only changes ever made there; every argument is quoted.
struct ShellCommand: ShellCall {
    let argv: [String]

    private init(_ argv: String..., more: [String] = []) { self.argv = argv + more }

    /// Replaces a file's contents, preserving its owner and mode, and keeps the old file as `backup`.
    static func replace(_ file: String, keeping backup: String, with text: String) -> ShellCommand {
        ShellCommand("r_replace", file, backup, text)
    }

    static func restore(_ file: String, from backup: String) -> ShellCommand { ShellCommand("r_restore", file, backup) }

    static func start(_ server: ServerStart) -> ShellCommand {
        if let unit = server.unit { return ShellCommand("r_unit", "start", unit) }
        return ShellCommand("r_start", server.user ?? "", server.folder, server.program, more: server.arguments)
    }

    /// Fails unless the program has this version.
    static func require(_ version: String, of program: String, as user: String?) -> ShellCommand {
        ShellCommand("r_version", user ?? "", program, version)
    }

    /// Copies data files into a new folder that only its owner can read, with a config file that loads them.
    static func save(_ files: [String], bytes: Int, to folder: String, config: String) -> ShellCommand {
        ShellCommand("r_save", folder, String(bytes / 1024), config, more: files)
    }

    /// Starts a server on a Unix socket with a copy of such a folder, and prints the folder of that socket.
    static func load(_ folder: String, with program: String) -> ShellCommand { ShellCommand("r_load", folder, program) }

    static func stop(unit: String) -> ShellCommand { ShellCommand("r_unit", "stop", unit) }
    static func stop(process: Int) -> ShellCommand { ShellCommand("r_stop", "\(process)") }

    /// The POSIX sh functions that implement the commands; they replace files atomically.
    static let functions = """
        r_replace() {
          file=$(readlink -f "$1") && new=$file.rcdoctor-new && cp -p "$file" "$2" && cp -p "$file" "$new" &&
            printf %s "$3" >"$new" && mv -f "$new" "$file" || { rm -f "$new"; return 1; }
        }
        r_restore() { file=$(readlink -f "$1") && mv -f "$2" "$file"; }
        r_unit() { if [ "$1" = start ]; then systemctl reset-failed "$2"; fi; systemctl "$1" "$2"; }
        r_start() {
          user=$1 && cd "$2" && shift 2 || return 1
          if [ -z "$user" ] || [ "$user" = "$(id -un)" ]; then "$@"
          elif command -v runuser >/dev/null; then runuser -u "$user" -- "$@"
          else su -s /bin/sh -c 'exec "$0" "$@"' -- "$user" "$@"; fi
        }
        r_save() {
          to=$1 need=$2 config=$3 && shift 3
          free=$(df -Pk "${to%/*}/" | { read -r _; read -r _ _ _ free _; echo "$free"; })
          # As much again stays free for the server, between 1 and 64 MiB.
          need=$((need + (need > 65536 ? 65536 : need > 1024 ? need : 1024)))
          if [ "${free:-0}" -lt $need ]; then echo "it needs $need KiB, and ${to%/*} has $free KiB free"; return 1; fi
          (umask 077 && mkdir -p "$to/aof" && printf %s "$config" >"$to/redis.conf" && for file; do
            case $file in *.base.*|*.incr.*|*.manifest) into=$to/aof ;; *) into=$to ;; esac
            cat "$file" >"$into/${file##*/}" || exit 1
          done) || { rm -rf "$to"; return 1; }
        }
        r_load() {
          dir=$(mktemp -d) && cp -R "$1/." "$dir" && cd "$dir" || return 1
          "$2" ./redis.conf --port 0 --unixsocket "$dir/socket" --save '' --daemonize yes --logfile log --pidfile pid &&
            for try in 1 2 3 4 5 6 7 8 9 10; do if [ -S socket ]; then echo "$dir"; return; fi; sleep 1; done
          tail -n 1 log 2>/dev/null; rm -rf "$dir"; return 1
        }
        r_version() {
          case $(r_start "$1" / "$2" --version) in *" v=$3"[!0-9]*) return 0 ;; esac
          echo "the server ran version $3, and $2 is missing or another version. Start it by hand with the right program"
          return 1
        }
        r_stop() {
          kill "$1" || return 1
          left=60
          while kill -0 "$1" 2>/dev/null; do
            left=$((left - 1))
            if [ $left -eq 0 ]; then echo "it does not exit"; return 1; fi
            sleep 1
          done
        }

        """
}
