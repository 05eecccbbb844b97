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
            flights += lastDirection == 2 && !Self.isClientHello(bytes, count: count) ? 5 : 1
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
        } else if bytes.byte(start) == 0x17, bytes.big16(start + 3) == Self.encryptedAlertLength {
            alert = Self.encrypted
        }
    }

    static func isClientHello(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
        count >= 6 && bytes.byte(0) == 0x16 && bytes.byte(1) == 3 && bytes.byte(5) == 1
    }

    /// Whether the bytes begin with a handshake or ChangeCipherSpec record.
    static func isHandshake(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
        StreamStart.isTLS(bytes, count: count) && (bytes.byte(0) == 0x14 || bytes.byte(0) == 0x16)
    }

    /// Whether the bytes are one alert record, such as close_notify.
    static func isAlert(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
        guard StreamStart.isTLS(bytes, count: count), Int(bytes.big16(3)) == count - 5 else { return false }
        return bytes.byte(0) == 0x15 || bytes.byte(0) == 0x17 && bytes.big16(3) == encryptedAlertLength
    }

    /// TLS 1.3 encrypts alerts, but no handshake message, request or reply is this short.
    private static let encryptedAlertLength: UInt16 = 19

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
