import Foundation

/// Only one watch writes a history at a time; the lock is released when it exits or is killed.
final class HistoryLock: Sendable {
    private let descriptor: CInt

    /// Throws if another watch has it.
    init(_ history: URL) throws {
        let path = history.path + ".lock"
        descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else {
            throw HistoryError("\(path) can't be created: \(String(cString: strerror(errno)))")
        }
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
            close(descriptor)
            throw HistoryError("another watch of this cluster writes \(history.path)")
        }
    }

    deinit { close(descriptor) }
}
