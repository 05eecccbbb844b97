package import ClusterModel

/// What works and what fails now, after a failover and after a restart; only for running nodes.
///
/// Each subject has a row for each obstacle and gap, or else one row with neither, which means that all checks passed.
package struct OutlookFact: Fact {
    static let filledBy: [CollectorName] = [.connect]

    /// clients, failover or restart.
    package var question: Question
    /// The master that clients use or that fails, or the server that restarts.
    package var subject: NodeName
    /// What would fail: not_served, master_down, no_replica, no_votes, hidden_replica, no_candidate, sentinel_refused,
    /// no_route, data_not_loaded, shared_file, cannot_start, address_changes, role_changes, locked_out, protected_mode,
    /// rejects_writes, evicts_keys, too_many_clients, link_refused, cannot_sync, no_connection or no_persistence.
    package var obstacle: OutlookObstacle?
    /// What could not be checked, such as files_unread or settings_denied.
    package var gap: OutlookGap?
    /// The server with the obstacle or gap; for a connection, the one that opens it.
    package var node: NodeName
    /// The other end of that connection, or the other server that is involved.
    package var peer: NodeName?
    /// The setting that decides.
    package var setting: String?
    /// Its value after the event; or the address, path, user or line in question.
    package var value: String?
    /// A code for the variant of the obstacle, such as the result of a connection attempt.
    package var detail: String?
    /// 1 if the obstacle may do no harm: the keys are a cache, or the clients seem to use another path than this host.
    ///
    /// For an unverified_line, 1 if the running process has started with that line.
    package var mitigated: Bool = false
}
