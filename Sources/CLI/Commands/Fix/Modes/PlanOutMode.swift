import Localization

/// `--plan-out`: shows the plan for running nodes, and saves it for a review.
struct PlanOutMode: FixMode {
    let command: FixCommand
    let path: String
    let option: FixOption? = .planOut
    let acceptedOptions = FixOption.confirming.union(FixOption.planning)

    func run() async throws {
        // A saved plan is later compared verbatim with a fresh one.
        let planning = try FixPlanning(command, language: .english)
        switch try FixSubject(command) {
        case .files: throw FixSubject.filesError
        case .snapshot: throw FixSubject.snapshotError(command)
        case .nodes: try await planning.offerPlan(for: planning.examineNodes(), savingTo: path)
        }
    }
}
