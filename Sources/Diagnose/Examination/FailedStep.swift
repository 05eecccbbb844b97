package import ClusterModel

/// A step of a repair that has failed, as its journal records it.
package struct FailedStep: Sendable, Hashable, Codable {
    package let node: NodeName
    /// The command as plans show it, without passwords.
    package let command: String
    /// Its guards as JSON; with other guards, the same command belongs to the plan for another state.
    package let guards: [String]
    /// The error that the step reported.
    package let reason: String
    /// Whether the step was confirmed as destructive.
    package let wasDestructive: Bool
    /// The ID of the finding that explains the failure; nil if none does.
    package let cause: String?

    package init(
        node: NodeName,
        command: String,
        guards: [String],
        reason: String,
        wasDestructive: Bool,
        cause: String?
    ) {
        self.node = node
        self.command = command
        self.guards = guards
        self.reason = reason
        self.wasDestructive = wasDestructive
        self.cause = cause
    }
}
