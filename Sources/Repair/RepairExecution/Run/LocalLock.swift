package import Foundation
import Platform

/// Keeps two rcdoctor processes on this host from operating on one cluster at the same time.
package struct LocalLock: ~Copyable {
    private let lock: FileLock

    /// Takes the lock without waiting; it is held for the lifetime of the value.
    ///
    /// - Parameter cluster: the IDs of the members, in any order.
    /// - Throws: `RepairError` if another process holds the lock, and `JournalError` if the lock file can't be written.
    package static func acquire(cluster: [String], in directory: URL) throws -> LocalLock {
        try StateDirectory.create(directory)
        let name = cluster.min().map { String($0.prefix(16)) } ?? "none"
        let path = directory.appending(path: "\(name).lock").path
        do {
            if let lock = try FileLock.acquire(at: path) { return LocalLock(lock: lock) }
        } catch {
            throw JournalError("cannot write the lock \(path): \(error). Nothing was changed.")
        }
        throw RepairError.lock(.heldOnThisHost(path: path))
    }
}
