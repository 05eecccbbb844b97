import ClusterModel

/// Measures one value of an RDB file: its type, its elements, and the memory that it would take.
///
/// Source: `rdbLoadObject` in `rdb.c`; the numbers are those of `RDB_TYPE_…` in `rdb.h`.
struct RDBValueReader {
    private let model: MemoryModel
    private let isValkeyFormat: Bool
    private let version: Int
    var blob = BlobReader()
    /// The number of fields of each hash template, by its ID.
    private var templates: [UInt64: Int] = [:]

    init(_ header: RDBHeader) {
        model = MemoryModel(header)
        isValkeyFormat = header.isValkeyFormat
        version = header.version
    }

    /// Whether hashes may share their field names (Redis 8.10).
    var hasTemplates: Bool { !isValkeyFormat && version >= 15 }

    func knows(_ code: UInt8) -> Bool {
        if isValkeyFormat { return code != 8 && code <= (version > 80 ? 23 : 22) }
        let lastType = version >= 16 ? 35 : hasTemplates ? 32 : 28
        return code != 8 && code <= lastType
    }

    /// Reads the field names of a hash template, which follow its ID.
    mutating func readTemplate(_ id: UInt64, from input: inout RDBInput) throws(RDBError) {
        let count = try input.count()
        for _ in 0..<count { try input.skipString() }
        templates[id] = count
    }

    mutating func read(
        _ code: UInt8,
        from input: inout RDBInput,
        nameLength: Int,
        into record: inout KeyRecord
    ) throws(RDBError) {
        if code == 0 {
            let length = try Self.stringLength(&input)
            record.bytes = model.stringKey(nameLength: nameLength, valueLength: length, expires: record.expiry != nil)
            return
        }
        let size: Size
        switch code {
        case 1:
            record.type = .list
            size = try linkedList(&input)
        case 2, 35:
            record.type = .set
            size = try set(&input, hasTTLs: code == 35)
        case 3, 5:
            record.type = .zset
            size = try sortedSet(&input, hasTextScores: code == 3)
        case 4, 22, 24:
            record.type = .hash
            size = try hash(&input, code: code)
        case 6, 7:
            let name = Self.moduleName(try input.number())
            guard code == 7 else { throw input.error(.opaqueModule(name)) }
            record.type = .other(KeyType.Name(name))
            size = (try Self.skipModuleData(&input), nil)
        case 9:
            record.type = .hash
            size = try packed(.zipmap, input: &input)
        case 10:
            record.type = .list
            size = try packed(.ziplist, input: &input)
        case 11:
            record.type = .set
            size = try packed(.intset, input: &input)
        case 12:
            record.type = .zset
            size = try packed(.ziplist, input: &input, entriesPerElement: 2)
        case 13:
            record.type = .hash
            size = try packed(.ziplist, input: &input, entriesPerElement: 2)
        case 14, 18:
            record.type = .list
            size = try quicklist(&input, hasListpacks: code == 18)
        case 15:
            record.type = .stream
            size = try stream(&input, version: 1)
        case 16:
            record.type = .hash
            size = try packed(.listpack, input: &input, entriesPerElement: 2)
        case 17:
            record.type = .zset
            size = try packed(.listpack, input: &input, entriesPerElement: 2)
        case 19:
            record.type = .stream
            size = try stream(&input, version: 2)
        case 20:
            record.type = .set
            size = try packed(.listpack, input: &input)
        case 21:
            record.type = .stream
            size = try stream(&input, version: 3)
        case 23 where isValkeyFormat:
            record.type = .other("pathhash")
            size = try pathHash(&input)
        case 23, 25:
            // The earliest expiration time, then fields, values and their TTLs.
            if code == 25 { try input.skip(8) }
            record.type = .hash
            size = try packed(.listpack, input: &input, entriesPerElement: 3)
        case 26:
            record.type = .stream
            size = try stream(&input, version: 4)
        case 27:
            record.type = .stream
            size = try stream(&input, version: 5)
        case 29, 30:
            // The ID of the template precedes the values.
            if code == 29 { _ = try templateFields(&input) }
            record.type = .hash
            let packed = try packed(.listpack, input: &input)
            size = (packed.bytes, packed.elements.map { max(0, $0 - 1) })
        case 31, 32:
            record.type = .hash
            let count = code == 31 ? try templateFields(&input) : templates[try input.number()]
            guard let count else { throw input.error(.malformed) }
            size = try templateValues(count, from: &input)
        case 33:
            // The length of the equivalent string precedes a Roaring bitmap.
            record.type = .other("bitmap")
            _ = try input.number()
            size = (model.blob(try input.skipString()), nil)
        case 34:
            // The earliest expiration time, then members and their TTLs.
            try input.skip(8)
            record.type = .set
            size = try packed(.listpack, input: &input, entriesPerElement: 2)
        default:
            record.type = .array
            size = try array(&input)
        }
        record.elements = size.elements
        record.bytes = size.bytes + model.key(nameLength: nameLength, expires: record.expiry != nil)
    }

