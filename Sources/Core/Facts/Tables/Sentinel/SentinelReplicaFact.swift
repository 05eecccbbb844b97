package import ClusterModel

/// Each replica as each Sentinel sees it.
package struct SentinelReplicaFact: Fact {
    static let filledBy: [CollectorName] = [.sentinel]
    static let indexes = [["node", "name"]]
    static let columnNames: ColumnNames = [
        \.linkDownMilliseconds: "link_down_ms",
        \.replyAgeMilliseconds: "reply_age_ms",
        \.okReplyAgeMilliseconds: "ok_reply_age_ms",
        \.masterRoleMilliseconds: "master_role_ms",
    ]

    /// Address of the Sentinel.
    package var node: NodeName
    /// Name under which it monitors the master.
    package var name: String
    /// Address of the replica, as used in other tables.
    package var replica: NodeName
    /// Host under which the Sentinel lists the replica; one replica may have several entries.
    package var host: AddressText?
    /// Address of the master that the replica replicates from, as self-reported.
    package var master: NodeName?
    /// 1 if this Sentinel reports that the replica is down.
    package var down: Bool
    /// ok or err: the replica's link to its master.
    package var linkStatus: PublicText?
    /// replica-priority; 0 is never promoted.
    package var priority: Int?
    /// Replication offset, bytes.
    package var offset: Int?
    /// 1 if it has replied to this Sentinel at least once since the Sentinel started.
    package var heard: Bool?
    /// For how long the replica has had no link to its master, milliseconds: a stale replica is not promoted.
    package var linkDownMilliseconds: Int?
    /// Time since the last reply to a PING, including errors, milliseconds.
    package var replyAgeMilliseconds: Int?
    /// Time since the last valid reply, milliseconds.
    package var okReplyAgeMilliseconds: Int?
    /// For how long the server has told this Sentinel that it is a master, milliseconds; NULL if it is a replica.
    package var masterRoleMilliseconds: Int?
}
