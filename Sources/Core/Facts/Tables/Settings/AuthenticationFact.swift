package import ClusterModel

/// Whether a connection would be accepted if it were opened now, and may run the commands that it needs.
///
/// An open connection proves nothing, because it survives any change of its user except ACL DELUSER. Among more than 16
/// possible targets with the same users, one stands for all if they accept the origin, and 16 are listed if they refuse.
package struct AuthenticationFact: Fact {
    static let filledBy: [CollectorName] = [.config, .aclUsers, .sentinel, .configFile]

    /// Address of the node that connects; the host of a Sentinel that was not queried; or "clients".
    package var origin: NodeName
    /// Address of the node that receives the connection.
    package var target: NodeName
    /// replication, sentinel_server, sentinel_peer, migration (CLUSTER MIGRATESLOTS of Valkey), or client (a client
    /// with the password that most masters accept for the default user).
    package var purpose: AuthenticationPurpose
    /// running, or saved (after both nodes have restarted from their files).
    ///
    /// A stopped node has the settings of its files in both variants.
    package var variant: SettingsVariant
    /// current (the connection is needed now), failover (needed after a failover), other_shard (needed after a change
    /// of the cluster's layout), or identical (the target stands for any server with the same config file).
    package var relation: ConnectionRelation
    /// For a Sentinel, the name of the monitored master.
    package var name: String?
    /// The user that the connection would authenticate as, if known.
    package var user: String?
    /// accepted, no_password (one is needed), no_password_wanted (the target has none, and rejects AUTH),
    /// wrong_password, unknown_user, user_off (the user is disabled), no_permission, or unknown.
    package var result: AuthenticationResult
    /// For no_permission, the rules that the user lacks, in the syntax of ACL SETUSER.
    package var missing: String?
    /// 1 if the open connection of this Sentinel gets only errors.
    ///
    /// A Sentinel does not authenticate such a connection again, even if a new one would be accepted.
    package var failing: Bool = false
}
