import ArgumentParser
import RepairExecution
import RuleLoading

/// `--restore`: restores the keys and functions from backups.
struct RestoreMode: FixMode {
    let command: FixCommand
    let option: FixOption? = .restore
    let acceptedOptions = FixOption.confirming.union([.apply, .server, .slots, .match, .replace, .prefix])

    func validate() throws {
        if command.replace, command.prefix != nil { throw ValidationError("--replace and --prefix can't be combined") }
        if command.prefix?.isEmpty == true { throw ValidationError("--prefix needs a value, such as restored:") }
        if command.match.contains("") { throw ValidationError("--match needs a pattern, such as 'order:*'") }
    }

    func run() async throws {
        let cluster = try ClusterOptions(command.targets, flags: command)
        let run = RestoreRun(
            conflict: command.replace ? .replace : command.prefix.map { .prefixed(prefix: $0) } ?? .keep,
            selection: KeySelection(slots: command.slots, patterns: command.match),
            isDryRun: command.dryRun,
            executable: command.server,
            examining: try await ExaminationRun(cluster, book: RuleBook(), rules: command.ruleFlags),
            confirmation: command.confirmation
        )
        try await run.run(command.restore, to: cluster.namedNodes, style: ReportWriter(flags: command.flags).style)
    }
}
