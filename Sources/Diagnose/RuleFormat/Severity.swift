/// How bad a finding is, by its consequence.
package enum Severity: String, Sendable, CaseIterable, Comparable, Codable {
    /// Worth improving.
    case notice
    /// A foreseeable event will cause a failure.
    case warning
    /// Something is broken.
    case error
    /// Data or availability is being lost now.
    case critical

    package static func < (left: Severity, right: Severity) -> Bool {
        left.rank < right.rank
    }

    private var rank: Int {
        switch self {
        case .notice: 0
        case .warning: 1
        case .error: 2
        case .critical: 3
        }
    }
}

/// What carrying out a repair step may cost.
package enum Risk: String, Sendable, CaseIterable, Comparable, Codable {
    /// Runs online, can be undone, and does not affect clients.
    case safe
    /// Moves ownership, roles or data, or drops connections.
    case disruptive
    /// Something may be permanently lost.
    case destructive
    /// Only a person can do it.
    case manual

    package static func < (left: Risk, right: Risk) -> Bool {
        left.rank < right.rank
    }

    private var rank: Int {
        switch self {
        case .safe: 0
        case .disruptive: 1
        case .destructive: 2
        case .manual: 3
        }
    }
}

/// How urgent a rule's findings are; problems of equal severity are sorted in the order of these cases.
package enum Harm: String, Sendable, CaseIterable {
    /// Repairing another problem first would lose data.
    case loss
    /// An incident.
    case now
    /// A risk.
    case later
    /// A published risk of the software version, which is unrelated to the state of the deployment.
    case advisory
}

/// Work that rcdoctor refuses while a rule has a finding, whatever its severity and the operator's mutes are.
package enum BlockedWork: String, Sendable, CaseIterable {
    /// Every change of the servers, because any repair could lose data.
    case repairs
    /// Planned failovers, and stopping any node.
    case maintenance
    /// Changes of members, roles and slots, which would make the finding's first subject exit.
    case topology
    /// A planned failover to the finding's first subject.
    case promotion
    /// Starting a stopped server that the finding names.
    case start
    /// Restarting the finding's first subject.
    case restart
    /// Restarting any node.
    case anyRestart = "any_restart"
    /// A backup that makes any server overwrite its RDB file.
    case save
    /// Planning an upgrade of servers whose ACL rules the new version rejects.
    case upgrade
}
