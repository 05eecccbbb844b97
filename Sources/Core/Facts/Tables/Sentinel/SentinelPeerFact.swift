/// Each other Sentinel as a Sentinel sees it.
package struct SentinelPeerFact: Fact {
    static let filledBy: [CollectorName] = [.sentinel]

    /// Address of the Sentinel.
    package var node: String
    /// Name under which both monitor the master.
    package var name: String
    /// Address of the other one, as other tables call it.
    package var peer: String
    /// Its id.
    package var peerID: String?
    /// 1 if this Sentinel thinks that the other one is down.
    package var down: Bool
    /// Time since its last hello, milliseconds.
    package var helloAgeMilliseconds: Int?  // hello_age_ms
}
