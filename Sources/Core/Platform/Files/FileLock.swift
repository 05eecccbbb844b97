import Glibc

/// An exclusive advisory lock (flock) on a file, held until it is deallocated or the process exits or is killed.
package final class FileLock: Sendable {
    private let descriptor: Int32

    private init(descriptor: Int32) { self.descriptor = descriptor }

    /// Takes the lock without waiting, creating the file with mode 0600 if necessary.
    ///
    /// - Returns: nil if the lock is already held.
    /// - Throws: as `SafeFile` does, if the file can't be opened.
    package static func acquire(at path: String) throws -> FileLock? {
        let descriptor = try SafeFile.open(path, flags: O_RDWR | O_CREAT)
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
            close(descriptor)
            return nil
        }
        return FileLock(descriptor: descriptor)
    }

    deinit { close(descriptor) }
}
