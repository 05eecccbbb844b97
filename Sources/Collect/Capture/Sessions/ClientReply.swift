/// What is kept of a reply while its body is skipped.
struct ReplyHead {
    var type: UInt8 = 0
    var count = 0
    var errors = 0
    /// A pub/sub message too long to keep, recognized by its first bytes.
    var isMessage = false
}

/// Classifies replies by their raw bytes, which are nil for a reply that was too long to keep.
enum ClientReply {
    /// Unsolicited server data: a push, or a pub/sub message.
    static func isPushed(_ bytes: UnsafeRawPointer?, size: Int, head: ReplyHead) -> Bool {
        head.type == 0x3E || isMessage(bytes, size: size, head: head)
    }

    /// `message`, `pmessage` or `smessage` of a RESP2 subscriber.
    static func isMessage(_ bytes: UnsafeRawPointer?, size: Int, head: ReplyHead) -> Bool {
        guard head.type == 0x2A, head.count == 3 || head.count == 4, let bytes else { return head.isMessage }
        return isKind(bytes, size: size, word: "message") || isKind(bytes, size: size, word: "pmessage")
            || isKind(bytes, size: size, word: "smessage")
    }

    /// Whether unparsed bytes start with a pub/sub message.
    static func isMessage(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
        count > 4 && bytes.byte(0) == 0x2A && bytes.byte(2) == 0x0D
            && (isKind(bytes, size: count, word: "message") || isKind(bytes, size: count, word: "pmessage")
                || isKind(bytes, size: count, word: "smessage"))
    }

    /// Whether the first element of an array is this string.
    static func isKind(_ bytes: UnsafeRawPointer, size: Int, word: StaticString) -> Bool {
        let length = word.utf8CodeUnitCount
        // `*3 CR LF $7 CR LF message`, a length of one or two digits.
        let digits = length > 9 ? 2 : 1
        let offset = 4 + 3 + digits
        guard size > offset + length, bytes.byte(4) == 0x24, bytes.byte(offset - 1) == 0x0A else { return false }
        let announced =
            digits == 1 ? Int(bytes.byte(5)) - 0x30 : (Int(bytes.byte(5)) - 0x30) * 10 + Int(bytes.byte(6)) - 0x30
        return announced == length && (0..<length).allSatisfy { bytes.byte(offset + $0) == word.utf8Start[$0] }
    }

    /// `_` or `*-1`.
    static func isNull(_ bytes: UnsafeRawPointer, size: Int) -> Bool {
        size >= 3 && (bytes.byte(0) == 0x5F || bytes.byte(0) == 0x2A && bytes.byte(1) == 0x2D)
    }

    /// Whether the reply, which must have at least three bytes, is any kind of null or an empty array.
    @inline(__always)
    static func isNullOrEmpty(_ bytes: UnsafeRawPointer) -> Bool {
        let type = bytes.byte(0)
        let next = bytes.byte(1)
        return type == 0x5F || type == 0x24 && next == 0x2D || type == 0x2A && (next == 0x2D || next == 0x30)
    }

    /// Whether the reply is null, an empty array or map, or 0.
    static func isNullEmptyOrZero(_ bytes: UnsafeRawPointer?, size: Int) -> Bool {
        guard let bytes, (3...5).contains(size) else { return false }
        return isNullOrEmpty(bytes) || (bytes.byte(0) == 0x3A || bytes.byte(0) == 0x25) && bytes.byte(1) == 0x30
    }

    static func isQueued(_ bytes: UnsafeRawPointer?, size: Int) -> Bool {
        guard let bytes, size == 9 else { return false }
        return bytes.byte(0) == 0x2B && bytes.byte(1) == 0x51
    }

    /// What a listing shows of a reply, which is never its value.
    static func outcome(
        _ bytes: UnsafeRawPointer?,
        size: Int,
        head: ReplyHead,
        command: String
    ) -> ListedRequest.Outcome {
        if head.errors > 0 {
            guard let bytes, head.type == 0x2D || head.type == 0x21 else {
                return .error(head.errors == 1 ? "1 error in the reply" : "\(head.errors) errors in the reply")
            }
            return .error(ErrorReason.summary(of: UnsafeRawBufferPointer(start: bytes, count: size), command: command))
        }
        if isQueued(bytes, size: size) { return .queued }
        guard let bytes, isNullEmptyOrZero(bytes, size: size) else { return .ok }
        if head.type == 0x5F || bytes.byte(1) == 0x2D { return .null }
        return command == "DEL" || command == "UNLINK" ? .noSuchKey : .ok
    }

    /// The number in the last line.
    static func lastInteger(_ bytes: UnsafeRawPointer, size: Int) -> Int32 {
        var index = size - 3
        var value: Int32 = 0
        var factor: Int32 = 1
        while index > 0, bytes.byte(index) &- 0x30 < 10, factor < 100_000_000 {
            value += Int32(bytes.byte(index) &- 0x30) * factor
            factor *= 10
            index -= 1
        }
        return value
    }
}
