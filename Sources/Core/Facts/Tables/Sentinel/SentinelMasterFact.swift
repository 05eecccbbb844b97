package import ClusterModel

/// Each master as each Sentinel sees it.
package struct SentinelMasterFact: Fact {
    static let filledBy: [CollectorName] = [.sentinel]
    static let indexes = [["node", "name"], ["master"], ["name"]]
    static let columnNames: ColumnNames = [
        \.downAfterMilliseconds: "down_after_ms",
        \.failoverTimeoutMilliseconds: "failover_timeout_ms",
        \.replyAgeMilliseconds: "reply_age_ms",
        \.okReplyAgeMilliseconds: "ok_reply_age_ms",
        \.downMilliseconds: "down_ms",
    ]

    /// Address of the Sentinel.
    package var node: NodeName
    /// Name under which it monitors the master.
    package var name: String
    /// Address of the master, as used in other tables.
    package var master: NodeName
    /// Host as the Sentinel has it.
    package var host: AddressText
    /// Port as the Sentinel has it.
    package var port: Int
    /// All flags, for example `master,s_down`.
    package var flags: PublicText
    /// 1 if this Sentinel reports that it is down.
    package var down: Bool
    /// 1 if a quorum of Sentinels agrees that it is down.
    package var agreedDown: Bool
    /// master or slave, as the server last reported.
    package var roleReported: PublicText?
    /// How many Sentinels must agree that it is down.
    package var quorum: Int?
    /// Sentinels that this one knows for it, itself included; NULL if the Sentinel is predicted from its file.
    package var sentinels: Int?
    /// Replicas that it knows.
    package var replicas: Int
    /// 1 if a failover could be agreed upon now.
    package var hasQuorum: Bool?
    /// The reply to SENTINEL CKQUORUM.
    package var quorumWord: MessageText?
    /// Milliseconds without a reply before it is considered down.
    package var downAfterMilliseconds: Int?
    /// failover-timeout, milliseconds.
    package var failoverTimeoutMilliseconds: Int?
    /// Replicas that sync with a new master at the same time.
    package var parallelSyncs: Int?
    /// Epoch of the last failover.
    package var configEpoch: Int?
    /// State of the failover in progress.
    package var failoverState: PublicText?
    /// Time since the last reply to a PING, including errors, milliseconds.
    package var replyAgeMilliseconds: Int?
    /// Time since the last valid reply, milliseconds: if reply_age_ms is lower, the server is rejecting this Sentinel.
    package var okReplyAgeMilliseconds: Int?
    /// How long this Sentinel has marked it down, milliseconds; NULL if it is up.
    package var downMilliseconds: Int?
    /// Script that is called for events.
    package var notificationScript: PathText?
    /// Script that is called for a new master.
    package var reconfigurationScript: PathText?
    /// 1 if the Sentinel is predicted from files that may not describe all replicas.
    package var mayLackReplicas: Bool?
}
