/// `--resume`: plans and runs what is left of a journal's request.
struct ResumeMode: FixMode {
    let command: FixCommand
    let option: FixOption? = .resume
    let acceptedOptions = FixOption.confirming.union([.apply, .keepBoth])

    func run() async throws {
        let given = try JournalArguments(command.targets, resumes: true, flags: command, policy: command.confirmation)
        var run = try await JournalRun(command, cluster: given.cluster)
        try await run.resume(given.journal)
    }
}
