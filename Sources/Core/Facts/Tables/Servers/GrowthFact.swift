package import ClusterModel

/// Memory or connections of a node that grow steadily, over the scans of a watch or a measurement of `why`.
///
/// A rise that slows down, as in a warm-up, and one that stays below an earlier peak, as in a sawtooth, give no row.
package struct GrowthFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: NodeName
    /// memory, connections or buffer (the largest output buffer of one connection).
    package var resource: PublicText
    /// Bytes or connections now.
    package var amount: Int
    /// maxmemory or maxclients; NULL if there is none.
    package var maximum: Int?
    /// Increase per minute.
    package var perMinute: Int
    /// Seconds until the maximum at this rate.
    package var secondsLeft: Int?
    /// For how long it was observed, seconds.
    package var seconds: Int
    /// For a buffer: the host of its client.
    package var clientHost: AddressText?
    /// For a buffer: the kind of its client, as in `client`.
    package var clientKind: PublicText?
}
