/// Slots that two masters claim at the same time, according to their own messages at the end of the capture.
package struct BusSlotClaimFact: Fact {
    static let filledBy: [CollectorName] = [.captureBus]
    static let columnNames: ColumnNames = [
        \.first: "node",
        \.second: "other",
        \.firstEpoch: "config_epoch",
        \.secondEpoch: "other_epoch",
    ]

    /// Client address of one master.
    package var first: AddressText
    /// Client address of the other.
    package var second: AddressText
    /// Slots that both claim.
    package var slots: PublicText
    /// Slot count.
    package var slotCount: Int
    /// Config epoch of the first.
    package var firstEpoch: Int
    /// Config epoch of the other.
    package var secondEpoch: Int
    /// A frame that shows the claim.
    package var frame: Int
    /// Minimum duration of the conflict, seconds.
    package var seconds: Double
}
