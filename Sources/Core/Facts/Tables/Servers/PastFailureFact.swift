package import ClusterModel

/// A failure that ACL LOG or the log has recorded, but that has not recurred for at least two seconds.
///
/// These records outlast a repair. A rule that reads them has `confirm: 2s`, and reports a past failure as a warning at
/// most: the client may only be waiting for its next attempt.
package struct PastFailureFact: Fact {
    static let filledBy: [CollectorName] = [.aclLog, .serverLog]

    /// Address of the node.
    package var node: NodeName
    /// The table with the record: acl_log or log_event.
    package var source: String
    /// The reason in ACL LOG, or the kind of log line.
    package var name: String
    /// For ACL LOG: the client's host if the reason is auth, and otherwise the user.
    package var client: String?
    /// What shows that a failure to authenticate has ended: member (a replica or Sentinel on that host has
    /// authenticated as that user since) or client (another connection has); otherwise NULL.
    package var endedBy: String?
}
