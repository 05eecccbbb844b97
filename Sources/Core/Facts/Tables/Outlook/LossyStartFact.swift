package import ClusterModel

/// A server whose next start might not load all that its data files hold.
package struct LossyStartFact: Fact {
    static let filledBy: [CollectorName] = [.connect, .configFile]

    /// Address of the node.
    package var node: NodeName
    /// transactions (a bug makes it skip the transactions in its AOF), rare_transactions (the same, but only for
    /// commands such as RESTORE, which the server is not known to have run), or preload (preload-file replaces its data).
    package var cause: StartLoss
    /// The file with the default user or with preload-file; NULL if only the running server shows the cause.
    package var file: String?
    /// Line in that file.
    package var line: Int?
    /// The value of preload-file, or for transactions the ACL rules that the default user needs; NULL if that user is
    /// enabled, so that more permissions would open the server to its clients.
    package var value: String?
}

/// Why a start loses writes; see ``LossyStartFact/cause``.
package enum StartLoss: String, Sendable, FactConvertible {
    case transactions, preload
    case rareTransactions = "rare_transactions"
}
