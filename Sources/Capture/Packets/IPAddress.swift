import ClusterModel
import Glibc

/// An IP address; IPv4 in its mapped form.
struct IPAddress: Hashable, Sendable {
    var high: UInt64
    var low: UInt64

    static let mapped: UInt64 = 0xFFFF << 32

    var isIPv4: Bool { high == 0 && low >> 32 == 0xFFFF }
    var isLoopback: Bool { isIPv4 ? low >> 24 & 255 == 127 : high == 0 && low == 1 }

    /// In the usual notation.
    var text: String {
        if isIPv4 {
            return "\(low >> 24 & 255).\(low >> 16 & 255).\(low >> 8 & 255).\(low & 255)"
        }
        var bytes = in6_addr()
        withUnsafeMutableBytes(of: &bytes) { memory in
            memory.storeBytes(of: high.bigEndian, as: UInt64.self)
            memory.storeBytes(of: low.bigEndian, toByteOffset: 8, as: UInt64.self)
        }
        var text = [CChar](repeating: 0, count: 64)
        guard inet_ntop(AF_INET6, &bytes, &text, 64) != nil else { return "?" }
        return String(decoding: text.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self)
    }
}

/// An address and a port.
struct NodeKey: Hashable {
    let address: IPAddress
    let port: UInt16

    /// `host:port`.
    var text: String { Endpoint(host: address.text, port: Int(port)).description }
}
