import Foundation
import HostAccess
import Platform
import RepairPlanning

/// A shell operation that a repair runs on a host.
///
/// These few operations are the only changes ever made there; every argument is quoted.
struct ShellCommand: ShellCall {
    let argv: [String]

    private init(_ argv: String..., more: [String] = []) { self.argv = argv + more }

    /// The exit status of `read` if there is no such file.
    static let missingFileStatus = 44

    static func read(_ file: String) -> ShellCommand { ShellCommand("r_read", file, "\(FileTree.maxFileBytes)") }

    /// Replaces a file that still has the contents `old`, and keeps these as `backup`.
    ///
    /// Both files get the owner, group and mode of the original; otherwise nothing is changed.
    static func replace(_ file: String, from old: Data, to new: Data, backup: String) -> ShellCommand {
        ShellCommand("r_replace", file, backup, format(printing: old), format(printing: new))
    }

    /// A format for printf that prints these bytes, which need not be text.
    private static func format(printing data: Data) -> String {
        data.map { (0x61...0x7A).contains($0) ? String(UnicodeScalar($0)) : "\\" + String($0, radix: 8) }.joined()
    }

    /// Replaces a file with its backup.
    static func restore(_ file: String, from backup: String) -> ShellCommand { ShellCommand("r_restore", file, backup) }

    /// Prints the user ID of a file's owner and its octal mode, as `UID:MODE`.
    static func mode(of file: String) -> ShellCommand { ShellCommand("r_mode", file) }

    /// Restores what `mode(of:)` has printed; if the file has another owner now, permissions are only removed.
    static func restoreMode(_ mode: String, of file: String) -> ShellCommand { ShellCommand("r_chmod", file, mode) }

    /// Deletes a backup that is no longer needed.
    static func discard(backup: String) -> ShellCommand { ShellCommand("r_discard", backup) }

    static func start(_ server: ServerStart) -> ShellCommand {
        if let unit = server.unit { return ShellCommand("r_unit", unit) }
        return ShellCommand("r_start", server.user ?? "", server.directory, server.executable, more: server.arguments)
    }

    /// Fails unless the binary has this version.
    static func require(_ version: String, of executable: String, as user: String?) -> ShellCommand {
        ShellCommand("r_version", user ?? "", executable, version)
    }

    /// Copies data files into a new directory that only its owner can read, with a config file that loads them.
    ///
    /// It prints the path of that directory, which is `prefix` with a random suffix.
    static func save(_ files: [String], bytes: Int, prefix: String, config: String) -> ShellCommand {
        ShellCommand("r_save", prefix, String(bytes / 1024), config, more: files)
    }

    /// Opens the dataset in such a directory as an RDB file, for `readRDB` in the same shell.
    ///
    /// - Parameter executable: the server that converts an AOF; it runs on a copy of the files, without a TCP port.
    static func openRDB(in directory: String, with executable: String) -> ShellCommand {
        ShellCommand("r_open_rdb", directory, executable)
    }

    /// Prints the next 16 MiB of the file that `openRDB` has opened; nothing at its end.
    static let readRDB = ShellCommand("r_read_rdb")

