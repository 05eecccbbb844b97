/// Whether a rule reports what the facts show, or a guess from counters, thresholds or patterns.
package enum Basis: String, Sendable, CaseIterable {
    /// The present state, a probe, a server's own message, or what the protocol defines.
    case observation
    /// A guess at past events or intentions; such a finding is a warning at most.
    case inference
    /// An inference whose harm is observed, so that only its cause is a guess.
    case inferredCause = "inferred_cause"
}

/// What two findings must have in common before one counts as the cause of the other.
package enum WitnessKind: String, Sendable, CaseIterable {
    /// An error code or a setting, from `topics`.
    case topic
    case command
    /// The host of a connection.
    case client
    /// The cause takes a large, measured share of the resource that runs short.
    case share
    case time
}

extension Rule {
    /// Whether its findings are a guess, which never leads to a destructive step or to a required repair.
    package var isInference: Bool { basis == .inference || basis == .inferredCause }

    /// Whether it has a command or a procedure, and not only advice.
    package var hasRepair: Bool { fixes.contains { if case .advice = $0 { false } else { true } } }
}
