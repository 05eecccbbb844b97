package import Keyspace
import Platform

/// The result of reading an RDB file to its end; `backup`, `scan` and a restore all judge a file by it.
package struct RDBCheck: Sendable {
    package let bytes: Int
    package private(set) var header: RDBHeader?
    /// Why the reading has stopped early; unless `isUnknownFormat`, the file is damaged.
    package private(set) var error: RDBError?
    /// The number of keys before the end or the error.
    package private(set) var keys = 0
    package private(set) var hasChecksum = false
    /// Nil unless it was asked for.
    package private(set) var sha256: String?
    /// Whether only a server can compute the dataset, because commands come between or after the keys.
    package private(set) var hasCommands = false
    /// Whether other bytes follow the RDB.
    package private(set) var hasMoreData = false
    /// Empty unless the check is for a restore, as in ``RDBReader``.
    package private(set) var libraries: [[UInt8]] = []
    package private(set) var moduleData: [String] = []

    package var damage: RDBError? { error?.isUnknownFormat == false ? error : nil }

    /// - Parameter visit: called with the name of each key.
    /// - Throws: `FileError` and `CancellationError`.
    package init(path: String, computesDigest: Bool, isForRestore: Bool = false, visit: ([UInt8]) -> Void = { _ in })
        throws
    {
        bytes = try FileTree().status(path).size
        let file = DumpFile(path)
        do throws(RDBError) {
            var reader = try RDBReader(isForRestore: isForRestore, source: file.read)
            header = reader.header
            while try reader.next() != nil {
                keys += 1
                visit(reader.name)
            }
            hasChecksum = reader.isVerified
            hasCommands = reader.isFollowedByCommands()
            hasMoreData = reader.offsetOfRest() != nil
            libraries = reader.libraries
            moduleData = reader.moduleData
        } catch {
            self.error = error
            hasCommands = error.reason == .commands
        }
        if computesDigest { sha256 = DumpFile(path).digest() }
        try Task.checkCancellation()
        guard file.failure == 0 else { throw FileError.system(path, code: file.failure) }
    }
}
