/// Eight bytes of a name, which are tested at once; a result has the top bit of each matching byte set.
struct ByteWord {
    private static let ones: UInt64 = 0x0101_0101_0101_0101
    private static let topBits = ones &* 0x80

    /// The first byte is the lowest; those beyond the end of the name are 0.
    private let bits: UInt64

    /// - Precondition: `start` is an index of `name`.
    @inline(__always)
    init(_ name: UnsafeRawBufferPointer, from start: Int) {
        guard name.count >= 8 else {
            bits = name[start...].reversed().reduce(0) { $0 &<< 8 | UInt64($1) }
            return
        }
        let offset = min(start, name.count &- 8)
        let loaded = UInt64(littleEndian: name.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
        bits = loaded &>> UInt64(truncatingIfNeeded: (start &- offset) &* 8)
    }

    private init(bits: UInt64) { self.bits = bits }

    /// The result in which the first `count` bytes match.
    @inline(__always)
    static func first(_ count: Int) -> UInt64 { topBits >> (64 &- count &* 8) }

    /// - Precondition: `bound` is at most 0x80.
    @inline(__always)
    func below(_ bound: UInt8) -> UInt64 {
        ~(((bits | Self.topBits) &- Self.ones &* UInt64(bound)) | bits) & Self.topBits
    }

    @inline(__always)
    func equal(to character: Unicode.Scalar) -> UInt64 {
        ByteWord(bits: bits ^ (Self.ones &* UInt64(character.value))).below(1)
    }
}
