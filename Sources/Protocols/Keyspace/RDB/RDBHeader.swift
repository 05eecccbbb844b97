/// The header of an RDB file: its version, and metadata about the server that wrote it.
///
/// `REDIS0010`, or `VALKEY080` from Valkey 9.0 on, then auxiliary fields (opcode FA, 4.0 and 3.2 on) up to the first other
/// opcode. Source: `rdbSaveInfoAuxFields` in `rdb.c`.
package struct RDBHeader: Sendable, Hashable {
    package let version: Int
    /// `redis-ver` or `valkey-ver`, `redis-bits`, `ctime`, `used-mem`, `aof-base`, …; numbers in decimal.
    package private(set) var fields: [String: String] = [:]

    /// Whether the end marker follows the header: the file holds no key.
    package private(set) var isEmpty = false

    /// Keys in its first database; nil if something else, such as a function, comes first.
    package private(set) var keys: Int?

    /// The number of bytes to read; enough for every header that a server writes.
    package static let length = 4096

    /// Precedes the LZ4 or Zstandard frame of a file that Valkey 9.2 has compressed as a whole.
    ///
    /// Source: `compression_stream.h`.
    package static let compressionEnvelope = (magic: Array("VCS".utf8), length: 7)

    /// Reads the first bytes of a file; nil if it is not an RDB.
    package init?(_ bytes: [UInt8]) {
        var input = RDBInput(bufferSize: 64, source: RDBReader.source(bytes))
        guard let header = try? RDBHeader(magic: &input) else { return nil }
        self = header
        // The bytes may end within a field.
        try? readFields(&input)
        keys = try? Self.keyCount(&input)
    }

    /// The header that a DUMP payload of this version implies.
    init(version: Int) { self.version = version }

    /// Reads the opcodes FE (SELECTDB) and FB (RESIZEDB), each with its first number.
    private static func keyCount(_ input: inout RDBInput) throws(RDBError) -> Int? {
        var number: Int?
        for opcode: UInt8 in [0xFE, 0xFB] {
            guard try input.peek(1)[0] == opcode else { return nil }
            try input.skip(1)
            number = try input.count()
        }
        return number
    }

    init(magic input: inout RDBInput) throws(RDBError) {
        var bytes: [UInt8] = []
        try? input.read(9, into: &bytes)
        guard bytes.count == 9, let magic = ["REDIS", "VALKEY"].first(where: { bytes.starts(with: $0.utf8) }),
            let version = Int(String(decoding: bytes.dropFirst(magic.count), as: UTF8.self)), version > 0
        else { throw RDBError(reason: .notRDB, offset: 0) }
        self.version = version
    }

    mutating func readFields(_ input: inout RDBInput) throws(RDBError) {
        while try input.peek(1)[0] == 0xFA {
            try input.skip(1)
            let name = try Self.text(&input)
            let value = try Self.text(&input)
            if let name, fields.count < 32 { fields[name] = value }
        }
        isEmpty = try input.peek(1)[0] == 0xFF
    }

    /// Whether it has Valkey's own format, whose types and opcodes differ from those of Redis 7.4 and later.
    package var isValkeyFormat: Bool { version >= 80 }

    /// Whether it is newer than all versions that ``RDBReader`` was written for.
    package var isNewer: Bool { Self.isNewer(version) }

    package static func isNewer(_ version: Int) -> Bool { version > (version >= 80 ? 81 : 17) }

    /// Whether it is the beginning of an AOF, so that later writes are elsewhere.
    package var isAOFBase: Bool { fields["aof-base"] == "1" || fields["aof-preamble"] == "1" }

    /// Version of the server that wrote it.
    package var serverVersion: String? {
        fields["valkey-ver"].map { "valkey \($0)" } ?? fields["redis-ver"].map { "redis \($0)" }
    }

    /// When the file was written, Unix time in seconds.
    package var created: Int? { fields["ctime"].flatMap { Int($0) } }

    /// The replication ID and offset of its data; nil if its writer had neither master nor replicas.
    package var position: (id: String, offset: Int)? {
        guard let id = fields["repl-id"], let offset = fields["repl-offset"].flatMap({ Int($0) }) else { return nil }
        return (id, offset)
    }

    /// Whether the end of a file is that of a complete RDB: the opcode FF and eight bytes of checksum (version 5 on).
    package static func isComplete(end: some BidirectionalCollection<UInt8>) -> Bool {
        // The file of a diskless sync may keep the 40 hex digits that ended the transfer.
        let hasMark = end.count >= 49 && end.suffix(40).allSatisfy { "0123456789abcdef".utf8.contains($0) }
        return end.count >= 9 && end.suffix(hasMark ? 49 : 9).first == 0xFF
    }

    /// Nil for a long one, such as a script.
    private static func text(_ input: inout RDBInput) throws(RDBError) -> String? {
        let form = try input.stringForm()
        guard form.length <= 512 else {
            try input.skip(form)
            return nil
        }
        var bytes: [UInt8] = []
        try input.read(form, into: &bytes)
        return String(decoding: bytes, as: UTF8.self)
    }
}
