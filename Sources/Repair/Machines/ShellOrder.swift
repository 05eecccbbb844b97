import Collectors

/// A shell operation that a repair runs on a machine.
///
/// These few operations are the only changes ever made there; every argument is quoted.
struct ShellOrder: ShellCall {
    let words: [String]

    private init(_ words: String...) { self.words = words }

    /// A file gets new content and keeps its owner and mode; the old one stays under another name.
    static func replace(_ file: String, keeping backup: String, with text: String) -> ShellOrder {
        ShellOrder("r_replace", file, backup, text)
    }

    static func restore(_ file: String, from backup: String) -> ShellOrder { ShellOrder("r_restore", file, backup) }

    static func start(_ server: ServerStart) -> ShellOrder {
        if let unit = server.unit { return ShellOrder("r_unit", "start", unit) }
        return ShellOrder("r_start", server.user ?? "", server.folder, server.program, server.config)
    }

    /// Fails unless the program has this version.
    static func require(_ version: String, of program: String, as user: String?) -> ShellOrder {
        ShellOrder("r_version", user ?? "", program, version)
    }

    static func stop(unit: String) -> ShellOrder { ShellOrder("r_unit", "stop", unit) }
    static func stop(process: Int) -> ShellOrder { ShellOrder("r_stop", "\(process)") }

    /// In POSIX sh; files are replaced atomically.
    static let functions = """
        r_replace() {
          file=$(readlink -f "$1") && new=$file.rcdoctor-new && cp -p "$file" "$2" && cp -p "$file" "$new" &&
            printf %s "$3" >"$new" && mv -f "$new" "$file" || { rm -f "$new"; return 1; }
        }
        r_restore() { file=$(readlink -f "$1") && mv -f "$2" "$file"; }
        r_unit() { if [ "$1" = start ]; then systemctl reset-failed "$2"; fi; systemctl "$1" "$2"; }
        r_start() {
          cd "$2" || return 1
          if [ -z "$1" ] || [ "$1" = "$(id -un)" ]; then "$3" "$4"
          elif command -v runuser >/dev/null; then runuser -u "$1" -- "$3" "$4"
          else su -s /bin/sh "$1" -c 'exec "$0" "$1"' "$3" "$4"; fi
        }
        r_version() {
          case $(r_start "$1" / "$2" --version) in *" v=$3"[!0-9]*) return 0 ;; esac
          echo "the server ran version $3, and $2 is not that version. Start it by hand with the right program"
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
