/// Cluster-wide slot coverage, from the masters' own messages at the end of the capture; one row.
package struct BusCoverageFact: Fact {
    static let filledBy: [CollectorName] = [.captureBus]

    /// Slots not claimed by any master, ignoring masters marked as failed.
    package var missing: PublicText
    /// Slot count.
    package var missingCount: Int
    /// Slot-owning masters seen sending.
    package var masters: Int
    /// Masters only mentioned by others: their slots are unknown.
    package var unheard: Int
    /// Frame of the last message considered.
    package var frame: Int
}
