import ClusterModel

/// Reads the keys of an RDB file one by one, in constant memory: versions 6 to 15, and Valkey's 80 and 81.
///
/// Values are measured and skipped, not decoded. So damage inside a value shows only in the checksum.
///
///     var reader = try RDBReader(source: RDBReader.source(bytes))
///     while let record = try reader.next() { … reader.name … }
///
/// Source: `rdbLoadRioWithLoadingCtx` in `rdb.c`, and files written by Redis 6.2 to 8.10 and Valkey 9.1 and 9.2.
package struct RDBReader: ~Copyable {
    /// Fills the start of a buffer with the next bytes and returns how many; 0 at the end.
    package typealias Source = (UnsafeMutableRawBufferPointer) -> Int

    private static let maxName = 16 << 20

    package let header: RDBHeader
    /// The name of the key that `next` returned last.
    package private(set) var name: [UInt8] = []
    /// The RDB type of the key that `next` returned last, and the offsets of its value in the file.
    package private(set) var value: (type: UInt8, range: Range<Int>) = (0, 0..<0)
    /// Whether the values will be restored with RESTORE.
    ///
    /// `next` then collects `libraries`, whose memory is not limited, and fails at a hash template, because the values
    /// that refer to a template lack their field names.
    package var isForRestore = false
    /// The code of the function libraries that were read so far.
    package private(set) var libraries: [[UInt8]] = []
    /// Whether the file has a checksum and it matched; valid after the last key.
    package private(set) var isVerified = false
    private var input: RDBInput
    private var values: RDBValueReader
    private var database = 0

    /// Reads the header.
    package init(bufferSize: Int = 256 << 10, source: @escaping Source) throws(RDBError) {
        var input = RDBInput(bufferSize: bufferSize, source: source)
        var header = try RDBHeader(magic: &input)
        try header.readFields(&input)
        self.header = header
        self.input = input
        values = RDBValueReader(header)
    }

    /// A source of bytes that are in memory.
    package static func source(_ bytes: [UInt8]) -> Source {
        var rest = bytes[...]
        return { buffer in
            let part = rest.prefix(buffer.count)
            part.withUnsafeBytes { buffer.copyMemory(from: $0) }
            rest = rest.dropFirst(part.count)
            return part.count
        }
    }

    /// Passes on all remaining keys in batches, also those before an error.
    ///
    /// - Parameter expired: counts the keys that had expired when the file was written; they are left out.
    package mutating func readKeys(expired: inout Int, receive: (KeyList) -> Void) throws(RDBError) {
        let written = header.created.map { $0.times(1000) }
        var keys = KeyList()
        defer { receive(keys) }
        while let record = try next() {
            if let written, let expiry = record.expiry, expiry < written {
                expired += 1
                continue
            }
            name.withUnsafeBytes { keys.append($0, record: record) }
            guard keys.isFull else { continue }
            receive(keys)
            keys = KeyList()
        }
    }

    /// The next key; nil after the last one.
    ///
    /// After nil or an error the reader is of no further use.
    package mutating func next() throws(RDBError) -> KeyRecord? {
        var record = KeyRecord(database: database)
        while true {
            let code = try input.byte()
            switch code {
            case 242 where values.hasTemplates && !isForRestore: try values.readTemplate(from: &input)
            case 0..<243:
                try readKey(ofType: code, record: &record)
                return record
            case 243 where header.isValkeyFormat:
                // A slot import: its name and ranges of slots.
                try input.skipString()
                try input.skipNumbers(2 * (try input.count()))
            case 243:
                // Metadata that modules attach to the next key.
                for _ in 0..<(try input.count()) {
                    try input.skip(4)
                    _ = try RDBValueReader.skipModuleData(&input)
                }
            case 244: try input.skipNumbers(3)  // A slot and its sizes.
            case 245 where isForRestore:
                var library: [UInt8] = []
                try input.read(try input.stringForm(), into: &library)
                libraries.append(library)
            case 245: try input.skipString()  // A library of functions.
            case 247:
                // Data of a module that belongs to no key.
                _ = try input.number()
                _ = try RDBValueReader.skipModuleData(&input)
            case 248: _ = try input.number()  // Idle time.
            case 249: record.frequency = Int(try input.byte())
            case 250:
                // An auxiliary field.
                try input.skipString()
                try input.skipString()
            case 251: try input.skipNumbers(2)  // The sizes of the database.
            case 252: record.expiry = try input.int64()
            case 253: record.expiry = Int(try input.fixed(Int32.self)) * 1000
            case 254:
                database = try input.count()
                record.database = database
            case 255:
                try verify()
                return nil
            default: throw RDBError(reason: .unknownType(Int(code)), offset: input.offset - 1)
            }
        }
    }

    /// After the last key: the offset of the first byte that follows the RDB; nil if there is none.
    ///
    /// `redis-cli --rdb -` (measured with 7.0.15) leaves the 40 hex digits that end a diskless sync; they don't count.
    package mutating func offsetOfRest() -> Int? {
        guard (try? input.peek(1)) != nil else { return nil }
        let isMark = (try? input.peek(40))?.allSatisfy { Character(Unicode.Scalar($0)).isHexDigit } == true
        return isMark && (try? input.peek(41)) == nil ? nil : input.offset
    }

    private mutating func readKey(ofType code: UInt8, record: inout KeyRecord) throws(RDBError) {
        guard values.knows(code) else { throw RDBError(reason: .unknownType(Int(code)), offset: input.offset - 1) }
        let form = try input.stringForm()
        guard form.length <= Self.maxName else { throw input.error(.nameTooLong) }
        try input.read(form, into: &name)
        let start = input.offset
        try values.read(code, from: &input, nameLength: name.count, into: &record)
        value = (code, start..<input.offset)
    }

    private mutating func verify() throws(RDBError) {
        guard header.version >= 5 else { return }
        let computed = input.checksum
        let offset = input.offset
        let stored = try input.fixed(UInt64.self)
        // `rdbchecksum no` writes 0.
        guard stored == 0 || stored == computed else { throw RDBError(reason: .checksum, offset: offset) }
        isVerified = stored != 0
    }
}
