package import ClusterModel

/// Data missing from a load measurement, with the reason.
package struct MeasurementGapFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: NodeName
    /// no_answer, skipped (too many nodes), reset (its counters fell in each attempt), refused or too_many_clients.
    package var reason: MeasurementGap
    /// The command that was refused, in capitals.
    package var command: PublicText?
}
