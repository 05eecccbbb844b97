import Foundation
import Platform

/// Starts one server from within its directory, limited so that a fault can't fill the disk or overload the host.
///
/// A replica without its master's password retries without pause on some versions and wrote 156 MB of log in 40 s.
/// Limits are set by a shell that then becomes the server, because a script starts with every signal's default
/// action: an ignored SIGXFSZ would not arrive, and the first write over the limit would kill the server.
package enum ServerLauncher {
    /// The largest file that a lab server may write.
    static let fileLimit = 64 << 20
    /// Lower priority than interactive work.
    package static let niceness = 10

    /// Gives the session of a server that has daemonized the low priority, too, if the kernel schedules by session.
    ///
    /// There, `nice` only ranks a process within its session (sched(7), "The autogroup feature"), so six servers in a retry
    /// storm would get six times the share of the terminal.
    static func lowerPriority(ofSession pid: pid_t) async throws {
        let file = getsid(pid) == pid ? open("/proc/\(pid)/autogroup", O_WRONLY | O_CLOEXEC) : -1
        guard file >= 0 else { return }
        defer { close(file) }
        let text = "\(niceness)"
        // Without privileges, the kernel allows one such change per 100 ms.
        for _ in 0..<30 {
            guard write(file, text, text.utf8.count) < 0, errno == EAGAIN else { return }
            try await Task.sleep(for: .milliseconds(110))
        }
    }

    /// Returns the server's output once it has daemonized or exited.
    ///
    /// - Parameter prelude: shell that runs just before the server, such as a limit of a fault.
    package static func start(_ executable: String, directory: String, prelude: String = "") async throws(LabError)
        -> String
    {
        // POSIX counts `ulimit -f` in 512-byte blocks.
        let arguments = [directory, executable, prelude, "\(fileLimit / 512)", "\(niceness)"]
        do {
            let result = try await ExternalProgram.shell(EmbeddedFiles.start_server_sh, arguments: arguments).run()
            return result.lastError ?? ""
        } catch {
            throw LabError.file(path: executable, detail: "can't be started: \(error)")
        }
    }
}
