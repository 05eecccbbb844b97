package import ClusterModel

/// An ACL user, from the running node or its aclfile.
///
/// Passwords and their hashes are not here.
package struct ACLUserFact: Fact {
    static let filledBy: [CollectorName] = [.aclUsers, .aclFile, .configFile]
    static let indexes = [["node", "user"]]

    /// Address of the node.
    package var node: NodeName
    /// live, or the path of the aclfile or config file.
    package var origin: PathText
    /// Line in that file, NULL for live.
    package var line: Int?
    /// Name of the user.
    package var user: UserNameText
    /// 1 if the user is enabled.
    package var isOn: Bool?
    /// 1 if any password is accepted.
    package var nopass: Bool?
    /// How many passwords it has.
    package var passwords: Int?
    /// Number of the distinct set of passwords within this run: equal numbers are equal sets.
    ///
    /// NULL if it has none.
    package var passwordNo: Int?
    /// Its command rules, in the order in which they apply.
    package var commands: PatternText?
    /// Its key patterns and their permissions.
    package var keys: PatternText?
    /// Its channel patterns.
    package var channels: PatternText?
    /// Its database rule, such as db=0,2 (Valkey 9.1+); NULL if all databases are allowed.
    package var databases: PublicText?
    /// Number of additional selectors (7.0+) and roles (Valkey 9.2+).
    package var selectors: Int?
    /// Number that identifies its full rule set within this run, passwords included: equal numbers are equal users.
    package var rulesNo: Int
    /// 1 if its command rules allow what every replica needs; see the table authentication for a specific replica.
    package var canReplicate: Bool?
    /// 1 if its channel patterns cover the channel on which Sentinels find each other (6.2+).
    ///
    /// NULL if that depends on acl-pubsub-default.
    package var hearsSentinels: Bool?
    /// 1 if its command rules allow a command of the category dangerous.
    package var dangerous: Bool?
}
