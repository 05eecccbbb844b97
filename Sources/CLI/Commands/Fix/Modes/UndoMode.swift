/// `--undo`: plans and runs the inverse of a journal's request.
struct UndoMode: FixMode {
    let command: FixCommand
    let option: FixOption? = .undo
    let acceptedOptions = FixOption.confirming.union([.keepBoth])

    func run() async throws {
        let given = try JournalArguments(command.targets, resumes: false, flags: command, policy: command.confirmation)
        var run = try await JournalRun(command, cluster: given.cluster)
        try await run.undo(given.journal, on: given.cluster.addresses)
    }
}
