import CCrypto

/// SHA-1 in the notation in which servers name scripts.
package enum SHA1 {
    /// 40 lower-case hex digits.
    package static func hex(_ bytes: some Sequence<UInt8>) -> String {
        let message = Array(bytes)
        var digest = [UInt8](repeating: 0, count: Int(SHA_DIGEST_LENGTH))
        var context = SHA_CTX()
        SHA1_Init(&context)
        SHA1_Update(&context, message, message.count)
        SHA1_Final(&digest, &context)
        return digest.hexDigits
    }
}
