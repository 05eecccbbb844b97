import ClusterModel
import Foundation
import Gate
import HostAccess
import Platform

/// A shell operation that a repair runs on a host: a function of `repairs.sh` with its arguments.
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

    /// Prints the user ID of a file's owner and its octal mode, as `UID:MODE`; fails if it could not be restored.
    static func mode(of file: String) -> ShellCommand { ShellCommand("r_mode", file) }

    /// Prints the umask of a process, in octal.
    static func umask(ofProcess pid: Int) -> ShellCommand { ShellCommand("r_umask", String(pid)) }

    /// Restores what `mode(of:)` has printed; if the file has another owner now, permissions are only removed.
    static func restoreMode(_ mode: String, of file: String) -> ShellCommand { ShellCommand("r_chmod", file, mode) }

    /// Deletes a backup that is no longer needed.
    static func discard(backup: String) -> ShellCommand { ShellCommand("r_discard", backup) }

    static func start(_ server: StartCommand) -> ShellCommand {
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
    ///   Without one, an AOF fails with ``needsServerMessage``.
    static func openRDB(in directory: String, with executable: String?) -> ShellCommand {
        ShellCommand("r_open_rdb", "r_find_rdb", directory, executable ?? "")
    }

    static let needsServerMessage = "an AOF needs a server"

    /// Opens the RDB file of a stopped server for `readRDB`.
    static func openRDB(file: String) -> ShellCommand { ShellCommand("r_open_rdb", "r_real_path", file) }

    /// Opens the dataset of an AOF for `readRDB`; the executable runs on a copy.
    ///
    /// - Parameters:
    ///   - files: each with the number of bytes to load; nil for all.
    ///   - server: the user and further config lines of the server that would load the files. Without it, the
    ///     executable runs as the owner of the files.
    static func openAOF(
        _ files: [(path: String, bytes: Int?)],
        bytes: Int,
        config: String,
        with executable: String,
        like server: (user: String, lines: Secret)? = nil
    ) -> ShellCommand {
        let list = files.flatMap { [$0.path, $0.bytes.map(String.init) ?? ""] }
        let arguments = [String(bytes / 1024), config, server?.user ?? "", server?.lines.reveal() ?? ""]
        return ShellCommand("r_open_rdb", "r_load_aof", executable, more: arguments + list)
    }

    /// With this line in its config, `openAOF` fails if the server has skipped a command.
    static let failOnErrorsLine = "# fail on errors\n"

    /// Prints the size of a file on one line, and then at most `count` bytes at its end.
    static func readEnd(of file: String, count: Int) -> ShellCommand { ShellCommand("r_read_end", file, "\(count)") }

    /// Starts the stand-in of a ``ReplicaSearch``, which ends at the latest with this shell.
    static func startStandIn(for server: StartCommand, options: [String]) -> ShellCommand {
        ShellCommand(
            "r_start_stand_in",
            server.user ?? "",
            server.directory,
            server.executable,
            server.config,
            more: options
        )
    }

    /// Fails unless the stand-in is running.
    static let checkStandIn = ShellCommand("r_check_stand_in")

    /// Stops the stand-in; if it has exited already, fails with the end of its output.
    static let stopStandIn = ShellCommand("r_stop_stand_in")

    /// Prints the next 16 MiB of the file that was opened last; nothing at its end.
    static let readRDB = ShellCommand("r_read_rdb")

    /// The definitions of the shell functions that these commands call.
    static let functions = ShellScript.withoutComments(EmbeddedFiles.repairs_sh)
}
