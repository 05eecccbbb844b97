/// Counts the entries of a value that is saved as one string, usually from its header alone.
///
/// Source: `listpack.c`, `ziplist.c`, `intset.c` and `zipmap.c`.
struct BlobReader {
    enum Format {
        case listpack, ziplist, intset, zipmap
    }

    /// The longest value, in bytes, that is traversed to count its entries when the header has no count.
    private static let maxWalked = 16 << 20
    /// The header has 16 bits for the count; this value means that there are more.
    private static let unknownCount = 0xFFFF

    /// Whether each listpack is searched for `boundary`.
    var findsBoundaries = false
    /// The forms in the listpacks that were read since this was last reset.
    var boundary: Listpack.BoundaryForms = []
    private var bytes: [UInt8] = []

    /// Consumes the string, and returns its length and the number of its entries.
    mutating func read(_ format: Format, from input: inout RDBInput) throws(RDBError) -> (length: Int, entries: Int?) {
        let form = try input.stringForm()
        let length = form.length
        var entries: Int?
        switch format {
        case .zipmap:
            try input.peek(1, of: form, into: &bytes)
            entries = bytes[0] < 254 ? Int(bytes[0]) : nil
        case .intset:
            try input.peek(8, of: form, into: &bytes)
            let width = number(at: 0, width: 4)
            let count = number(at: 4, width: 4)
            guard width <= 8, length == 8 + width * count else { throw input.error(.malformed) }
            entries = count
        case .listpack, .ziplist:
            let headerLength = format == .listpack ? 6 : 10
            try input.peek(headerLength, of: form, into: &bytes)
            guard number(at: 0, width: 4) == length else { throw input.error(.malformed) }
            let count = number(at: headerLength - 2, width: 2)
            if count < Self.unknownCount { entries = count }
            let mayHaveBoundary = findsBoundaries && format == .listpack && length >= Listpack.minLengthWithBoundary
            if mayHaveBoundary || entries == nil && length <= Self.maxWalked {
                try input.read(form, into: &bytes)
                guard let count = format == .listpack ? walkListpack() : walkZiplist(from: headerLength) else {
                    throw input.error(.malformed)
                }
                return (length, count)
            }
        }
        try input.skip(form)
        return (length, entries)
    }

    /// Little-endian; bytes past the end count as 0.
    private func number(at start: Int, width: Int) -> Int {
        var value = 0
        for index in 0..<width where start + index < bytes.count { value |= Int(bytes[start + index]) << (8 * index) }
        return value
    }

    private mutating func walkListpack() -> Int? {
        guard let result = Listpack.walk(bytes) else { return nil }
        boundary.formUnion(result.boundary)
        return result.count
    }

    private func walkZiplist(from start: Int) -> Int? {
        var position = start
        var count = 0
        while position < bytes.count, bytes[position] != 0xFF {
            guard let length = ziplistEntry(at: position) else { return nil }
            position += length
            count += 1
        }
        return position == bytes.count - 1 ? count : nil
    }

    /// The length of an entry: the length of the previous one, encoding, data.
    private func ziplistEntry(at start: Int) -> Int? {
        let previous = bytes[start] == 0xFE ? 5 : 1
        let position = start + previous
        let first = number(at: position, width: 1)
        let length: Int
        switch first {
        case 0..<0x40: length = 1 + first
        case 0x40..<0x80: length = 2 + (first & 0x3F) << 8 + number(at: position + 1, width: 1)
        case 0x80: length = 5 + Int(UInt32(number(at: position + 1, width: 4)).byteSwapped)
        case 0xC0: length = 3
        case 0xD0: length = 5
        case 0xE0: length = 9
        case 0xF0: length = 4
        case 0xF1...0xFD: length = 1
        case 0xFE: length = 2
        default: return nil
        }
        return previous + length
    }
}
