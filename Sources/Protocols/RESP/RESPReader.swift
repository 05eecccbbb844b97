/// Reads values from bytes that a ``RESPScanner`` has already found well formed.
///
/// It can't fail: what the scanner would have refused reads as null.
struct RESPReader {
    private let bytes: UnsafeBufferPointer<UInt8>
    private var position = 0

    init(_ bytes: UnsafeBufferPointer<UInt8>) {
        self.bytes = bytes
    }

    /// The next value; attributes before it are skipped.
    ///
    /// The scanner's depth limit bounds the recursion.
    mutating func value() -> RESPValue {
        guard let line = lineAfterAttributes() else { return .null }
        switch line.kind {
        case .simpleString: return .simpleString(String(decoding: line.content, as: UTF8.self))
        case .error: return .error(RESPServerError(line: String(decoding: line.content, as: UTF8.self)))
        case .integer: return ASCIINumber.signed(line.content).map(RESPValue.integer) ?? .null
        case .double: return ASCIINumber.double(line.content).map(RESPValue.double) ?? .null
        case .bigNumber: return .bigNumber(String(decoding: line.content, as: UTF8.self))
        case .boolean: return .boolean(line.content.first == 0x74)
        case .null, .attribute: return .null
        case .bulkString: return payload(of: line).map { .bulk(Array($0)) } ?? .null
        case .bulkError:
            guard let text = payload(of: line) else { return .null }
            return .error(RESPServerError(line: String(decoding: text, as: UTF8.self)))
        case .verbatim:
            guard let text = payload(of: line) else { return .null }
            return .verbatim(format: String(decoding: text.prefix(3), as: UTF8.self), Array(text.dropFirst(4)))
        case .array: return ASCIINumber.unsigned(line.content).map { .array(values($0)) } ?? .null
        case .set: return .set(values(ASCIINumber.unsigned(line.content) ?? 0))
        case .push: return .push(values(ASCIINumber.unsigned(line.content) ?? 0))
        case .map: return .map(pairs(ASCIINumber.unsigned(line.content) ?? 0))
        }
    }

    private mutating func lineAfterAttributes() -> RESPLine? {
        while let line = line() {
            guard line.kind == .attribute else { return line }
            _ = pairs(ASCIINumber.unsigned(line.content) ?? 0)
        }
        return nil
    }

    private mutating func line() -> RESPLine? {
        guard position < bytes.count, let kind = RESPKind(rawValue: bytes[position]) else { return nil }
        var end = position + 1
        while end < bytes.count, bytes[end] != 0x0D { end += 1 }
        let line = RESPLine(kind: kind, content: bytes[(position + 1)..<end], end: end)
        position = min(end + 2, bytes.count)
        return line
    }

    private mutating func payload(of line: RESPLine) -> UnsafeBufferPointer<UInt8>? {
        guard let length = ASCIINumber.unsigned(line.content), length <= bytes.count - position else { return nil }
        let payload = UnsafeBufferPointer(rebasing: bytes[position..<(position + length)])
        position = min(position + length + 2, bytes.count)
        return payload
    }

    private mutating func values(_ count: Int) -> [RESPValue] {
        var values: [RESPValue] = []
        values.reserveCapacity(count)
        for _ in 0..<count { values.append(value()) }
        return values
    }

    private mutating func pairs(_ count: Int) -> [RESPPair] {
        var pairs: [RESPPair] = []
        pairs.reserveCapacity(count)
        for _ in 0..<count {
            let key = value()
            pairs.append(RESPPair(key: key, value: value()))
        }
        return pairs
    }
}
