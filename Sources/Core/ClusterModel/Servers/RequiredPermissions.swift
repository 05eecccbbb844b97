/// The ACL permissions that one kind of connection between servers needs.
package struct RequiredPermissions: Sendable {
    /// Command names as in ACL rules, such as `config|rewrite`.
    package private(set) var commands: [String]
    private var usesSentinelChannel = false
    private var writesKeys = false

    /// The commands with which a slot migration transfers the keys of the basic data types.
    private static let writeCommands = ["set", "rpush", "sadd", "zadd", "hmset", "xadd", "pexpireat", "del"]

    /// What a replica needs on its master.
    ///
    /// PING is not needed: the replica sends it before AUTH, and tolerates an error. Without REPLCONF, the link comes up,
    /// but the master gets no acknowledgements (Redis 6.2.6 to 8.8.0, Valkey 9.1.0). The same holds without PSYNC if
    /// the user may run SYNC, so that WAIT never counts the replica (Valkey 9.1.0).
    ///
    /// - Parameter usesDualChannel: whether both servers enable dual-channel replication, in which case the replica
    ///   requests a full sync with SYNC (Valkey 9.1.0).
    package static func replication(usesDualChannel: Bool = false) -> Self {
        Self(commands: ["psync", "replconf"] + (usesDualChannel ? ["sync"] : []))
    }

    /// What a Sentinel needs to monitor a server, and to change its role.
    ///
    /// - Parameter sentinel: the version of the Sentinel. Valkey 9.0.0 sends FAILOVER ABORT in the transaction that
    ///   changes a role, so a denial of that command aborts the transaction.
    package static func monitoring(by sentinel: ServerVersion?) -> Self {
        var commands = [
            "ping", "info", "publish", "subscribe", "multi", "exec", "slaveof", "config|rewrite", "client|kill",
        ]
        if sentinel == ServerVersion(.valkey, major: 9, minor: 0, patch: 0) { commands.append("failover") }
        return Self(commands: commands, usesSentinelChannel: true)
    }

    /// What a Sentinel needs on another Sentinel.
    ///
    /// Without `is-master-down-by-addr`, every Sentinel reports a dead master as sdown, and none as odown (Redis 6.2
    /// and 8.6). Valkey 9.1.0 also sends this name, which `+sentinel|is-primary-down-by-addr` does not permit.
    package static let voting = Self(commands: ["ping", "sentinel|is-master-down-by-addr"])

    /// What the source of CLUSTER MIGRATESLOTS needs on the target (Valkey 9.1.0).
    package static let migration = Self(commands: ["cluster|syncslots", "select"], writesKeys: true)

    /// Returns the rules of ACL SETUSER that would grant what the user lacks; selectors are not considered.
    package func missing(from user: ACLRules) -> [String] {
        var rules = commands.filter { !user.allows($0) }.map { "+\($0)" }
        if usesSentinelChannel, !user.allowsSentinelChannel { rules.append("allchannels") }
        guard writesKeys else { return rules }
        if !Self.writeCommands.allSatisfy(user.allows) { rules.append("+@write") }
        if Set(user.keys).isDisjoint(with: ["~*", "%W~*"]) { rules.append("~*") }
        return rules
    }
}