    /// The sh functions that implement the commands, for GNU and BusyBox utilities on Linux.
    ///
    /// The server's user can often write to these directories, while the shell runs as root. So the functions follow
    /// the same links as `SafeFile`, and ask /proc what they have really opened. They write only inside a new private
    /// directory, and move the result into place with a rename, which follows no link.
    ///
    /// - `r_enter PATH` changes to the directory of a path, and sets `name` to the last component.
    /// - `r_open PATH` opens a regular file as descriptor 3.
    /// - `r_private PREFIX` creates a private directory and changes to it.
    /// - `r_sync PATH…` writes files and directories to disk, where the host supports that.
    /// - `r_put PATH` replaces a name with standard input, with the attributes of the file on descriptor 3.
    /// - `r_convert SERVER` loads the backup in the current directory, and prints the path of an RDB file in `$work`.
    /// - `r_find_rdb DIRECTORY SERVER` prints the path of an RDB file with the dataset of a backup.
    static let functions = """
        r_fail() { echo "$1"; exit "${2:-1}"; }
        r_cd() {
          case $1 in /|.|..) cd -P "$1" || exit; here=$(readlink /proc/self/cwd); return ;; esac
          here=${here%/}/$1 && cd -P "./$1" || exit
          [ "$(readlink /proc/self/cwd)" = "$here" ] || r_fail "$here has just been replaced"
        }
        r_trusted() { case $(stat -c %u "$1") in 0|"$(id -u)"|"${SUDO_UID:-0}") ;; *) return 1 ;; esac; }
        r_shared() {
          others=022
          if [ "$(id -u)" != 0 ] && [ "$(stat -c %g .)" = "$(id -g)" ]; then others=02; fi
          [ ! -k . ] && [ $((0$(stat -c %a .) & others)) != 0 ]
        }
        r_enter() {
          rest=$1 links=0
          r_cd .
          while :; do
            case $rest in /*) r_cd / ;; esac
            while [ "${rest#/}" != "$rest" ]; do rest=${rest#/}; done
            name=${rest%%/*}
            rest=${rest#"$name"}
            while [ "${rest#/}" != "$rest" ]; do rest=${rest#/}; done
            if [ -L "./$name" ]; then
              r_trusted . && r_trusted "./$name" && ! r_shared && [ $((links += 1)) -le 40 ] ||
                r_fail "${here%/}/$name is a symbolic link that another user can change, so it is not followed. Use the real path"
              rest=$(readlink "./$name")${rest:+/$rest}
            elif [ -n "$rest" ]; then r_cd "$name"
            else return 0; fi
          done
        }
        r_open() {
          r_enter "$1"
          [ -e "./$name" ] || r_fail "there is no file $1" \(missingFileStatus)
          [ -f "./$name" ] || r_fail "$1 is not a regular file"
          exec 3<"./$name"
          [ "$(readlink /proc/self/fd/3)" = "${here%/}/$name" ] || r_fail "$1 has just been replaced"
        }
        r_private() {
          dir=$(mktemp -d "./$1-XXXXXX" 2>&1) || r_fail "cannot write to $here: ${dir##*: }"
          r_cd "${dir#./}"
          case $(stat -c '%u %a' .)$(ls -A) in "$(id -u) "*700) ;; *) r_fail "$here is not private" ;; esac
        }
        r_sync() { sync "$@" 2>/dev/null; return 0; }
        r_put() (
          r_enter "${1%/*}/." && r_private .rcdoctor
          trap 'rm -f new; rmdir "../$dir"' EXIT
          wanted=$(stat -L -c '%u %g %a' /proc/self/fd/3)
          cp -p /proc/self/fd/3 new 2>/dev/null
          chmod u+w new && cat >new && chmod "${wanted##* }" new || exit
          [ "$(stat -c '%u %g %a' new)" = "$wanted" ] ||
            r_fail "the owner and group ($(stat -L -c %u:%g /proc/self/fd/3)) can't be kept. Run as root, or add --sudo"
          r_sync new
          mv -fT new "../${1##*/}" && r_sync ..
        )
        r_read() (
          r_open "$1"
          [ "$(stat -L -c %s /proc/self/fd/3)" -le "$2" ] || r_fail "$1 has more than $2 bytes"
          cat <&3
        )
        r_replace() (
          r_open "$1"
          old=$(printf "$3" | od -v)
          [ "$(od -v <&3)" = "$old" ] || r_fail "$1 has just been changed. Run rcdoctor fix again"
          # An interrupted repair may have made this backup already.
          if [ -L "$2" ] || { [ -e "$2" ] && [ "$(r_read "$2" 999999999 | od -v)" != "$old" ]; }; then
            r_fail "$2 already exists"
          fi
          printf "$3" | r_put "$2" && printf "$4" | r_put "${here%/}/$name"
        )
        r_restore() (
          file=$(r_enter "$1" && echo "${here%/}/$name") || r_fail "$file"
          r_open "$2" && r_put "$file" <&3 && rm -f "./$name"
        )
        r_mode() ( r_open "$1" && stat -L -c %u:%a /proc/self/fd/3 )
        r_chmod() (
          case $2 in *[!0-9:]*) r_fail "the former mode is unknown" ;; esac
          r_open "$1"
          now=$(stat -L -c %u:%a /proc/self/fd/3)
          mode=$((0${2#*:} & 0777))
          [ "${now%:*}" = "${2%:*}" ] || mode=$((mode & 0${now#*:}))
          [ $mode = $((0${now#*:})) ] || chmod "$(printf %o $mode)" /proc/self/fd/3
        )
        r_discard() ( r_enter "${1%/*}/." && rm -f "./${1##*/}" )
        r_unit() { systemctl reset-failed "$1"; systemctl start "$1"; }
        r_start() {
          user=$1 && cd "$2" && shift 2 || return 1
          if [ -z "$user" ] || [ "$user" = "$(id -un)" ]; then "$@"
          elif command -v runuser >/dev/null; then runuser -u "$user" -- "$@"
          else su -s /bin/sh -c 'exec "$0" "$@"' -- "$user" "$@"; fi
        }
        r_save() (
          prefix=$1 need=$2 config=$3 && shift 3
          r_enter "${prefix%/*}/."
          free=$(df -Pk . | { read -r _; read -r _ _ _ free _; echo "$free"; })
          # As much again stays free for the server, between 1 and 64 MiB.
          need=$((need + (need > 65536 ? 65536 : need > 1024 ? need : 1024)))
          [ "${free:-0}" -ge $need ] || r_fail "the backup needs $need KiB, but $here has only $free KiB free"
          umask 077 && r_private "${prefix##*/}"
          (mkdir aof && printf %s "$config" >redis.conf && for file; do
            case $file in *.base.*|*.incr.*|*.manifest) into=aof ;; *) into=. ;; esac
            (exec 4>"$into/${file##*/}" && r_open "$file" && cat <&3 >&4) || exit
          done) || { rm -rf ./*; rmdir "../$dir"; exit 1; }
          r_sync ./* aof/* . ..
          echo "$here"
        )
        r_convert() (
          trap 'kill -9 $pid 2>/dev/null; rm -rf "$work"' EXIT
          trap 'exit 1' HUP INT PIPE TERM
          cp -R ./* "$work" && cd "$work" || exit
          # An AOF does not record how many databases its server had, and each costs up to 6 kB of memory.
          for databases in 1024 32768 1048576; do
            : >log
            "$1" ./redis.conf --port 0 --unixsocket socket --databases $databases --dbfilename converted.rdb \\
              --save 86400 1 >>log 2>&1 &
            pid=$! stopped=
            while kill -0 $pid 2>/dev/null; do
              if grep -q 'Error trying to save' log; then kill -9 $pid
              # SIGTERM makes the server save its dataset and exit.
              elif [ -z "$stopped" ] && grep -qi 'ready to accept' log; then kill $pid; stopped=1; fi
              # The output keeps the connection alive, and ends this function if rcdoctor has gone.
              echo >&2; sleep 0.2 2>/dev/null || sleep 1
            done
            pid=
            grep -qE 'DB index is out of range|more than [0-9]+ databases' log || break
            rm -f converted.rdb
          done
          [ -f converted.rdb ] || r_fail "$1 failed to load the files: $(grep . log | tail -n 3 | tr '\\n' ' ')"
          trap - EXIT
          readlink -f converted.rdb
        )
        r_find_rdb() (
          r_enter "$1/."
          # A server may run with the config file of this directory.
          r_trusted . && [ ! -k . ] && ! r_shared || r_fail "another user can change $here. Run this as its owner"
          name=$(sed -n 's/^dbfilename "\\(.*\\)"$/\\1/p' redis.conf) || exit
          if [ -z "$name" ] && [ -f dump.rdb ] && ! grep -q '^appendonly yes' redis.conf; then name=dump.rdb; fi
          if [ -z "$name" ]; then r_convert "$2"; else r_open "$name" && echo "$here/$name"; fi
        )
        r_open_rdb() {
          work=$(mktemp -d) || return
          rdb=$(r_find_rdb "$@") && exec 5<"$rdb" &&
            rdb=$([ "$(readlink /proc/self/fd/5)" = "$rdb" ] || r_fail "$rdb has just been replaced")
          # The open file outlasts its name, so nothing is left behind if rcdoctor is killed.
          failed=$? && rm -rf "$work"
          printf '%s\\n' "$rdb"; return $failed
        }
        r_read_rdb() { dd bs=1048576 count=16 <&5 2>/dev/null; }
        r_version() {
          case $(r_start "$1" / "$2" --version) in *" v=$3"[!0-9]*) return 0 ;; esac
          echo "the server ran version $3, but $2 is missing or a different version. Start the correct binary manually"
          return 1
        }

        """
}
