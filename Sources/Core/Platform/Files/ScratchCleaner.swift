import Foundation
import Synchronization

/// A second process that removes a ``ScratchDirectory`` if this process exits without doing so.
///
/// Unpacked files contain passwords. A signal handler would miss SIGKILL and crashes, so the cleaner waits for EOF on a
/// socket, which the kernel always closes when this process exits.
package struct ScratchCleaner: Sendable {
    private static let flag = "---remove-scratch-folder"
    /// Only an executable that has called `runIfRequested` can be started as a cleaner.
    private static let isAvailable = Atomic(false)

    private let process: ChildProcess
    private let descriptor: Int32

    /// Does the work and exits if this process was started as a cleaner; to be called first in `main`.
    package static func runIfRequested(_ arguments: [String]) {
        guard arguments.count == 2, arguments[0] == flag, ScratchDirectory.isScratchPath(arguments[1]) else {
            isAvailable.store(true, ordering: .relaxed)
            return
        }
        // A supervisor sends these signals to all processes of a service.
        for number in [SIGINT, SIGTERM, SIGHUP, SIGQUIT] { signal(number, SIG_IGN) }
        // Tells the parent that the cleaner is ready.
        shutdown(STDIN_FILENO, Int32(SHUT_WR))
        waitForEOF(on: STDIN_FILENO)
        _ = ScratchDirectory.remove(arguments[1])
        exit(0)
    }

    /// Nil if the cleaner can't be started.
    init?(of directory: String) {
        var ends: [Int32] = [-1, -1]
        guard Self.isAvailable.load(ordering: .relaxed), socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0, &ends) == 0
        else { return nil }
        let started = try? ChildProcess(
            ["/proc/self/exe", Self.flag, directory],
            environment: Environment.variables.filter { $0.key == "LD_LIBRARY_PATH" },
            input: ends[0],
            signals: .ownGroup
        )
        close(ends[0])
        guard let started else {
            close(ends[1])
            return nil
        }
        process = started
        descriptor = ends[1]
        Self.waitForEOF(on: descriptor)
    }

    /// Stops the cleaner; call it after the directory has been removed.
    func stop() {
        process.send(signal: SIGKILL)
        _ = process.wait()
        close(descriptor)
    }

    private static func waitForEOF(on descriptor: Int32) {
        var byte: UInt8 = 0
        while read(descriptor, &byte, 1) < 0, errno == EINTR {}
    }
}
