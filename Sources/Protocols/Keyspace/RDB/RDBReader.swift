import ClusterModel

/// Reads the keys of an RDB file one by one, in constant memory: versions 6 to 17, and Valkey's 80 and 81.
///
/// Values are measured and skipped, not decoded. So damage inside a value shows only in the checksum.
///
///     var reader = try RDBReader(source: RDBReader.source(bytes))
///     while let record = try reader.next() { … reader.name … }
///
/// Source: `rdbLoadRioWithLoadingCtx` in `rdb.c`, and files written by Redis 6.2 to 8.12 and Valkey 9.1 and 9.2.
package struct RDBReader: ~Copyable {
    /// Fills the start of a buffer with the next bytes and returns how many; 0 at the end.
    package typealias Source = (UnsafeMutableRawBufferPointer) -> Int

    private static let maxName = 16 << 20

    package let header: RDBHeader
    /// The name of the key that `next` returned last.
    package private(set) var name: [UInt8] = []
    /// The code of the function libraries that were read so far; empty unless the reader is for a restore.
    package private(set) var libraries: [[UInt8]] = []
    /// The module types that have data outside of keys, such as the definition of an index.
    package private(set) var moduleData: [String] = []
    /// Whether the file has a checksum and it matched; valid after the last key.
    package private(set) var isVerified = false
    private let isForRestore: Bool
    private var input: RDBInput
    private var values: RDBValueReader
    private var database = 0
    /// The field names of each hash template, as they are stored.
    private var templates: [UInt64: [UInt8]] = [:]

    /// Reads the header.
    ///
    /// - Parameter isForRestore: whether to keep the libraries and the hash templates, whose memory is not limited.
    package init(bufferSize: Int = 256 << 10, isForRestore: Bool = false, source: @escaping Source) throws(RDBError) {
        var input = RDBInput(bufferSize: bufferSize, source: source)
        var header = try RDBHeader(magic: &input)
        try header.readFields(&input)
        self.header = header
        self.input = input
        self.isForRestore = isForRestore
        values = RDBValueReader(header)
        values.blob.findsBoundaries = isForRestore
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
        var attributes = Attributes()
        do {
            guard let type = try readUpToValue(record: &record, attributes: &attributes) else { return nil }
            try values.read(type, from: &input, nameLength: name.count, into: &record)
            return record
        } catch {
            throw classified(error)
        }
    }

    /// Like `next`, but with the value as a payload for RESTORE; the reader must be for a restore.
    package mutating func nextWithValue() throws(RDBError) -> DumpedKey? {
        var record = KeyRecord(database: database)
        var attributes = Attributes()
        do {
            guard var type = try readUpToValue(record: &record, attributes: &attributes) else { return nil }
            values.blob.boundary = []
            input.startRecording(after: attributes.metadata + [type])
            try values.read(type, from: &input, nameLength: name.count, into: &record)
            var payload = input.stopRecording()
            if DumpPayload.refersToTemplate(type) {
                let start = attributes.metadata.count
                let value = try DumpPayload.addingFields(to: Array(payload[start...]), from: templates)
                payload.replaceSubrange(start..., with: value)
                type = value[0]
            }
            DumpPayload.addFooter(to: &payload, version: header.version)
            var format = ValueFormat(type, of: record, version: header.version, boundary: values.blob.boundary)
            format.hasMetadata = !attributes.metadata.isEmpty
            format.isProtectedFromEviction = attributes.isProtectedFromEviction
            return DumpedKey(
                name,
                record: record,
                idleSeconds: attributes.idleSeconds,
                payload: payload,
                format: format
            )
        } catch {
            throw classified(error)
        }
    }

    /// What precedes a key, and matters only to a restore.
    private struct Attributes {
        var idleSeconds: Int?
        var isProtectedFromEviction = false
        /// The metadata of modules, with its opcode.
        var metadata: [UInt8] = []
    }

    /// Decides whether an error means damage, for which the rest of the file is read.
    private mutating func classified(_ error: RDBError) -> RDBError {
        var error = error
        error.isUnknownFormat =
            switch error.reason {
            case .commands, .opaqueModule, .nameTooLong: true
            case .earlyFunction, .notRDB: false
            case .truncated, .malformed, .unknownType, .checksum: header.isNewer || input.endsWithChecksum()
            }
        return error
    }

    /// Reads the attributes and the name of the next key, and returns the type of its value; nil after the last key.
    private mutating func readUpToValue(record: inout KeyRecord, attributes: inout Attributes) throws(RDBError)
        -> UInt8?
    {
        while true {
            let code = try input.byte()
            switch code {
            case 241 where !header.isValkeyFormat && header.version >= 16: attributes.isProtectedFromEviction = true
            case 242 where values.hasTemplates:
                let id = try input.number()
                if isForRestore { input.startRecording(after: []) }
                try values.readTemplate(id, from: &input)
                if isForRestore { templates[id] = input.stopRecording() }
            case 242 where header.version >= 81: throw RDBError(reason: .commands, offset: input.offset - 1)
            case 0..<243:
                try readName(ofType: code)
                return code
            case 243 where header.isValkeyFormat:
                // A slot import: its name and ranges of slots.
                try input.skipString()
                try input.skipNumbers(2 * (try input.count()))
            case DumpPayload.metadataOpcode:
                if isForRestore { input.startRecording(after: [code]) }
                try RDBValueReader.skipKeyMetadata(&input)
                attributes.metadata = input.stopRecording()
            case 244: try input.skipNumbers(3)  // A slot and its sizes.
            case 245 where isForRestore:
                var library: [UInt8] = []
                try input.read(try input.stringForm(), into: &library)
                libraries.append(library)
            case 245: try input.skipString()  // A library of functions.
            case 246 where header.version == 10: throw RDBError(reason: .earlyFunction, offset: input.offset - 1)
            case 247:
                let module = RDBValueReader.moduleName(try input.number())
                _ = try RDBValueReader.skipModuleData(&input)
                if isForRestore, !moduleData.contains(module) { moduleData.append(module) }
            case 248: attributes.idleSeconds = Int(clamping: try input.number())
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

    private mutating func readName(ofType code: UInt8) throws(RDBError) {
        guard values.knows(code) else { throw RDBError(reason: .unknownType(Int(code)), offset: input.offset - 1) }
        let form = try input.stringForm()
        guard form.length <= Self.maxName else { throw input.error(.nameTooLong) }
        try input.read(form, into: &name)
    }

    /// Whether an AOF's commands follow the RDB; valid after the last key.
    package mutating func isFollowedByCommands() -> Bool {
        guard let first = try? input.peek(1)[0] else { return false }
        return first == UInt8(ascii: "*") || first == UInt8(ascii: "#")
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