    private typealias Size = (bytes: Int, elements: Int?)

    /// Nil for an integer, which takes no memory of its own; those of more than 32 bits are saved as text.
    private static func stringLength(_ input: inout RDBInput) throws(RDBError) -> Int? {
        let form = try input.stringForm()
        var isInteger = false
        switch form {
        case .integer: isInteger = true
        case .plain(let length) where (10...19).contains(length):
            let text = try input.peek(length)
            isInteger = text[0] != UInt8(ascii: "0") && text.allSatisfy { $0 &- UInt8(ascii: "0") < 10 }
        default: break
        }
        try input.skip(form)
        return isInteger ? nil : form.length
    }

    private mutating func packed(
        _ format: BlobReader.Format,
        input: inout RDBInput,
        entriesPerElement: Int = 1
    ) throws(RDBError) -> Size {
        let (length, entries) = try blob.read(format, from: &input)
        return (model.blob(length), entries.map { $0 / entriesPerElement })
    }

    private func linkedList(_ input: inout RDBInput) throws(RDBError) -> Size {
        let count = try input.count()
        var bytes = 0
        for _ in 0..<count { bytes += model.linkedListElement(try input.skipString()) }
        return (bytes, count)
    }

    private mutating func quicklist(_ input: inout RDBInput, hasListpacks: Bool) throws(RDBError) -> Size {
        let nodes = try input.count()
        var size: Size = (0, 0)
        for _ in 0..<nodes {
            let node: Size
            switch hasListpacks ? try input.number() : 2 {
            // A large element has a node of its own.
            case 1: node = (model.blob(try input.skipString()), 1)
            case 2: node = try packed(hasListpacks ? .listpack : .ziplist, input: &input)
            default: throw input.error(.malformed)
            }
            size = (size.bytes + node.bytes, node.elements.flatMap { count in size.elements.map { $0 + count } })
        }
        return (size.bytes + model.quicklist(nodes: nodes), size.elements)
    }

    private func set(_ input: inout RDBInput, hasTTLs: Bool) throws(RDBError) -> Size {
        if hasTTLs { try input.skip(8) }
        let count = try input.count()
        var bytes = model.hashTable(count)
        for _ in 0..<count {
            if hasTTLs { _ = try input.number() }
            bytes += model.setMember(try input.skipString())
        }
        return (bytes, count)
    }

    private func sortedSet(_ input: inout RDBInput, hasTextScores: Bool) throws(RDBError) -> Size {
        let count = try input.count()
        var bytes = model.hashTable(count) + MemoryModel.skipList
        for _ in 0..<count {
            bytes += model.sortedSetMember(try input.skipString())
            let length = hasTextScores ? Int(try input.byte()) : 8
            // The lengths from 253 on stand for NaN and the infinities.
            if length < 253 { try input.skip(length) }
        }
        return (bytes, count)
    }

    /// With field TTLs, Redis writes a TTL before each field, and Valkey a time after each value.
    private func hash(_ input: inout RDBInput, code: UInt8) throws(RDBError) -> Size {
        if code == 24 { try input.skip(8) }
        let count = try input.count()
        var bytes = model.hashTable(count)
        for _ in 0..<count {
            var expires = false
            if code != 4, !isValkeyFormat { expires = try input.number() != 0 }
            let field = try input.skipString()
            let value = try input.skipString()
            if code != 4, isValkeyFormat { expires = try input.int64() != -1 }
            bytes += model.hashField(field, value: value, expires: expires)
        }
        return (bytes, count)
    }

    /// Skips the field names in the payload of a hash with a template, and returns their number.
    private mutating func templateFields(_ input: inout RDBInput) throws(RDBError) -> Int? {
        let isListpack = try input.number() == 0
        if isListpack { return try blob.read(.listpack, from: &input).entries }
        let count = try input.count()
        for _ in 0..<count { try input.skipString() }
        return count
    }

    private func templateValues(_ count: Int, from input: inout RDBInput) throws(RDBError) -> Size {
        var bytes = model.blob(count.times(8))
        for _ in 0..<count { bytes += model.blob(try input.skipString()) }
        return (bytes, count)
    }

