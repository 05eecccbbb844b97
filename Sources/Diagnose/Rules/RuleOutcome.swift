package import RuleFormat

/// How many hosts a cluster has, and how many were examined locally.
package struct HostCount: Sendable, Hashable {
    package let seen: Int
    package let all: Int

    package init(seen: Int, all: Int) {
        self.seen = seen
        self.all = all
    }
}

/// A rule's result on one store of facts.
package struct RuleOutcome: Sendable {
    package enum Status: Sendable {
        /// Its rows are findings.
        case fired([ResultRow])
        /// Evaluated, nothing found.
        case clean
        /// Not evaluated on this cluster, for this reason.
        case notEvaluated(String)
        /// The rule failed; the scan continues.
        case broken(String)

        /// Replaces `clean` for pasted text, which can prove a fault but not its absence.
        package static let notInText = notEvaluated(EvaluationScope.pastedTextReason)
    }

    package let rule: Rule
    package var status: Status
    /// For a host rule: how many of the cluster's hosts it covered.
    package var hosts: HostCount?
    /// Whether its queries about the replies of nodes were all evaluated; nil if it has none for this topology.
    package let coversNodes: Bool?

    package init(rule: Rule, status: Status, hosts: HostCount? = nil, coversNodes: Bool? = nil) {
        self.rule = rule
        self.status = status
        self.hosts = hosts
        self.coversNodes = coversNodes
    }

    var isEvaluated: Bool { if case .clean = status { true } else { !rows.isEmpty } }

    package var rows: [ResultRow] {
        if case .fired(let rows) = status { rows } else { [] }
    }
}
