/// A value without its encoding, so that the values of different servers can be compared.
///
/// Source: `rdbLoadObject` in `rdb.c`; `ziplist.c` and `intset.c`.
enum ValueContents: Hashable {
    case string([UInt8])
    case list([[UInt8]])
    /// Each member with its expiration time, which is 0 for none.
    case set([[UInt8]: Int])
    case hash([[UInt8]: Field])
    case sortedSet([[UInt8]: Double])
    case stream(nodes: [[[UInt8]]], state: [UInt8])
    case pathHash([[UInt8]: ValueContents])

    struct Field: Hashable {
        let value: [UInt8]
        var expiry = 0
    }

    /// Nil for a type that only its bytes identify.
    init?(payload: [UInt8]) throws(RDBError) {
        var input = RDBInput(bufferSize: 4096, source: RDBReader.source(payload))
        let isValkey = RDBHeader(version: DumpPayload.version(of: payload)).isValkeyFormat
        let type = try input.byte()
        switch type {
        case 0: self = .string(try input.string())
        case 1: self = .list(try input.strings())
        case 2: self.init(set: try input.strings())
        case 3, 5: self = try Self.sortedSet(&input, hasTextScores: type == 3)
        case 4: self.init(hash: try input.strings(each: 2))
        case 10: self = .list(try input.ziplist())
        case 11: self.init(set: try input.intset())
        case 12: try self.init(sortedSet: try input.ziplist())
        case 13: self.init(hash: try input.ziplist())
        case 14, 18: self = try Self.quicklist(&input, hasListpacks: type == 18)
        case 15: self = try Self.stream(&input, version: 1)
        case 16: self.init(hash: try input.listpack())
        case 17: try self.init(sortedSet: try input.listpack())
        case 19: self = try Self.stream(&input, version: 2)
        case 20: self.init(set: try input.listpack())
        case 21: self = try Self.stream(&input, version: 3)
        case 22, 24: self = try Self.hashWithTTLs(&input, hasEarliestTime: type == 24, isValkey: isValkey)
        case 23 where isValkey:
            var paths: [[UInt8]: ValueContents] = [:]
            for _ in 0..<(try input.count()) {
                let path = try input.string()
                paths[path] = ValueContents(hash: try input.strings(each: 2))
            }
            self = .pathHash(paths)
        case 25:
            try input.skip(8)
            let entries = try input.listpack()
            let fields = stride(from: 2, to: entries.count, by: 3).map {
                (entries[$0 - 2], Field(value: entries[$0 - 1], expiry: Self.time(entries[$0])))
            }
            self = .hash(Dictionary(fields) { $1 })
        case 26: self = try Self.stream(&input, version: 4)
        case 27: self = try Self.stream(&input, version: 5)
        case 29, 31: self = try Self.hashWithTemplate(&input, hasListpack: type == 29)
        case 34:
            try input.skip(8)
            self = .set(Self.pairs(try input.listpack()).mapValues(Self.time))
        case 35:
            let earliest = try input.int64()
            var members: [[UInt8]: Int] = [:]
            for _ in 0..<(try input.count()) {
                let expiry = try input.time(after: earliest)
                members[try input.string()] = expiry
            }
            self = .set(members)
        default: return nil
        }
    }

    func withoutExpired(at now: Int) -> ValueContents {
        switch self {
        case .set(let members): .set(members.filter { $0.value == 0 || $0.value > now })
        case .hash(let fields): .hash(fields.filter { $0.value.expiry == 0 || $0.value.expiry > now })
        default: self
        }
    }

    private init(set members: [[UInt8]]) { self = .set(Dictionary(members.map { ($0, 0) }) { $1 }) }

    private init(hash strings: [[UInt8]]) { self = .hash(Self.pairs(strings).mapValues { Field(value: $0) }) }

    private init(sortedSet strings: [[UInt8]]) throws(RDBError) {
        let scores = Self.pairs(strings).compactMapValues { Double(String(decoding: $0, as: UTF8.self)) }
        guard 2 * scores.count == strings.count else { throw RDBError(reason: .malformed, offset: 0) }
        self = .sortedSet(scores)
    }

    private static func pairs(_ strings: [[UInt8]]) -> [[UInt8]: [UInt8]] {
        Dictionary(stride(from: 1, to: strings.count, by: 2).map { (strings[$0 - 1], strings[$0]) }) { $1 }
    }

    private static func time(_ text: [UInt8]) -> Int { Int(String(decoding: text, as: UTF8.self)) ?? 0 }

    private static func sortedSet(_ input: inout RDBInput, hasTextScores: Bool) throws(RDBError) -> ValueContents {
        var scores: [[UInt8]: Double] = [:]
        for _ in 0..<(try input.count()) {
            let member = try input.string()
            scores[member] = hasTextScores ? try input.textScore() : Double(bitPattern: try input.fixed(UInt64.self))
        }
        return .sortedSet(scores)
    }

    private static func quicklist(_ input: inout RDBInput, hasListpacks: Bool) throws(RDBError) -> ValueContents {
        var elements: [[UInt8]] = []
        for _ in 0..<(try input.count()) {
            if hasListpacks {
                let isPlain = try input.number() == 1
                elements += isPlain ? [try input.string()] : try input.listpack()
            } else {
                elements += try input.ziplist()
            }
        }
        return .list(elements)
    }

    private static func hashWithTTLs(_ input: inout RDBInput, hasEarliestTime: Bool, isValkey: Bool) throws(RDBError)
        -> ValueContents
    {
        let earliest = hasEarliestTime ? try input.int64() : 1
        var fields: [[UInt8]: Field] = [:]
        for _ in 0..<(try input.count()) {
            let time = isValkey ? 0 : try input.time(after: earliest)
            let (name, value) = (try input.string(), try input.string())
            fields[name] = Field(value: value, expiry: isValkey ? max(0, try input.int64()) : time)
        }
        return .hash(fields)
    }

