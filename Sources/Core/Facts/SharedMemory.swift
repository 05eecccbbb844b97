import Foundation
import GRDBSQLite

/// In-memory SQLite databases that several connections read concurrently.
///
/// With the older shared cache, connections block each other at every step.
enum SharedMemory {
    /// Requires SQLite 3.36; in older versions, each connection gets a separate database.
    static let isAvailable = sqlite3_libversion_number() >= 3_036_000 && sqlite3_vfs_find("memdb") != nil

    /// A name that begins with a slash is shared within the process.
    static func address(_ name: String) -> String { "file:/\(name)?vfs=memdb" }

    /// Lifts the limit of 1 GB.
    static func raiseSizeLimit(of connection: OpaquePointer?) {
        var limit: Int64 = 1 << 40
        sqlite3_file_control(connection, "main", SQLITE_FCNTL_SIZE_LIMIT, &limit)
    }
}
