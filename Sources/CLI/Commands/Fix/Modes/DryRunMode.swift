import ArgumentParser

/// Shows the plan for running nodes, config files or a snapshot.
struct DryRunMode: FixMode {
    let command: FixCommand
    let option: FixOption? = nil
    let acceptedOptions = FixOption.confirming.union(FixOption.planning)

    func validate() throws {
        guard try command.flags.save != nil || !command.flags.files().isEmpty else { return }
        throw ValidationError("--save and --report need --apply. For the current state, use rcdoctor scan")
    }

    func run() async throws {
        let planning = try FixPlanning(command, language: command.flags.languageFlags.language)
        switch try FixSubject(command) {
        case .files(let files): try await planning.repair(files)
        case .snapshot(let snapshot): try await planning.showPlan(for: snapshot)
        case .nodes: try await planning.offerPlan(for: planning.examineNodes())
        }
    }
}
