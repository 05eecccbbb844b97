/// Identifies a stream's protocol from its first bytes.
enum StreamStart {
    /// A message of the cluster bus.
    static func isBus(_ bytes: UnsafeRawPointer, count: Int) -> Bool { count >= 4 && bytes.big32(0) == 0x5243_6D62 }

    /// A TLS record: handshake, alert, change of cipher or data, of version 3.0 to 3.4.
    static func isTLS(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
        count >= 5 && (0x14...0x17).contains(bytes.byte(0)) && bytes.byte(1) == 3 && bytes.byte(2) <= 4
            && bytes.big16(3) <= 0x4800
    }

    /// `*` digits CR LF `$`, or as much of it as is there.
    static func isRequest(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
        guard count > 1, bytes.byte(0) == 0x2A else { return false }
        var index = 1
        while index < count, bytes.byte(index) &- 0x30 < 10 { index += 1 }
        guard index > 1, index < 12 else { return false }
        for (place, byte) in [0x0D, 0x0A, 0x24].enumerated() where index + place < count {
            if bytes.byte(index + place) != byte { return false }
        }
        return true
    }

    /// Whether the bytes start like a reply; checks two bytes, since other protocols use the same type characters.
    static func isReply(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
        guard count > 2 else { return false }
        let second = bytes.byte(1)
        let isDigit = second &- 0x30 < 10
        switch bytes.byte(0) {
        case 0x2B: return second >= 0x20 && second < 0x7F
        case 0x2D: return second >= 0x41 && second <= 0x5A
        case 0x3A, 0x24, 0x2A, 0x2C, 0x28: return isDigit || second == 0x2D
        case 0x21, 0x3D, 0x25, 0x7E, 0x3E, 0x7C: return isDigit
        case 0x23: return second == 0x74 || second == 0x66
        case 0x5F: return second == 0x0D
        default: return false
        }
    }

    /// The unsolicited error that a server sends when it rejects a connection, or its PROXY header.
    static func isRefusal(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
        starts(bytes, count: count, text: "-ERR max number") || starts(bytes, count: count, text: "-DENIED")
            || ProxyHeader.isRefusal(bytes, count: count)
    }

    /// `+FULLRESYNC`, an ID and an offset: sent only by masters.
    static func isResync(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
        guard count > 54, starts(bytes, count: count, text: "+FULLRESYNC "), bytes.byte(52) == 0x20 else {
            return false
        }
        return (12..<52).allSatisfy { place in
            let byte = bytes.byte(place)
            return byte &- 0x30 < 10 || byte &- 0x61 < 6
        }
    }

    /// Lines of text, as sent by telnet and shell scripts.
    static func isText(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
        (0..<min(count, 16)).allSatisfy { index in
            let byte = bytes.byte(index)
            return byte >= 0x20 && byte < 0x7F || byte >= 0x09 && byte <= 0x0D
        }
    }

    static func isHTTP(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
        let methods: [StaticString] = ["GET /", "POST /", "HEAD /", "OPTIONS ", "PUT /", "CONNECT "]
        return methods.contains { starts(bytes, count: count, text: $0) }
    }

    static func starts(_ bytes: UnsafeRawPointer, count: Int, text: StaticString) -> Bool {
        count >= text.utf8CodeUnitCount
            && (0..<text.utf8CodeUnitCount).allSatisfy { bytes.byte($0) == text.utf8Start[$0] }
    }
}