    private static func hashWithTemplate(_ input: inout RDBInput, hasListpack: Bool) throws(RDBError) -> ValueContents {
        let names = try input.number() == 0 ? try input.listpack() : try input.strings()
        // A listpack begins with the ID of the template.
        var values = hasListpack ? Array(try input.listpack().dropFirst()) : []
        for _ in names where !hasListpack { values.append(try input.string()) }
        guard values.count == names.count else { throw input.error(.malformed) }
        return .hash(Dictionary(zip(names, values.map { Field(value: $0) })) { $1 })
    }

    /// The entries, the last ID, and the groups with their pending entries.
    ///
    /// The counters and times that later versions have added differ between a master and its replica, or get a default
    /// when an older stream is loaded.
    private static func stream(_ input: inout RDBInput, version: Int) throws(RDBError) -> ValueContents {
        var nodes: [[[UInt8]]] = []
        for _ in 0..<(try input.count()) { nodes.append([try input.string()] + (try input.listpack())) }
        var state: [UInt8] = []
        func keep<Value>(_ read: (inout RDBInput) throws(RDBError) -> Value) throws(RDBError) -> Value {
            input.startRecording(after: [])
            defer { state += input.stopRecording() }
            return try read(&input)
        }
        func keepCount() throws(RDBError) -> Int { try keep { input throws(RDBError) in try input.count() } }
        func keepNumbers(_ count: Int) throws(RDBError) {
            try keep { input throws(RDBError) in try input.skipNumbers(count) }
        }
        func keepBytes(_ count: Int) throws(RDBError) { try keep { input throws(RDBError) in try input.skip(count) } }
        func keepName() throws(RDBError) {
            let name = try input.string()
            state += Array("\(name.count) ".utf8) + name
        }
        try keepNumbers(3)
        try input.skipNumbers(version >= 2 ? 5 : 0)
        for _ in 0..<(try keepCount()) {
            try keepName()
            try keepNumbers(2)
            try input.skipNumbers(version >= 2 ? 1 : 0)
            for _ in 0..<(try keepCount()) {
                try keepBytes(24)
                try keepNumbers(1)
            }
            for _ in 0..<(try keepCount()) {
                try keepName()
                try input.skip(version >= 3 ? 16 : 8)
                try keepBytes(16 * (try keepCount()))
            }
            // The released IDs are the pending entries that no consumer has.
            if version >= 5 { try input.skip(16 * (try input.count())) }
        }
        return .stream(nodes: nodes, state: state)
    }
}

extension RDBInput {
    /// The longest string that a server accepts by default.
    private static let maxStringLength = 512 << 20

    mutating func string() throws(RDBError) -> [UInt8] {
        let form = try stringForm()
        guard form.length <= Self.maxStringLength else { throw error(.malformed) }
        var bytes: [UInt8] = []
        try read(form, into: &bytes)
        return bytes
    }

    /// A count, and that many times `each` strings.
    fileprivate mutating func strings(each: Int = 1) throws(RDBError) -> [[UInt8]] {
        var strings: [[UInt8]] = []
        for _ in 0..<(try count() * each) { strings.append(try string()) }
        return strings
    }

    /// An expiration time that is stored relative to the earliest one, plus 1, because 0 stands for none.
    fileprivate mutating func time(after earliest: Int) throws(RDBError) -> Int {
        let distance = Int(truncatingIfNeeded: try number())
        return distance == 0 ? 0 : earliest &+ distance &- 1
    }

    fileprivate mutating func textScore() throws(RDBError) -> Double {
        let length = Int(try byte())
        if let special = [253: Double.nan, 254: .infinity, 255: -.infinity][length] { return special }
        var text: [UInt8] = []
        try read(length, into: &text)
        guard let score = Double(String(decoding: text, as: UTF8.self)) else { throw error(.malformed) }
        return score
    }

    fileprivate mutating func listpack() throws(RDBError) -> [[UInt8]] {
        guard let entries = Listpack.entries(of: try string()) else { throw error(.malformed) }
        return entries
    }

    fileprivate mutating func intset() throws(RDBError) -> [[UInt8]] {
        let bytes = try string()
        guard let width = bytes.first.map(Int.init), [2, 4, 8].contains(width) else { throw error(.malformed) }
        return stride(from: 8, to: bytes.count, by: width).map {
            Listpack.decimal(bytes[$0...].prefix(width), bits: 8 * width)
        }
    }

    fileprivate mutating func ziplist() throws(RDBError) -> [[UInt8]] {
        var rest = try string().dropFirst(10)
        var entries: [[UInt8]] = []
        while let previous = rest.first, previous != 0xFF {
            rest = rest.dropFirst(previous == 0xFE ? 5 : 1)
            guard let first = rest.popFirst() else { throw error(.malformed) }
            if (0xF1...0xFD).contains(first) {
                entries.append(Listpack.decimal([first - 0xF1], bits: 8))
            } else if let width = [0xFE: 1, 0xC0: 2, 0xF0: 3, 0xD0: 4, 0xE0: 8][first] {
                entries.append(Listpack.decimal(rest.prefix(width), bits: 8 * width))
                rest = rest.dropFirst(width)
            } else {
                let lengthBytes = first < 0x40 ? 0 : first < 0x80 ? 1 : 4
                let length = rest.prefix(lengthBytes).reduce(Int(first & 0x3F)) { $0 << 8 | Int($1) }
                entries.append(Array(rest.dropFirst(lengthBytes).prefix(length)))
                rest = rest.dropFirst(lengthBytes + length)
            }
        }
        guard rest.count == 1 else { throw error(.malformed) }
        return entries
    }
}
