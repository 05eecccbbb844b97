package import ClusterModel

/// Each other Sentinel as a Sentinel sees it.
package struct SentinelPeerFact: Fact {
    static let filledBy: [CollectorName] = [.sentinel]
    static let indexes = [["node", "name"]]
    static let columnNames: ColumnNames = [\.helloAgeMilliseconds: "hello_age_ms"]

    /// Address of the Sentinel.
    package var node: NodeName
    /// Name under which both monitor the master.
    package var name: String
    /// Address of the other one, as used in other tables.
    package var peer: NodeName
    /// Its ID.
    package var peerID: AddressText?
    /// 1 if this Sentinel reports that the other one is down.
    package var down: Bool
    /// Time since its last hello, milliseconds.
    package var helloAgeMilliseconds: Int?
    /// 1 if its last reply to a PING was an error.
    package var repliesWithError: Bool?
}
