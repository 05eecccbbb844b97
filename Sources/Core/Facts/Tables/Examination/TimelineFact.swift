package import ClusterModel

/// Events from logs and captures, oldest first.
package struct TimelineFact: Fact {
    static let filledBy: [CollectorName] = [.serverLog, .captureReplication]

    /// Address of the server.
    package var node: NodeName
    /// master, replica or sentinel: the role at that time.
    package var role: Role
    /// started, stopped, crashed, demoted, promoted, full-sync, synced, link-lost, login-refused, save-failed, saved,
    /// marked-down, marked-up, cluster-down, cluster-up, master-switched, sentinel-id, sentinel-found, tilt, new-id, or
    /// failed for any other warning.
    package var kind: String
    /// Address or ID of the other server.
    package var peer: String?
    /// Why a link was lost: timeout, buffer, or dropped (by a replica that had acknowledged nothing); for failed, the kind
    /// of log_event.
    package var reason: String?
    /// For a full sync with a different replication ID, the replica's previous offset; for a completed sync, the keys
    /// loaded.
    package var amount: Int?
    /// Time, RFC 3339 as far as the source allows.
    package var at: String
    /// The same in seconds, on the clock of its log; NULL in a capture.
    package var seconds: Int?
    /// How long ago, or how long before the end of a log that was pasted; NULL in a capture.
    package var ageSeconds: Int?
    /// Path of the log; NULL in a capture.
    package var file: String?
    /// Frame of the capture.
    package var frame: Int?
    /// The log's message, secrets and key names removed.
    package var text: String?
}
