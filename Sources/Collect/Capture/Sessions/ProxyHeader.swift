/// The header with which a load balancer identifies the client of a connection.
///
/// Source: "The PROXY protocol, versions 1 and 2", in the documentation of HAProxy. A sender writes it at once.
struct ProxyHeader {
    let version: UInt8
    /// The length of the header in bytes.
    let length: Int
    /// Nil for the balancer's own health checks.
    private(set) var client: NodeKey?

    /// Nil if the bytes do not begin with a complete header.
    init?(_ bytes: UnsafeRawPointer, count: Int) {
        if StreamStart.starts(bytes, count: count, text: "PROXY ") {
            let line = UnsafeRawBufferPointer(start: bytes, count: min(count, 107))
            guard let end = line.firstIndex(of: 0x0A), line[end - 1] == 0x0D else { return nil }
            let fields = String(decoding: line[..<(end - 1)], as: UTF8.self).split(separator: " ")
            guard fields.count > 1, ["TCP4", "TCP6", "UNKNOWN"].contains(fields[1]) else { return nil }
            version = 1
            length = end + 1
            if fields.count == 6, let address = IPAddress(String(fields[2])), let port = UInt16(fields[4]) {
                client = NodeKey(address: address, port: port)
            }
        } else if count >= 16, StreamStart.starts(bytes, count: count, text: "\r\n\r\n\0\r\nQUIT\n"),
            bytes.byte(12) >> 4 == 2
        {
            version = 2
            length = 16 + Int(bytes.big16(14))
            guard length <= count else { return nil }
            guard bytes.byte(12) & 15 == 1 else { return }
            if bytes.byte(13) == 0x11, length >= 28 {
                let address = IPAddress(high: 0, low: IPAddress.mapped | UInt64(bytes.big32(16)))
                client = NodeKey(address: address, port: bytes.big16(24))
            } else if bytes.byte(13) == 0x21, length >= 52 {
                client = NodeKey(address: IPAddress(high: bytes.big64(16), low: bytes.big64(24)), port: bytes.big16(48))
            }
        } else {
            return nil
        }
    }

    /// Whether this is the error that a server returns when it parses a version 1 header as a command.
    static func isRefusal(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
        StreamStart.starts(bytes, count: count, text: "-ERR unknown command 'PROXY'")
            || StreamStart.starts(bytes, count: count, text: "-ERR unknown command `PROXY`")
    }
}
