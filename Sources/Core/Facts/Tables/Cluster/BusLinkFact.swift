package import ClusterModel

/// A connection of the cluster bus, as CLUSTER LINKS shows it (7.0+).
package struct BusLinkFact: Fact {
    static let filledBy: [CollectorName] = [.busLinks]
    static let columnNames: ColumnNames = [\.ageMilliseconds: "age_ms"]

    /// Address of the node that shows it.
    package var observer: NodeName
    /// Node ID of the other end.
    package var peerID: AddressText
    /// Address of the other end; NULL if the node ID is unknown.
    package var peer: NodeName?
    /// to (made by the observer) or from (accepted by it).
    package var direction: PublicText
    /// 1 once established, 0 while the observer waits for a response to its SYN.
    package var made: Bool?
    /// Age of the connection, milliseconds.
    package var ageMilliseconds: Int?
    /// Bytes allocated for the send buffer.
    package var bufferBytes: Int?
    /// Bytes waiting to be sent.
    package var waitingBytes: Int?
}
