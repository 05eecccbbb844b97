package import ClusterModel

/// The raw 2048-byte slot bitmap of a message, valid as long as its ``BusMessageView``.
///
/// Nearly all messages repeat a map that was seen before: compare ``hash`` instead of making a
/// set each time.
package struct BusSlotMap {
    package let bytes: UnsafeRawBufferPointer

    /// Nil unless all 2048 bytes are there.
    init?(_ bytes: UnsafeRawBufferPointer) {
        guard bytes.count == BusLayout.slotMapLength else { return nil }
        self.bytes = bytes
    }

    package var slots: SlotSet { SlotSet(bitmap: bytes) }

    package var isEmpty: Bool {
        for offset in stride(from: 0, to: bytes.count, by: 8)
        where bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self) != 0 { return false }
        return true
    }

    /// A hash of the map, stable across runs.
    package var hash: UInt64 {
        // Four independent chains, so that the multiplications overlap.
        var chains: (UInt64, UInt64, UInt64, UInt64) = (1, 2, 3, 4)
        for offset in stride(from: 0, to: bytes.count, by: 32) {
            chains.0 = Self.mix(chains.0, word: bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
            chains.1 = Self.mix(chains.1, word: bytes.loadUnaligned(fromByteOffset: offset + 8, as: UInt64.self))
            chains.2 = Self.mix(chains.2, word: bytes.loadUnaligned(fromByteOffset: offset + 16, as: UInt64.self))
            chains.3 = Self.mix(chains.3, word: bytes.loadUnaligned(fromByteOffset: offset + 24, as: UInt64.self))
        }
        return Self.mix(Self.mix(chains.0, word: chains.1), word: Self.mix(chains.2, word: chains.3))
    }

    private static func mix(_ state: UInt64, word: UInt64) -> UInt64 {
        let product = (state ^ word) &* 0x9E37_79B9_7F4A_7C15
        return product ^ (product >> 29)
    }
}
