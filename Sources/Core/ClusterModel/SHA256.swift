import CCrypto

/// SHA-256 in the notation in which servers store ACL passwords.
package enum SHA256 {
    /// 64 lower-case hex digits.
    package static func hex(_ bytes: some Sequence<UInt8>) -> String {
        let message = Array(bytes)
        var digest = [UInt8](repeating: 0, count: Int(SHA256_DIGEST_LENGTH))
        var context = SHA256_CTX()
        SHA256_Init(&context)
        SHA256_Update(&context, message, message.count)
        SHA256_Final(&digest, &context)
        return digest.hexDigits
    }
}

extension [UInt8] {
    var hexDigits: String { map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined() }
}
