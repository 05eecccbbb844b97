/// Two masters that claim the same slots or the same config epoch, or two servers with the same node ID, according to
/// their own messages.
package struct BusCollisionFact: Fact {
    static let filledBy: [CollectorName] = [.captureBus]

    /// slots, config_epoch or node_id.
    package var kind: PublicText
    /// Address of the first node.
    package var node: AddressText
    /// Its node ID, the lower of the two.
    package var id: AddressText
    /// Address of the second node.
    package var otherNode: AddressText
    /// Its ID.
    package var otherID: AddressText
    /// Slots that both claimed at any point.
    package var slots: PublicText?
    /// Slot count.
    package var slotCount: Int?
    /// The config epoch.
    package var epoch: Int?
    /// Start time, RFC 3339 in UTC.
    package var sinceAt: PublicText
    /// Frame in which the second claim was seen.
    package var sinceFrame: Int
    /// The capture.
    package var file: PathText
    /// End time; NULL if ongoing at the end of the capture.
    package var untilAt: PublicText?
    /// Its frame number.
    package var untilFrame: Int?
    /// Duration, seconds.
    ///
    /// A few hundred milliseconds is normal during a failover.
    package var seconds: Double?
}