    /// Each path has a hash, which is estimated as a listpack.
    private func pathHash(_ input: inout RDBInput) throws(RDBError) -> Size {
        let count = try input.count()
        var bytes = 0
        for _ in 0..<count {
            var length = try input.skipString()
            for _ in 0..<(try input.count()) { length += try input.skipString() + input.skipString() }
            bytes += model.linkedListElement(length)
        }
        return (bytes, count)
    }

    private func array(_ input: inout RDBInput) throws(RDBError) -> Size {
        let count = try input.count()
        // The position of the next insert, if there is one.
        if try input.number() != 0 { _ = try input.number() }
        var bytes = MemoryModel.array
        var lastSlice: UInt64?
        for _ in 0..<count {
            let slice = try input.number() / MemoryModel.arraySliceLength
            var length = 0
            switch try input.number() {
            case 0, 3: length = try input.skipString()
            case 1, 2: try input.skip(8)
            default: throw input.error(.malformed)
            }
            bytes += model.arrayElement(length, startsSlice: slice != lastSlice)
            lastSlice = slice
        }
        return (bytes, count)
    }

    // MARK: Streams

    private mutating func stream(_ input: inout RDBInput, version: Int) throws(RDBError) -> Size {
        var bytes = 0
        var last = 0
        for _ in 0..<(try input.count()) {
            guard try input.skipString() == 16 else { throw input.error(.malformed) }
            last = blob.findsBoundaries ? try blob.read(.listpack, from: &input).length : try input.skipString()
            bytes += model.streamNode(last)
        }
        bytes += model.stream(lastNode: last)
        let length = try input.count()
        // The last ID; since version 2 also the first ID, the largest deleted ID and the entries-added count.
        try input.skipNumbers(version >= 2 ? 7 : 2)
        for _ in 0..<(try input.count()) { bytes += try consumerGroup(&input, version: version) }
        if version >= 4 { bytes += try producers(&input) }
        return (bytes, length)
    }

    private func consumerGroup(_ input: inout RDBInput, version: Int) throws(RDBError) -> Int {
        var bytes = model.streamReader(nameLength: try input.skipString())
        try input.skipNumbers(version >= 2 ? 3 : 2)
        var lastTime: Int?
        for _ in 0..<(try input.count()) {
            // An ID of two numbers, the time of delivery, the number of deliveries.
            let time = try input.int64()
            try input.skip(16)
            _ = try input.number()
            bytes += model.pendingEntry(sharesMillisecond: time == lastTime)
            lastTime = time
        }
        for _ in 0..<(try input.count()) {
            bytes += model.streamReader(nameLength: try input.skipString())
            try input.skip(version >= 3 ? 16 : 8)
            try input.skip(16 * (try input.count()))
        }
        // The IDs that were released with XNACK.
        if version >= 5 { try input.skip(16 * (try input.count())) }
        return bytes
    }

    /// The state of idempotent XADD: two settings, the recent IDs of each producer, two counters.
    private func producers(_ input: inout RDBInput) throws(RDBError) -> Int {
        var bytes = 0
        try input.skipNumbers(2)
        for _ in 0..<(try input.count()) {
            bytes += model.streamReader(nameLength: try input.skipString())
            for _ in 0..<(try input.count()) {
                bytes += model.hashField(try input.skipString(), value: 16, expires: false)
                try input.skipNumbers(2)
            }
        }
        try input.skipNumbers(2)
        return bytes
    }

    // MARK: Modules

    /// Skips what a module wrote, by the opcode before each item, and returns the bytes of the items.
    static func skipModuleData(_ input: inout RDBInput) throws(RDBError) -> Int {
        var bytes = 0
        while true {
            switch try input.number() {
            case 0: return bytes
            case 1, 2: _ = try input.number()
            case 3: try input.skip(4)
            case 4: try input.skip(8)
            case 5: bytes += try input.skipString()
            default: throw input.error(.malformed)
            }
            bytes += 8
        }
    }

    /// Skips the metadata that modules have attached to a key.
    static func skipKeyMetadata(_ input: inout RDBInput) throws(RDBError) {
        for _ in 0..<(try input.count()) {
            try input.skip(4)
            _ = try skipModuleData(&input)
        }
    }

    /// Nine characters of six bits, before ten bits of version (`moduleTypeNameByID` in `module.c`).
    static func moduleName(_ id: UInt64) -> String {
        let alphabet = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)
        let shifts = stride(from: 58, through: 10, by: -6)
        let name: [UInt8] = shifts.map { alphabet[Int(id >> $0) & 63] }
        return String(decoding: name, as: UTF8.self)
    }
}
