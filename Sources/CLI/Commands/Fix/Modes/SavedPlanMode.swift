import ClusterModel
import Localization
import RepairExecution
import RepairPlanning
import RuleLoading

/// `--plan`: shows or applies a saved plan, if it is still the plan for its nodes.
struct SavedPlanMode: FixMode {
    let command: FixCommand
    let path: String
    let option: FixOption? = .plan
    let acceptedOptions = FixOption.confirming.union([.apply, .keepBoth])

    func run() async throws {
        // The saved plan is in English, and is compared verbatim.
        let book = try RuleBook(command.ruleFlags, language: .english)
        let cluster = try ClusterOptions(command.targets, flags: command)
        let saved = try read(for: cluster)
        var run = try await ApplyRun(command, cluster: cluster, book: book)
        run.scanner.prepare(for: saved.plan.request)
        let examination = try await run.scanner.examine(saved.targets.compactMap { Endpoint($0) })
        let request = run.begin(saved.plan.request, in: examination, isDryRun: !command.apply)
        let fresh = try RepairSession.refusing { try request.plan(in: examination) }
        try saved.requireMatch(with: fresh, in: examination, path: path)
        run.isReviewed = true
        try await command.offer(fresh, of: examination, to: run)
    }

    private func read(for cluster: ClusterOptions) throws -> SavedPlan {
        guard command.targets.allSatisfy({ $0 == cluster.entry?.name }) else {
            throw CommandError(.usage, "--plan reads the node addresses from a file. Do not specify nodes.")
        }
        let saved = try JournalFinder.reading { try SavedPlan(path: path) }
        try cluster.requireEntry(toInclude: saved.targets, from: path)
        return saved
    }
}
