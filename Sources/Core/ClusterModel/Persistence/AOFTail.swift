/// How an append-only file ends, judged from its last bytes.
///
/// Commands are stored as RESP arrays of bulk strings, `*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n`, with `#TS:…` lines between
/// them where timestamps are on (7.0).
package enum AOFTail: Sendable, Hashable {
    /// The last command is complete.
    case whole
    /// The last command is cut off, as after a crash or while it is written; a server drops it if allowed.
    case truncated
    /// It contains invalid data; a server refuses to start with it.
    case junk
    /// No command begins within the bytes, so they can't be classified.
    case unknown

    /// Classifies the last bytes of an AOF.
    ///
    /// - Parameter isStart: Whether the bytes begin at the start of the file, and so with a command.
    package init(_ bytes: [UInt8], isStart: Bool) {
        if isStart {
            self = bytes.isEmpty ? .whole : Self.evaluate(bytes, from: 0)
            return
        }
        // A value may look like a command, so it is enough if one start position parses cleanly to the end.
        var worst: AOFTail = .unknown
        var tried = 0
        var position = 0
        while tried < 64, let start = Self.beginning(bytes, after: position) {
            let verdict = Self.evaluate(bytes, from: start)
            if verdict == .whole || verdict == .truncated {
                self = verdict
                return
            }
            worst = verdict
            tried += 1
            position = start + 1
        }
        self = worst
    }

    /// Where `*N\r\n$` appears at the start of a line.
    private static func beginning(_ bytes: [UInt8], after position: Int) -> Int? {
        var index = position
        while index + 2 < bytes.count {
            guard let line = bytes[index...].firstIndex(of: 0x0A), line + 1 < bytes.count else { return nil }
            let start = line + 1
            if isCommandStart(bytes, at: start) { return start }
            index = start
        }
        return nil
    }

    static func isCommandStart(_ bytes: [UInt8], at start: Int) -> Bool {
        guard bytes[start] == UInt8(ascii: "*"), let (_, end) = number(bytes, start: start + 1) else { return false }
        return end < bytes.count && bytes[end] == UInt8(ascii: "$")
    }

    private static func evaluate(_ bytes: [UInt8], from start: Int) -> AOFTail {
        var position = start
        while position < bytes.count {
            if bytes[position] == UInt8(ascii: "#") {
                guard let end = bytes[position...].firstIndex(of: 0x0A) else { return .truncated }
                position = end + 1
                continue
            }
            guard bytes[position] == UInt8(ascii: "*") else { return .junk }
            switch command(bytes, position: &position) {
            case .whole: continue
            case let other: return other
            }
        }
        return .whole
    }

    /// Parses the command that begins with `*` at `position`, and moves past it if it is whole.
    static func command(_ bytes: [UInt8], position: inout Int, argument: (Range<Int>) -> Void = { _ in }) -> AOFTail {
        guard let (count, afterCount) = number(bytes, start: position + 1) else {
            return couldContinue(bytes, start: position + 1) ? .truncated : .junk
        }
        guard count > 0 else { return .junk }
        var index = afterCount
        for _ in 0..<count {
            guard index < bytes.count else { return .truncated }
            guard bytes[index] == UInt8(ascii: "$") else { return .junk }
            guard let (length, start) = number(bytes, start: index + 1) else {
                return couldContinue(bytes, start: index + 1) ? .truncated : .junk
            }
            guard length <= bytes.count - start, start + length + 2 <= bytes.count else { return .truncated }
            guard bytes[start + length] == 0x0D, bytes[start + length + 1] == 0x0A else { return .junk }
            argument(start..<start + length)
            index = start + length + 2
        }
        position = index
        return .whole
    }

    /// A decimal number that ends with CR LF, and the offset after it.
    private static func number(_ bytes: [UInt8], start: Int) -> (value: Int, end: Int)? {
        var index = start
        var value = 0
        while index < bytes.count, index - start < 12, (0x30...0x39).contains(bytes[index]) {
            value = value * 10 + Int(bytes[index] - 0x30)
            index += 1
        }
        guard index > start, index + 1 < bytes.count, bytes[index] == 0x0D, bytes[index + 1] == 0x0A else { return nil }
        return (value, index + 2)
    }

    /// Whether the file ends within a number that was valid so far.
    private static func couldContinue(_ bytes: [UInt8], start: Int) -> Bool {
        let rest = bytes[min(start, bytes.count)...]
        return rest.count < 14 && rest.allSatisfy { (0x30...0x39).contains($0) || $0 == 0x0D }
    }
}
