import Keyspace

/// The start of an RDB file: who wrote it.
///
/// Source: `rdbSaveInfoAuxFields` in `rdb.c`.
package struct SnapshotHead: Sendable, Hashable {
    /// `REDIS0011`, `VALKEY080`.
    package let magic: String
    /// `redis-ver` or `valkey-ver`, `redis-bits`, `ctime`, `used-mem`, `repl-id`, `repl-offset`, ….
    package let fields: [String: String]

    /// How many bytes are looked at.
    static let size = 512

    /// Reads it from the first bytes of a snapshot; nil where they are not an RDB file.
    init?(_ bytes: [UInt8]) {
        guard let header = RDBHeader(bytes) else { return nil }
        magic = String(decoding: bytes[..<9], as: UTF8.self)
        fields = header.fields
    }
}
