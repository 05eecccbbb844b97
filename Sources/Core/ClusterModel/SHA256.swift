import CCrypto

/// SHA-256 in the notation of `sha256sum`, in which servers also store ACL passwords.
package struct SHA256 {
    private var context = SHA256_CTX()

    /// 64 lower-case hex digits.
    package static func hex(_ bytes: some Sequence<UInt8>) -> String {
        var digest = SHA256()
        Array(bytes).withUnsafeBytes { digest.add($0) }
        return digest.finish()
    }

    package init() { SHA256_Init(&context) }

    package mutating func add(_ bytes: UnsafeRawBufferPointer) {
        SHA256_Update(&context, bytes.baseAddress, bytes.count)
    }

    package mutating func finish() -> String {
        var digest = [UInt8](repeating: 0, count: Int(SHA256_DIGEST_LENGTH))
        SHA256_Final(&digest, &context)
        return digest.hexDigits
    }
}

extension [UInt8] {
    var hexDigits: String { map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined() }
}
