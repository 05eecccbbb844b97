/// A reply in captured bytes, classified without decoding its value.
struct ClientReply {
    /// Nil if the reply was too long to keep.
    let bytes: UnsafeRawPointer?
    var size: Int
    /// The first byte; see ``RESPMarker``.
    let type: UInt8
    /// The number of elements of an aggregate.
    let elementCount: Int
    /// The number of errors, including those inside an aggregate.
    var errors: Int
    /// Whether it is a pub/sub message that was too long to keep, and was recognized by its first bytes.
    private var isSkippedMessage = false

    /// The size of `$-1` and its CR LF, the longest of the null and empty replies.
    private static let maxEmptySize = 5
    private static let minus: UInt8 = 0x2D
    private static let zero: UInt8 = 0x30

    @inline(__always)
    init(bytes: UnsafeRawPointer?, size: Int, type: UInt8, elementCount: Int, errors: Int) {
        self.bytes = bytes
        self.size = size
        self.type = type
        self.elementCount = elementCount
        self.errors = errors
    }

    /// What is kept of this reply while the rest of its bytes are skipped.
    var withoutBytes: ClientReply {
        var reply = ClientReply(bytes: nil, size: size, type: type, elementCount: elementCount, errors: errors)
        reply.isSkippedMessage = isMessage
        return reply
    }

    /// Whether the reply itself is an error, rather than an aggregate that contains errors.
    var isError: Bool { type == RESPMarker.error || type == RESPMarker.bulkError }

    // MARK: Unsolicited data

    /// Whether it is a RESP3 push or a pub/sub message.
    var isPushed: Bool { type == RESPMarker.push || isMessage }

    /// Whether it looks like a line of MONITOR, which begins with a timestamp.
    var isMonitorLine: Bool {
        guard let bytes, type == RESPMarker.simpleString, size > 2 else { return false }
        return Self.digit(bytes.byte(1)) != nil
    }

    /// Whether it is a message to a RESP2 subscriber.
    private var isMessage: Bool {
        guard bytes != nil else { return isSkippedMessage }
        guard type == RESPMarker.array, elementCount == 3 || elementCount == 4 else { return false }
        return beginsWithMessageKind
    }

    /// Whether unparsed bytes start with a pub/sub message.
    static func startsWithMessage(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
        guard count > 4, bytes.byte(0) == RESPMarker.array, bytes.byte(2) == UInt8(ascii: "\r") else { return false }
        let start = ClientReply(bytes: bytes, size: count, type: RESPMarker.array, elementCount: 0, errors: 0)
        return start.beginsWithMessageKind
    }

    private var beginsWithMessageKind: Bool {
        hasFirstElement("message") || hasFirstElement("pmessage") || hasFirstElement("smessage")
    }

    /// Whether the first element of an array with fewer than ten elements is this string.
    func hasFirstElement(_ word: StaticString) -> Bool {
        guard let bytes else { return false }
        // In `*3 CR LF $7 CR LF message`, the length begins at offset 5 and has one or two digits.
        let length = word.utf8CodeUnitCount
        let hasTwoDigits = length > 9
        let wordOffset = hasTwoDigits ? 9 : 8
        guard size > wordOffset + length, bytes.byte(4) == RESPMarker.bulkString,
            bytes.byte(wordOffset - 1) == RESPMarker.lineFeed
        else { return false }

        var announcedLength = Int(bytes.byte(5)) - Int(Self.zero)
        if hasTwoDigits { announcedLength = announcedLength * 10 + Int(bytes.byte(6)) - Int(Self.zero) }
        guard announcedLength == length else { return false }
        return (0..<length).allSatisfy { bytes.byte(wordOffset + $0) == word.utf8Start[$0] }
    }

    /// The number at the end of the last line, of which at most eight digits are read.
    var lastInteger: Int32? {
        guard let bytes else { return nil }
        var index = size - 3
        var value: Int32 = 0
        var factor: Int32 = 1
        while index > 0, factor < 100_000_000, let digit = Self.digit(bytes.byte(index)) {
            value += Int32(digit) * factor
            factor *= 10
            index -= 1
        }
        return value
    }

    private static func digit(_ byte: UInt8) -> UInt8? {
        let value = byte &- zero
        return value < 10 ? value : nil
    }

    // MARK: Results

    /// Whether it is `_` or `*-1`.
    var isNullArray: Bool {
        guard let bytes, size >= 3 else { return false }
        return type == RESPMarker.null || (type == RESPMarker.array && bytes.byte(1) == Self.minus)
    }

    /// Whether it is any kind of null, or an empty array.
    @inline(__always)
    var isMiss: Bool {
        guard size <= Self.maxEmptySize, let bytes else { return false }
        if type == RESPMarker.bulkString { return bytes.byte(1) == Self.minus }
        if type == RESPMarker.array { return bytes.byte(1) == Self.minus || bytes.byte(1) == Self.zero }
        return type == RESPMarker.null
    }

    /// Whether it is a miss, an empty map or 0.
    var isMissOrZero: Bool {
        guard let bytes, size >= 3, size <= Self.maxEmptySize else { return false }
        if type == RESPMarker.integer || type == RESPMarker.map { return bytes.byte(1) == Self.zero }
        return isMiss
    }

    /// Whether it is `+QUEUED`.
    var isQueued: Bool {
        guard let bytes, size == 9, type == RESPMarker.simpleString else { return false }
        return bytes.byte(1) == UInt8(ascii: "Q")
    }

    /// What a listing shows of the reply, which is never its value.
    func outcome(of command: String) -> ListedRequest.Outcome {
        if errors > 0 {
            guard let bytes, isError else {
                return .error(errors == 1 ? "1 error in the reply" : "\(errors) errors in the reply")
            }
            return .error(ErrorReason.summary(of: UnsafeRawBufferPointer(start: bytes, count: size), command: command))
        }
        if isQueued { return .queued }
        guard let bytes, isMissOrZero else { return .ok }
        if type == RESPMarker.null || bytes.byte(1) == Self.minus { return .null }
        return command == "DEL" || command == "UNLINK" ? .noSuchKey : .ok
    }
}
