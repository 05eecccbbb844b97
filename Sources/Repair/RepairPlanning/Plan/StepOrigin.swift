/// Why a step is in a plan.
package enum StepOrigin: Sendable, Hashable {
    /// A change that the operator has asked for; plans and journals store the raw value.
    package enum Request: String, Sendable {
        case replaceLostNodes = "--gone"
        case drain = "--drain"
        case spread = "--spread"
        case failover
        case set
        case persist
        case rebalance
        /// The step saves the keys that other steps have migrated.
        case save
        case setPassword = "--new-password-file"
        case retirePassword = "--retire"
        /// The step finishes what an interrupted run has begun.
        case resume = "--resume"
        case undo = "--undo"
    }

    /// The step repairs a finding of this rule.
    case rule(id: String)
    case request(Request)

    /// Reads the label that a plan or a journal has stored.
    init(label: String) {
        self = Request(rawValue: label).map(StepOrigin.request) ?? .rule(id: label)
    }

    /// The ID of the rule, or the option.
    package var label: String {
        switch self {
        case .rule(let id): id
        case .request(let request): request.rawValue
        }
    }

    /// Whether the step has no finding, so that a scan can't show it to be unnecessary.
    package var isRequest: Bool { if case .request = self { true } else { false } }
}
