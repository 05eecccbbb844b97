/// Failover attempts by replicas, as seen on the bus.
package struct BusElectionFact: Fact {
    static let filledBy: [CollectorName] = [.captureBus]

    /// The replica that asks for votes.
    package var node: String
    /// Its id.
    package var id: String
    /// Current epoch of its request; its config epoch if it wins.
    package var epoch: Int
    /// Address of the master whose slots it wants.
    package var master: String?
    /// Id of that master.
    package var masterID: String?
    /// 1 if an operator started it: votes are asked for although the master is up.
    package var isManual: Bool  // manual
    /// When the master was last heard before that, RFC 3339 in UTC.
    package var masterHeardAt: String?
    /// Its frame number.
    package var masterHeardFrame: Int?
    /// Time of its first request.
    package var askedAt: String
    /// Its frame number, as in Wireshark.
    package var askedFrame: Int
    /// The capture.
    package var file: String
    /// Requests that were seen, one per member that was asked.
    package var requests: Int
    /// Masters that voted for it.
    package var votes: Int
    /// Slot-owning masters seen earlier.
    package var masters: Int?
    /// Votes needed to win.
    package var majority: Int?
    /// won, lost (it asked again, or another took the slots), or open at the end of the capture.
    package var outcome: String
    /// When that was seen.
    package var endedAt: String?
    /// Its frame number.
    package var endedFrame: Int?
    /// Seconds from the first request to that.
    package var seconds: Double?
}
