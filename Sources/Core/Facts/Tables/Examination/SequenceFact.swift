package import ClusterModel

/// A series of related timeline events that no later event has resolved.
package struct SequenceFact: Fact {
    static let filledBy: [CollectorName] = [.serverLog, .captureReplication]

    /// sync-loop, empty-copy, tilt-loop, shared-id (Sentinels) or peers-unanswered (a Sentinel marks down every peer
    /// that it discovers).
    package var kind: String
    /// The replica, or the Sentinel.
    package var node: NodeName
    /// Its master, the shared ID, or the first of the other Sentinels.
    package var peer: String?
    /// How many full syncs, TILTs or Sentinels.
    package var count: Int
    /// Why the links of a sync loop were lost, if that is the same for all; see timeline.
    package var reason: String?
    /// Time of the first event, RFC 3339 as far as the source allows.
    package var firstAt: String
    /// Time of the last one.
    package var lastAt: String
    /// Path of the log; NULL in a capture.
    package var file: String?
    /// Frame of the first event.
    package var firstFrame: Int?
    /// Frame of the last one.
    package var lastFrame: Int?
    /// How long ago the last one was; see timeline.
    package var ageSeconds: Int?
    /// The last warning of the log during a sync loop.
    package var text: String?
}
