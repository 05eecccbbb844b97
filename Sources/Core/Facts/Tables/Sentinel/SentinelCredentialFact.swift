package import ClusterModel

/// The credentials that a Sentinel is configured to send to the servers of a group, or to other Sentinels.
///
/// No command shows auth-user and auth-pass, but a Sentinel writes each change to its config file at once.
package struct SentinelCredentialFact: Fact {
    static let filledBy: [CollectorName] = [.sentinel, .configFile]

    /// Address of the Sentinel.
    package var node: NodeName
    /// live, or the path of the config file.
    package var origin: PathText
    /// Name of the monitored master for auth-user and auth-pass; NULL for sentinel-user and sentinel-pass.
    package var name: String?
    /// Name of the user, if one is set.
    package var user: UserNameText?
    /// 1 if the password is set.
    package var isSet: Bool
    /// Number of the password, as in the table secret; NULL if the password is not set or can't be compared.
    package var valueNo: Int?
}
