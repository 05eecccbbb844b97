package import Gate
package import Localization

/// Why a requested recovery, handover, password change or upgrade can't be planned.
package struct PlanningError: Error, Refusal {
    /// Never empty.
    package let refusals: [any Refusal]

    /// The refusals, one on each line.
    package func text(in language: Language) -> String {
        refusals.map { $0.text(in: language) }.joined(separator: "\n")
    }
}

extension PlanningError {
    init(_ refusal: some Refusal) {
        self.init(refusals: [refusal])
    }

    static func requireNone(of refusals: [any Refusal]) throws(PlanningError) {
        if !refusals.isEmpty { throw PlanningError(refusals: refusals) }
    }
}
