/// Walks the entries of a listpack.
///
/// Source: `listpack.c`.
enum Listpack {
    /// How an entry repeats its length at its end, if that length is one of the three at which the field grows.
    ///
    /// See `ServerBug.shortensListpackEntries`.
    struct BoundaryForms: OptionSet, Hashable {
        static let usual = BoundaryForms(rawValue: 1)
        static let shortened = BoundaryForms(rawValue: 2)

        let rawValue: UInt8
    }

    /// No shorter listpack can have an entry of such a length.
    static let minLengthWithBoundary = 16_392
    private static let headerLength = 6
    private static let boundaries = [16_383, 2_097_151, 268_435_455]

    /// Passes on the offset and the length of each entry, which cover its encoding and its data.
    ///
    /// - Returns: nil if the listpack is malformed.
    @discardableResult
    static func walk(_ bytes: [UInt8], entry: (_ start: Int, _ length: Int) -> Void = { _, _ in })
        -> (count: Int, boundary: BoundaryForms)?
    {
        var position = headerLength
        var result: (count: Int, boundary: BoundaryForms) = (0, [])
        while position < bytes.count, bytes[position] != 0xFF {
            guard let length = entryLength(in: bytes, at: position), length < bytes.count - position else { return nil }
            entry(position, length)
            position += length
            var width = length <= 127 ? 1 : 2 + boundaries.count { length >= $0 }
            if length > 127, boundaries.contains(length) {
                let isShortened = bytes[position] != 0
                if isShortened { width -= 1 }
                result.boundary.insert(isShortened ? .shortened : .usual)
            }
            position += width
            result.count += 1
        }
        guard position == bytes.count - 1 else { return nil }
        // The largest count in the header means that there are more entries.
        return [result.count, 0xFFFF].contains(Int(bytes[5]) << 8 | Int(bytes[4])) ? result : nil
    }

    /// The entries as a client would get them; nil if the listpack is malformed.
    static func entries(of bytes: [UInt8]) -> [[UInt8]]? {
        var entries: [[UInt8]] = []
        let result = walk(bytes) { start, length in
            let first = bytes[start]
            let data = bytes[start + 1..<start + length]
            switch first {
            case 0..<0x80: entries.append(decimal([first], bits: 8))
            case 0x80..<0xC0: entries.append(Array(data))
            case 0xC0..<0xE0: entries.append(decimal(data + [first & 0x1F], bits: 13))
            case 0xE0..<0xF0: entries.append(Array(data.dropFirst()))
            case 0xF0: entries.append(Array(data.dropFirst(4)))
            default: entries.append(decimal(data, bits: 8 * data.count))
            }
        }
        return result == nil ? nil : entries
    }

    /// A signed little-endian number, as the text that a client would get.
    static func decimal(_ bytes: ArraySlice<UInt8>, bits: Int) -> [UInt8] {
        let value = bytes.reversed().reduce(0) { $0 &<< 8 | Int($1) }
        return Array(String((value &<< (64 - bits)) >> (64 - bits)).utf8)
    }

    private static func entryLength(in bytes: [UInt8], at start: Int) -> Int? {
        func number(width: Int) -> Int {
            bytes[(start + 1)...].prefix(width).reversed().reduce(0) { $0 << 8 | Int($1) }
        }
        let first = Int(bytes[start])
        return switch first {
        case 0..<0x80: 1
        case 0x80..<0xC0: 1 + first & 0x3F
        case 0xC0..<0xE0: 2
        case 0xE0..<0xF0: 2 + (first & 0x0F) << 8 + number(width: 1)
        case 0xF0: 5 + number(width: 4)
        case 0xF1...0xF3: first - 0xF1 + 3
        case 0xF4: 9
        default: nil
        }
    }
}
