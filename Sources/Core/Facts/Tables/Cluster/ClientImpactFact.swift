package import ClusterModel

/// Whether clients can read and write each shard or replication group; unassigned slots have a row without a master.
package struct ClientImpactFact: Fact {
    static let filledBy: [CollectorName] = [.connect]
    static let columnNames: ColumnNames = [\.group: "group_name"]

    /// Address of the master to which clients are sent.
    package var master: NodeName?
    /// Name under which Sentinels monitor the master.
    package var group: String?
    /// Slots, as ranges; NULL outside a cluster.
    package var slots: String?
    /// 1 if the master serves reads; NULL if that is unknown.
    package var readable: Bool?
    /// 1 if the master accepts writes; NULL if that is unknown.
    package var writable: Bool?
    /// Why requests fail: unassigned, down, unresponsive, loading, busy, cluster_down, not_master, paused, save_failed,
    /// too_few_replicas or out_of_memory.
    package var reason: OutageReason?
    /// 1 if no replica could be promoted, or there are too few votes; 0 where no automatic failover is configured.
    package var lacksFailover: Bool
}
