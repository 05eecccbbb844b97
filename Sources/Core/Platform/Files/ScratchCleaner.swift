import Foundation
import Synchronization

/// A second process that removes a ``ScratchDirectory`` if this process exits without doing so.
///
/// Unpacked files contain passwords. A signal handler would miss SIGKILL and crashes, so the cleaner waits for EOF on a
/// pipe, which the kernel always closes when this process exits.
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
        var byte: UInt8 = 0
        while read(STDIN_FILENO, &byte, 1) < 0, errno == EINTR {}
        // tar or unzip may outlive the scan, and add files until their directory is removed.
        for _ in 1...100 where !ScratchDirectory.remove(arguments[1]) { usleep(50_000) }
        exit(0)
    }

    /// Nil if it can't be started.
    init?(of directory: String) {
        guard Self.isAvailable.load(ordering: .relaxed), let pipe = try? ChildProcess.pipe() else { return nil }
        defer { close(pipe.read) }
        do {
            process = try ChildProcess(
                ["/proc/self/exe", Self.flag, directory],
                environment: Environment.variables.filter { $0.key == "LD_LIBRARY_PATH" },
                input: pipe.read,
                signals: .detached
            )
        } catch {
            close(pipe.write)
            return nil
        }
        descriptor = pipe.write
    }

    /// Stops the cleaner; call it after the directory has been removed.
    func stop() {
        process.kill()
        close(descriptor)
    }
}
