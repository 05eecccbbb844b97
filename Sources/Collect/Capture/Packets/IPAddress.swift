import ClusterModel
import Glibc

/// An IP address; IPv4 in its mapped form.
struct IPAddress: Hashable, Sendable {
    var high: UInt64
    var low: UInt64
    /// The VNI, if another network of the capture has the same address; else 0.
    var zone: UInt32 = 0

    static let mapped: UInt64 = 0xFFFF << 32

    var isIPv4: Bool { high == 0 && low >> 32 == 0xFFFF }
    var isLoopback: Bool { HostKind(plainText) == .loopback }

    /// In the usual notation, with a zone as in `10.0.0.1%200`.
    var text: String { zone == 0 ? plainText : "\(plainText)%\(zone)" }

    private var plainText: String {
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
        return String(decoding: text.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
    }
}

extension IPAddress {
    /// Reads IPv4 or IPv6 in the usual notation.
    init?(_ text: String) {
        var bytes = in6_addr()
        guard inet_pton(AF_INET6, text.contains(":") ? text : "::ffff:\(text)", &bytes) == 1 else { return nil }
        let (high, low) = withUnsafeBytes(of: &bytes) {
            ($0.loadUnaligned(as: UInt64.self), $0.loadUnaligned(fromByteOffset: 8, as: UInt64.self))
        }
        self.init(high: UInt64(bigEndian: high), low: UInt64(bigEndian: low))
    }
}

/// An address and a port.
struct NodeKey: Hashable {
    let address: IPAddress
    let port: UInt16

    /// `host:port`.
    var text: String { Endpoint(host: address.text, port: Int(port)).description }
}
