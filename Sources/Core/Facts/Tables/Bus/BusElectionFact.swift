/// Failover attempts by replicas, as seen on the bus.
package struct BusElectionFact: Fact {
    static let filledBy: [CollectorName] = [.captureBus]
    static let columnNames: ColumnNames = [\.isManual: "manual"]

    /// The replica that asks for votes.
    package var node: AddressText
    /// Its ID.
    package var id: AddressText
    /// Current epoch of its request; its config epoch if it wins.
    package var epoch: Int
    /// Address of the master that it tries to replace.
    package var master: AddressText?
    /// ID of that master.
    package var masterID: AddressText?
    /// 1 for a manual failover, which requests votes while the master is up.
    package var isManual: Bool
    /// Time of the master's last message before the election, RFC 3339 in UTC.
    package var masterHeardAt: PublicText?
    /// Its frame number.
    package var masterHeardFrame: Int?
    /// Time of its first request.
    package var askedAt: PublicText
    /// Its frame number, as in Wireshark.
    package var askedFrame: Int
    /// The capture.
    package var file: PathText
    /// Vote requests seen, one per recipient.
    package var requests: Int
    /// Votes that were captured; others may not have passed the capture point.
    package var votes: Int
    /// Slot-owning masters seen earlier.
    package var masters: Int?
    /// Votes needed to win.
    package var majority: Int?
    /// won, lost (it retried, or another node claimed the slots), or open at the end of the capture.
    package var outcome: PublicText
    /// Time of the outcome.
    package var endedAt: PublicText?
    /// Its frame number.
    package var endedFrame: Int?
    /// Seconds from the first request to the outcome.
    package var seconds: Double?
}
