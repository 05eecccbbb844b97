/// A TCP sequence number, acknowledgement number or timestamp, which wraps around (RFC 9293, 3.4).
typealias SequenceNumber = UInt32

extension SequenceNumber {
    /// Negative if this number comes first.
    @inline(__always)
    func offset(from other: SequenceNumber) -> Int { Int(Int32(bitPattern: self &- other)) }

    @inline(__always)
    func isAfter(_ other: SequenceNumber) -> Bool { Int32(bitPattern: self &- other) > 0 }

    @inline(__always)
    func isBefore(_ other: SequenceNumber) -> Bool { Int32(bitPattern: self &- other) < 0 }
}
