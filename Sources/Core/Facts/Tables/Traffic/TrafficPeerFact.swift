/// Totals per client host and node.
package struct TrafficPeerFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]
    static let indexes = [["client"]]

    /// Host of the client.
    package var client: AddressText
    /// Address of the node.
    package var node: AddressText
    /// Connections.
    package var connections: Int
    /// Connections that closed after at most two commands.
    package var shortLived: Int
    /// Connections that a RST ended.
    package var resets: Int
    /// Requests.
    package var commands: Int
    /// Replies that were MOVED or ASK.
    package var redirects: Int
    /// CLUSTER SLOTS, SHARDS and NODES, by which clients learn the map.
    package var mapReads: Int
}
