/// Commands after which request and reply do not simply alternate, or whose arguments matter.
enum SpecialCommand: UInt8 {
    case none
    /// Answered once for each channel.
    case subscribe, unsubscribe
    case monitor, multi, exec, reset, hello, auth
    case client, config, acl, cluster
    /// CLUSTER SLOTS or SHARDS: the reply is read.
    case slotMap
    /// The connection may become a replication stream.
    case psync, sync, replconf
    /// Its delay doesn't count as latency.
    case blocking
    /// Blocks, but only while replicas are missing or behind, so its time is worth knowing.
    case wait
    /// Blocks only with certain arguments.
    case mayBlock
    case migrate, quit, expireAt, select
    case publish
    /// The reply of a replica is read.
    case info
    /// Used between Sentinels.
    case sentinel
    /// For administrators.
    case admin

    /// Whether the command can authenticate its connection.
    var authenticates: Bool {
        switch self {
        case .auth, .hello: true
        default: false
        }
    }
}
