/// The reply to DUMP: a type, a value as in an RDB file, two bytes of RDB version and eight of checksum.
///
/// Source: `createDumpPayload` in `cluster.c`; `listpack.c` and `intset.c`.
package enum DumpPayload {
    /// The payload for a value from an RDB file of this version.
    ///
    /// It gets the oldest version that has its type, so that older servers and the other flavour accept it.
    package static func make(type: UInt8, value: some Sequence<UInt8>, version fileVersion: Int) -> [UInt8] {
        let version = min(fileVersion, firstVersions.first { type <= $0.lastType }?.version ?? .max)
        var payload = [type]
        payload += value
        payload += withUnsafeBytes(of: UInt16(truncatingIfNeeded: version).littleEndian, Array.init)
        let checksum = payload.withUnsafeBytes { CRC64.update(0, with: $0) }
        payload += withUnsafeBytes(of: checksum.littleEndian, Array.init)
        return payload
    }

    /// The RDB version of a payload.
    package static func version(of payload: [UInt8]) -> Int {
        payload.suffix(10).prefix(2).reversed().reduce(0) { $0 << 8 | Int($1) }
    }

    /// An estimate of the memory that the value takes once it is restored, which compression may hide.
    package static func memory(of payload: [UInt8]) -> Int {
        // A file with this value, under an empty name.
        let magic = (isValkey(payload) ? "VALKEY" : "REDIS0") + String(String(1000 + version(of: payload)).suffix(3))
        let file = Array(magic.utf8) + payload.prefix(1) + [0] + payload.dropFirst()
        do {
            var reader = try RDBReader(bufferSize: 1024, source: RDBReader.source(file))
            return max(payload.count, try reader.next()?.bytes ?? 0)
        } catch {
            return 2 * payload.count
        }
    }

    /// The types that Redis and Valkey share, by the RDB version from which all supported servers know them.
    private static let firstVersions: [(lastType: UInt8, version: Int)] = [(15, 9), (19, 10), (21, 11)]

    /// Whether two payloads hold the same value.
    ///
    /// The order of a set or hash depends on the process and on the history of the key, and so does its encoding.
    /// Each server has its own times for the consumers of a stream.
    /// Other types, such as those of modules, are equal only if their bytes are.
    package static func areEqual(_ one: [UInt8], _ other: [UInt8]) -> Bool {
        if one.dropLast(10) == other.dropLast(10) { return true }
        guard let contents = try? contents(of: one) else { return false }
        return contents == (try? self.contents(of: other))
    }

    /// A hash that is the same for equal values; it is valid only within this process.
    package static func hash(of payload: [UInt8]) -> Int {
        var hasher = Hasher()
        switch try? contents(of: payload) {
        case .string(let bytes): bytes.withUnsafeBytes { hasher.combine(bytes: $0) }
        case let contents?: hasher.combine(contents)
        case nil: payload.dropLast(10).withUnsafeBytes { hasher.combine(bytes: $0) }
        }
        return hasher.finalize()
    }

    private enum Contents: Hashable {
        case string([UInt8])
        case list([[UInt8]])
        case set(Set<[UInt8]>)
        case hash([[UInt8]: [UInt8]])
        case sortedSet([[UInt8]: Double])
        case stream([UInt8])
    }

    /// The longest string that a server accepts by default.
    private static let maxLength = 512 << 20

    private static func contents(of payload: [UInt8]) throws(RDBError) -> Contents? {
        var input = RDBInput(bufferSize: 4096, source: RDBReader.source(payload))
        switch try input.byte() {
        case 0: return .string(try string(&input))
        case 2: return .set(Set(try strings(&input, each: 1)))
        case 4: return hash(try strings(&input, each: 2))
        case 5:
            var scores: [[UInt8]: Double] = [:]
            for _ in 0..<(try input.count()) {
                let member = try string(&input)
                scores[member] = Double(bitPattern: try input.fixed(UInt64.self))
            }
            return .sortedSet(scores)
        case 11: return intset(try string(&input)).map { .set(Set($0)) }
        case 12: return ziplist(try string(&input)).flatMap(sortedSet)
        case 13: return ziplist(try string(&input)).map(hash)
        case 14:
            let nodes = try strings(&input, each: 1).map(ziplist)
            return nodes.contains(nil) ? nil : .list(nodes.flatMap { $0 ?? [] })
        case 16: return listpack(try string(&input)).map(hash)
        case 17: return listpack(try string(&input)).flatMap(sortedSet)
        case 20: return listpack(try string(&input)).map { .set(Set($0)) }
        case 22, 24: return try hashWithTTLs(&input, hasEarliestTime: payload.first == 24, isValkey: isValkey(payload))
        case 25:
            try input.skip(8)
            guard let entries = listpack(try string(&input)) else { return nil }
            return hash(
                stride(from: 2, to: entries.count, by: 3).flatMap { index in
                    let expiry = Int(String(decoding: entries[index], as: UTF8.self)) ?? 0
                    return [entries[index - 2], fieldValue(entries[index - 1], expiry: expiry)]
                }
            )
        case 15: return try stream(payload, from: &input, version: 1)
        case 19: return try stream(payload, from: &input, version: 2)
        case 21: return try stream(payload, from: &input, version: 3)
        case 26: return try stream(payload, from: &input, version: 4)
        case 27: return try stream(payload, from: &input, version: 5)
        case 18:
            var elements: [[UInt8]] = []
            for _ in 0..<(try input.count()) {
                let isPlain = try input.number() == 1
                let node = try string(&input)
                guard let more = isPlain ? [node] : listpack(node) else { return nil }
                elements += more
            }
            return .list(elements)
        default: return nil
        }
    }

    /// The payload without what differs between a master and its replica: entries-read, seen-time and active-time.
    private static func stream(_ payload: [UInt8], from input: inout RDBInput, version: Int) throws(RDBError)
        -> Contents
    {
        var kept = [UInt8]()
        var start = 0
        for _ in 0..<(2 * (try input.count())) { _ = try input.skipString() }
        try input.skipNumbers(version >= 2 ? 8 : 3)
        for _ in 0..<(try input.count()) {
            _ = try input.skipString()
            try input.skipNumbers(2)
            kept += payload[start..<input.offset]
            try input.skipNumbers(version >= 2 ? 1 : 0)
            start = input.offset
            for _ in 0..<(try input.count()) {
                try input.skip(24)
                try input.skipNumbers(1)
            }
            for _ in 0..<(try input.count()) {
                _ = try input.skipString()
                kept += payload[start..<input.offset]
                try input.skip(version >= 3 ? 16 : 8)
                start = input.offset
                try input.skip(16 * (try input.count()))
            }
            if version >= 5 { try input.skip(16 * (try input.count())) }
        }
        return .stream(kept + payload[start...].dropLast(10))
    }

    private static func string(_ input: inout RDBInput) throws(RDBError) -> [UInt8] {
        let form = try input.stringForm()
        guard form.length <= maxLength else { throw input.error(.malformed) }
        var bytes: [UInt8] = []
        try input.read(form, into: &bytes)
        return bytes
    }

    private static func strings(_ input: inout RDBInput, each: Int) throws(RDBError) -> [[UInt8]] {
        var strings: [[UInt8]] = []
        for _ in 0..<(try input.count()) {
            for _ in 0..<each { strings.append(try string(&input)) }
        }
        return strings
    }

    private static func hash(_ strings: [[UInt8]]) -> Contents {
        .hash(Dictionary(stride(from: 1, to: strings.count, by: 2).map { (strings[$0 - 1], strings[$0]) }) { $1 })
    }

    private static func isValkey(_ payload: [UInt8]) -> Bool {
        let firstValkeyVersion = 80
        return version(of: payload) >= firstValkeyVersion
    }

    private static func hashWithTTLs(_ input: inout RDBInput, hasEarliestTime: Bool, isValkey: Bool) throws(RDBError)
        -> Contents
    {
        // The times are relative to the earliest one, plus 1, because 0 stands for none.
        let base = hasEarliestTime ? try input.int64() &- 1 : 0
        var strings: [[UInt8]] = []
        for _ in 0..<(try input.count()) {
            let time = isValkey ? 0 : Int(truncatingIfNeeded: try input.number())
            let (field, value) = (try string(&input), try string(&input))
            let expiry = isValkey ? max(0, try input.int64()) : time == 0 ? 0 : base &+ time
            strings += [field, fieldValue(value, expiry: expiry)]
        }
        return hash(strings)
    }

    /// The value of a hash field together with its expiration time, which is 0 for none.
    private static func fieldValue(_ value: [UInt8], expiry: Int) -> [UInt8] {
        expiry == 0 ? value : value + Array("\0expires \(expiry)".utf8)
    }

    private static func sortedSet(_ strings: [[UInt8]]) -> Contents? {
        var scores: [[UInt8]: Double] = [:]
        for index in stride(from: 1, to: strings.count, by: 2) {
            guard let score = Double(String(decoding: strings[index], as: UTF8.self)) else { return nil }
            scores[strings[index - 1]] = score
        }
        return .sortedSet(scores)
    }

    private static func ziplist(_ bytes: [UInt8]) -> [[UInt8]]? {
        var rest = bytes.dropFirst(10)
        var entries: [[UInt8]] = []
        while let previous = rest.first, previous != 0xFF {
            rest = rest.dropFirst(previous == 0xFE ? 5 : 1)
            guard let first = rest.popFirst() else { return nil }
            if (0xF1...0xFD).contains(first) {
                entries.append(decimal([first - 0xF1], bits: 8))
            } else if let width = [0xFE: 1, 0xC0: 2, 0xF0: 3, 0xD0: 4, 0xE0: 8][first] {
                entries.append(decimal(rest.prefix(width), bits: 8 * width))
                rest = rest.dropFirst(width)
            } else {
                let lengthBytes = first < 0x40 ? 0 : first < 0x80 ? 1 : 4
                let length = rest.prefix(lengthBytes).reduce(Int(first & 0x3F)) { $0 << 8 | Int($1) }
                entries.append(Array(rest.dropFirst(lengthBytes).prefix(length)))
                rest = rest.dropFirst(lengthBytes + length)
            }
        }
        return rest.count == 1 ? entries : nil
    }

    private static func intset(_ bytes: [UInt8]) -> [[UInt8]]? {
        guard let width = bytes.first.map(Int.init), [2, 4, 8].contains(width) else { return nil }
        return stride(from: 8, to: bytes.count, by: width).map { decimal(bytes[$0...].prefix(width), bits: 8 * width) }
    }

    private static func listpack(_ bytes: [UInt8]) -> [[UInt8]]? {
        var rest = bytes.dropFirst(6)
        var entries: [[UInt8]] = []
        while let first = rest.first, first != 0xFF {
            let after = rest.dropFirst()
            let header: Int
            var length = 0
            switch first {
            case 0..<0x80: header = 1
            case 0x80..<0xC0:
                header = 1
                length = Int(first & 0x3F)
            case 0xC0..<0xE0: header = 2
            case 0xE0..<0xF0:
                header = 2
                length = Int(first & 0x0F) << 8 | Int(after.first ?? 0)
            case 0xF0:
                header = 5
                length = after.prefix(4).reversed().reduce(0) { $0 << 8 | Int($1) }
            case 0xF1...0xF4: header = first == 0xF4 ? 9 : Int(first - 0xF1) + 3
            default: return nil
            }
            switch first {
            case 0..<0x80: entries.append(decimal([first], bits: 8))
            case 0xC0..<0xE0: entries.append(decimal([after.first ?? 0, first & 0x1F], bits: 13))
            case 0xF1...0xF4: entries.append(decimal(after.prefix(header - 1), bits: 8 * (header - 1)))
            default: entries.append(Array(rest.dropFirst(header).prefix(length)))
            }
            rest = rest.dropFirst(BlobReader.listpackLength(ofEntry: header + length))
        }
        return rest.count == 1 ? entries : nil
    }

    /// A signed little-endian number, as the text that a client would get.
    private static func decimal(_ bytes: ArraySlice<UInt8>, bits: Int) -> [UInt8] {
        let value = bytes.reversed().reduce(0) { $0 &<< 8 | Int($1) }
        return Array(String((value &<< (64 - bits)) >> (64 - bits)).utf8)
    }
}
