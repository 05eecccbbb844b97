package import ClusterModel

/// The results of attempts to connect to and use a node.
///
/// Each row is one observation about one layer, from any source.
package struct ConnectionAttemptFact: Fact {
    static let filledBy: [CollectorName] = [.connect]

    /// The initiator: the address of a node, the host of a client, clients for any client, or rcdoctor.
    package var origin: String
    /// Address of the target node.
    package var target: String
    /// Purpose: \(ConnectionPurpose.glossary).
    package var purpose: ConnectionPurpose
    /// The step; each depends on those before it: \(ConnectionLayer.glossary).
    package var layer: ConnectionLayer
    /// ok, or what is wrong: \(ConnectionResult.glossary).
    package var result: ConnectionResult
    /// 1 if rcdoctor tried it, for itself or on behalf of the origin; 0 if it was only reported.
    package var probed: Bool
    /// Seconds in this state; NULL if unknown.
    package var sinceSeconds: Int?
    /// How many seconds ago it was seen: 0 for now, NULL if unknown.
    package var ageSeconds: Int?
    /// How often it was seen; NULL if not counted.
    package var count: Int?
    /// The node and command, or other source, that reported it.
    package var source: String
    /// Verbatim text.
    package var text: String?
}

/// A connection that is currently broken, with its cause: the lowest layer that fails.
///
/// One row for each origin, target and purpose; no rows while all connections work.
package struct BrokenConnectionFact: Fact {
    static let filledBy: [CollectorName] = [.connect]

    /// The initiator, as in connection_attempt.
    package var origin: String
    /// Address of the target node.
    package var target: String
    /// Purpose, as in connection_attempt.
    package var purpose: ConnectionPurpose
    /// Lowest layer that fails.
    package var layer: ConnectionLayer
    /// What is wrong there, as in connection_attempt.
    package var result: ConnectionResult
    /// 1 if rcdoctor tried it.
    package var probed: Bool
    /// For how many seconds the connection has been broken; NULL if unknown.
    package var sinceSeconds: Int?
    /// How often this was seen; NULL if not counted.
    package var count: Int?
    /// Highest layer that is known to work; NULL if none is.
    package var holds: ConnectionLayer?
    /// The end whose host has a firewall that drops these packets; NULL if none is known.
    package var filterNode: NodeName?
    /// The firewall rule.
    package var filter: String?
    /// The node and command, or other source, that reported it.
    package var source: String
    /// Verbatim text.
    package var text: String?
}
