/// Walks over commands (RESP arrays of bulk strings, or inline ones) without storing them.
///
/// It keeps the first arguments if they are short, and skips everything else by counting.
struct CommandScanner: Sendable {
    enum Step: Hashable {
        /// The bytes ended inside a command.
        case more
        /// A command is complete; its first arguments can be asked for until the next call.
        case command
        /// A bare newline, which replicas and masters send as a keepalive.
        case keepAlive
        /// The bytes are not commands.
        case broken
    }

    private enum ScanState: Hashable {
        case start
        case count(Int)
        case countEnd(Int)
        case bulk
        case length(Int)
        case lengthEnd(Int)
        case body(Int)
        case bodyEnd(Int)
        case inline
    }

    private static let longestInline = 64 << 10
    private static let longestWord = 128
    /// How many arguments are kept.
    private static let maxArguments = 16
    private var state = ScanState.start
    private var hasDigits = false
    /// Bulk strings of this command that are still to come.
    private var left = 0
    private var kept: [UInt8] = []
    private var ends: [Int] = []
    private var inlineLength = 0
    private var isSecret = false

    /// How many arguments of the command were kept.
    var argumentCount: Int { ends.count }

    /// A word; empty if there is none or it was too long to keep.
    func word(_ index: Int) -> ArraySlice<UInt8> {
        guard ends.indices.contains(index) else { return [] }
        return kept[(index == 0 ? 0 : ends[index - 1])..<ends[index]]
    }

    func text(_ index: Int) -> String { String(decoding: word(index), as: UTF8.self) }

    /// Whether the word is this one (ignoring case); `name` is in capitals.
    func isArgument(_ index: Int, name: StaticString) -> Bool {
        let word = word(index)
        guard word.count == name.utf8CodeUnitCount else { return false }
        for (offset, byte) in word.enumerated() where Self.uppercased(byte) != name.utf8Start[offset] { return false }
        return true
    }

    /// Discards a partial command.
    mutating func reset() {
        state = .start
        clear()
    }

    /// Continues from `index` to the end of a command or of the bytes.
    mutating func consume(_ bytes: UnsafeRawBufferPointer, from index: inout Int) -> Step {
        while index < bytes.count {
            switch state {
            case .body(let length):
                let passed = min(length, bytes.count - index)
                keep(bytes[index..<(index + passed)])
                index += passed
                state = passed == length ? .bodyEnd(2) : .body(length - passed)
            case .inline:
                let step = inline(bytes[index])
                index += 1
                if step != .more { return step }
            case .start where bytes[index] == UInt8(ascii: "*") && consumeCompleteCommand(bytes, index: &index):
                return .command
            default:
                let step = head(bytes[index])
                index += 1
                if step != .more { return step }
            }
        }
        return .more
    }

    /// Fast path that skips a complete command; false if it must be read byte by byte.
    private mutating func consumeCompleteCommand(_ bytes: UnsafeRawBufferPointer, index: inout Int) -> Bool {
        clear()
        var place = index + 1
        guard let count = Self.size(bytes, place: &place), count > 0 else { return false }
        for _ in 0..<count {
            guard place < bytes.count, bytes[place] == UInt8(ascii: "$") else { return false }
            place += 1
            guard let length = Self.size(bytes, place: &place), length <= bytes.count - place - 2 else { return false }
            let end = place + length
            guard bytes[end] == 0x0D, bytes[end + 1] == 0x0A else { return false }
            if ends.count < Self.maxArguments {
                if length <= Self.longestWord, !isSecret { kept.append(contentsOf: bytes[place..<end]) }
                ends.append(kept.count)
                if ends.count == 1, isArgument(0, name: "AUTH") { isSecret = true }
            }
            place = end + 2
        }
        index = place
        return true
    }

    /// A number of at most nine digits with its line end.
    private static func size(_ bytes: UnsafeRawBufferPointer, place: inout Int) -> Int? {
        let start = place
        var value = 0
        while place < bytes.count, bytes[place] &- 0x30 < 10 {
            value = value &* 10 &+ Int(bytes[place] &- 0x30)
            place += 1
        }
        guard place > start, place - start < 10, place + 1 < bytes.count, bytes[place] == 0x0D,
            bytes[place + 1] == 0x0A
        else { return nil }
        place += 2
        return value
    }

