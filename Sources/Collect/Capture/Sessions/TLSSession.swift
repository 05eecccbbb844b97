/// Follows a TLS handshake just far enough to see who refused it, and why.
///
/// Nothing is decrypted. Source: RFC 8446.
struct TLSSession {
    /// The fatal alert in words, and the direction that sent it.
    var refusal: (alert: String, direction: Int)? {
        alert.map { (Self.alerts[$0] ?? "alert \($0)", Int(lastDirection)) }
    }

    private var alert: UInt8?
    /// The handshake flights seen so far; only the first four are inspected.
    private var flights: UInt8 = 0
    private var lastDirection: UInt8 = 2
    /// The flight has had nothing but ChangeCipherSpec so far.
    private var isFlightEmpty = false

    mutating func receive(_ direction: Int, bytes: UnsafeRawPointer, count: Int) {
        guard alert == nil, flights <= 4, direction != lastDirection || isFlightEmpty else { return }
        if direction != lastDirection {
            // Without the hello, the handshake is older than the capture.
            flights += lastDirection == 2 && (count < 6 || bytes.byte(0) != 0x16 || bytes.byte(5) != 1) ? 5 : 1
            lastDirection = UInt8(direction)
        }
        let start = count >= 6 && bytes.byte(0) == 0x14 ? 6 : 0
        isFlightEmpty = count == start
        guard flights <= 4, count - start >= 7 else { return }
        if flights == 2, Self.isRetryRequest(bytes, count: count) {
            // The client sends its hello again.
            flights = 0
        } else if bytes.byte(start) == 0x15, bytes.big16(start + 3) == 2, bytes.byte(start + 5) == 2 {
            alert = bytes.byte(start + 6)
        } else if bytes.byte(start) == 0x17, bytes.big16(start + 3) == 19 {
            // TLS 1.3 encrypts it, but no handshake message and no reply is this short.
            alert = Self.encrypted
        }
    }

    /// A ServerHello whose random is the SHA-256 of "HelloRetryRequest" (section 4.1.3).
    private static func isRetryRequest(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
        count >= 27 && bytes.byte(0) == 0x16 && bytes.byte(5) == 2 && bytes.big64(11) == 0xCF21_AD74_E59A_6111
            && bytes.big64(19) == 0xBE1D_8C02_1E65_B891
    }

    private static let encrypted: UInt8 = 255
    /// Section 6.
    private static let alerts: [UInt8: String] = [
        40: "no common cipher, or no client certificate", 42: "bad certificate", 43: "unsupported certificate",
        44: "certificate revoked", 45: "certificate expired", 46: "certificate unknown", 48: "unknown CA",
        70: "no common TLS version", 116: "certificate required", encrypted: "certificate missing or not accepted",
    ]
}
