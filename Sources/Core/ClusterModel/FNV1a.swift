/// The 64-bit FNV-1a hash, which is not cryptographic; unlike `Hasher`, it is the same in every process.
package enum FNV1a {
    package static func hash(_ bytes: UnsafeRawBufferPointer) -> UInt64 {
        var hash: UInt64 = 0xCBF2_9CE4_8422_2325
        for byte in bytes { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01B3 }
        return hash
    }

    /// Hashes the UTF-8 of a text.
    package static func hash(_ text: String) -> UInt64 { Array(text.utf8).withUnsafeBytes { hash($0) } }
}
