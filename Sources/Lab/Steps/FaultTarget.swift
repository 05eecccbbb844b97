/// The nodes that a fault targets, selected by role so that the fault catalogue needs no addresses.
package enum FaultTarget: String, Sendable, CaseIterable {
    /// The first master that has a replica.
    case master
    /// The first replica of that master.
    case replica
    /// All replicas of that master.
    case masterReplicas
    /// Another master with a replica, and that replica.
    case other
    case otherReplica
    /// The last master, and the replica of the last shard: simultaneous faults don't collide there.
    case last
    case lastReplica
    case masters
    case replicas
    case all
    /// All but `master`.
    case rest
    /// A seventh server that a fault has started.
    case extra
}

/// What to scan in order to detect a fault.
package enum FaultQuery: Sendable {
    /// Any node that responds.
    case anybody
    /// Any node, plus these nodes by address, because they can no longer be discovered through the cluster.
    case also(FaultTarget)
    /// A node that the cluster lists incorrectly is queried directly.
    case only(FaultTarget)
    /// Any node, without inspecting this host, which would reveal that all nodes share it.
    case remote
    /// The lab's directory: its config files and nodes.conf, for stopped nodes.
    case files
}
