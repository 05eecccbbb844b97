/// The checksum of RDB files: CRC-64/Jones, reflected, starting at 0, sixteen bytes at a time.
///
/// Source: `crc64.c`, where "123456789" gives 0xe9c6d914c4b8d9ca.
enum CRC64 {
    static func update(_ start: UInt64, with bytes: UnsafeRawBufferPointer) -> UInt64 {
        guard let base = bytes.baseAddress else { return start }
        return slices.withUnsafeBufferPointer { slices in
            guard let table = slices.baseAddress else { return start }
            var crc = start
            var index = 0
            while index &+ 16 <= bytes.count {
                let low = crc ^ UInt64(littleEndian: base.loadUnaligned(fromByteOffset: index, as: UInt64.self))
                let high = UInt64(littleEndian: base.loadUnaligned(fromByteOffset: index &+ 8, as: UInt64.self))
                crc = sum(of: high, in: table) ^ sum(of: low, in: table + 8 * 256)
                index &+= 16
            }
            for byte in bytes[index...] {
                let value: UInt8 = UInt8(truncatingIfNeeded: crc) ^ byte
                crc = table[Int(value)] ^ (crc >> 8)
            }
            return crc
        }
    }

    /// Looks each byte of a word up in its own table; the last byte belongs to the first table.
    @inline(__always)
    private static func sum(of word: UInt64, in tables: UnsafePointer<UInt64>) -> UInt64 {
        var sum: UInt64 = 0
        for byte: Int in 0..<8 {
            sum ^= tables[(7 &- byte) &* 256 &+ Int(UInt8(truncatingIfNeeded: word &>> UInt64(byte &* 8)))]
        }
        return sum
    }

    /// Table k holds the CRC of a byte followed by k zero bytes.
    private static let slices: [UInt64] = {
        let polynomial: UInt64 = 0x95AC_9329_AC4B_C9B5
        var table: [UInt64] = []
        for var crc: UInt64 in 0..<256 {
            for _ in 0..<8 { crc = crc.isMultiple(of: 2) ? crc >> 1 : (crc >> 1) ^ polynomial }
            table.append(crc)
        }
        for index in 0..<(15 * 256) {
            let crc = table[index]
            table.append(table[Int(crc & 0xFF)] ^ (crc >> 8))
        }
        return table
    }()
}