    private mutating func head(_ byte: UInt8) -> Step {
        switch state {
        case .start:
            clear()
            switch byte {
            case UInt8(ascii: "*"): state = .count(0)
            case 0x0A: return .keepAlive
            case 0x0D: return .more
            default:
                state = .inline
                return inline(byte)
            }
        case .count(let value):
            return number(byte, value: value, limit: 1 << 31, going: { .count($0) }, ended: { .countEnd($0) })
        case .countEnd(let count):
            guard byte == 0x0A else { return .broken }
            left = count
            state = count == 0 ? .start : .bulk
            // An empty array is a command that servers ignore.
            if count == 0 { return .keepAlive }
        case .bulk:
            guard byte == UInt8(ascii: "$") else { return .broken }
            state = .length(0)
            hasDigits = false
        case .length(let value):
            return number(byte, value: value, limit: 1 << 32, going: { .length($0) }, ended: { .lengthEnd($0) })
        case .lengthEnd(let length):
            guard byte == 0x0A else { return .broken }
            isSkipped = ends.count >= Self.maxArguments || length > Self.longestWord || isSecret
            state = length == 0 ? .bodyEnd(2) : .body(length)
        case .bodyEnd(let count): return bodyEnd(byte, count: count)
        case .body, .inline: break
        }
        return .more
    }

    /// Whether the current word is not kept.
    private var isSkipped = false

    private mutating func number(
        _ byte: UInt8,
        value: Int,
        limit: Int,
        going: (Int) -> ScanState,
        ended: (Int) -> ScanState
    ) -> Step {
        if byte == 0x0D, hasDigits {
            state = ended(value)
            hasDigits = false
            return .more
        }
        guard byte >= 0x30, byte <= 0x39, value < limit else { return .broken }
        hasDigits = true
        state = going(value * 10 + Int(byte - 0x30))
        return .more
    }

    private mutating func bodyEnd(_ byte: UInt8, count: Int) -> Step {
        guard byte == (count == 2 ? 0x0D : 0x0A) else { return .broken }
        guard count == 1 else {
            state = .bodyEnd(1)
            return .more
        }
        if ends.count < Self.maxArguments { ends.append(kept.count) }
        // The arguments of AUTH are secrets: they are skipped like values.
        if ends.count == 1, isArgument(0, name: "AUTH") { isSecret = true }
        left -= 1
        state = left == 0 ? .start : .bulk
        return left == 0 ? .command : .more
    }

    private mutating func keep(_ bytes: Slice<UnsafeRawBufferPointer>) {
        if !isSkipped { kept.append(contentsOf: bytes) }
    }

    private mutating func inline(_ byte: UInt8) -> Step {
        inlineLength += 1
        guard inlineLength <= Self.longestInline else { return .broken }
        guard byte == 0x0A || byte == 0x20 || byte == 0x0D || byte == 0x09 else {
            guard byte > 0x20, byte < 0x7F || byte > 0x9F else { return .broken }
            if ends.count < Self.maxArguments, !isSecret, kept.count < Self.maxArguments * Self.longestWord {
                kept.append(byte)
            }
            return .more
        }
        if kept.count > (ends.last ?? 0) { ends.append(kept.count) }
        if ends.count == 1, isArgument(0, name: "AUTH") { isSecret = true }
        guard byte == 0x0A else { return .more }
        state = .start
        return ends.isEmpty ? .keepAlive : .command
    }

    private mutating func clear() {
        kept.removeAll(keepingCapacity: true)
        ends.removeAll(keepingCapacity: true)
        left = 0
        inlineLength = 0
        isSecret = false
        hasDigits = false
        isSkipped = false
    }

    private static func uppercased(_ byte: UInt8) -> UInt8 { byte >= 0x61 && byte <= 0x7A ? byte - 0x20 : byte }
}
