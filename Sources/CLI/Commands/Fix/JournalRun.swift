import ArgumentParser
import ClusterModel
import Examination
import Localization
import Nodes
import RepairExecution
import RepairPlanning
import UserText

/// `--resume` and `--undo`: plans the request of a journal, or its inverse, from a new scan.
struct JournalRun {
    private var run: ApplyRun
    private let wait: TimeSpan
    private let password: PasswordRequest?

    /// - Parameters:
    ///   - wait: how long to wait until a failover is safe.
    ///   - password: the password files of this run; nil for `rcdoctor fix`.
    init(_ run: ApplyRun, wait: TimeSpan? = nil, password: PasswordRequest? = nil) {
        self.run = run
        // The Sentinels need up to ten seconds to list a former master as a replica.
        self.wait = wait ?? TimeSpan(seconds: 15)
        self.password = password
    }

    private var language: Language { .current }

    mutating func resume(_ journal: Journal) async throws {
        let state = try state(of: journal, mode: "--resume")
        try state.requireUnfinished(connection: run.scanner.access.commandLine)
        Output.result(language.localized("Resuming \(state.summary)\n\n"))
        if let master = state.current.goal.unfencedMaster {
            Output.error(
                language.localized(
                    "Warning: \(master) may have accepted writes after the failover was interrupted. Such writes are lost."
                )
            )
        }
        try await plan(state.current, of: state, on: [])
    }

    /// - Parameter named: the nodes given on the command line; if empty, the journal's targets.
    mutating func undo(_ journal: Journal, on named: [Endpoint]) async throws {
        // The first entry that the undo appends replaces the incomplete one.
        let mayBeTruncated = journal.endsWithinEntry
        try await undoRecordedSteps(of: journal, on: named)
        guard mayBeTruncated else { return }
        throw CommandError(
            .fixFailed,
            localized:
                """
                \(journal.path) ended within an entry. If the file was truncated, its later steps have not been undone. \
                Check the servers, or undo a complete copy of the journal.
                """
        )
    }

    private mutating func undoRecordedSteps(of journal: Journal, on named: [Endpoint]) async throws {
        if let files = try? FileUndo(journal), !files.restores.isEmpty { return try restoreFiles(files, of: journal) }
        let hasPlan = try JournalFinder.reading(journal.entries).contains { $0.plan != nil }
        guard hasPlan else { return reportNothingToUndo(in: journal) }
        let state = try state(of: journal, mode: "--undo")
        if state.isUndoing, state.isAchieved { return reportNothingToUndo(in: journal) }

        if case .rebalance(let request) = state.request.maintenance, !request.namedNodes.isEmpty {
            throw RepairSession.refusal(
                because: language.localized(
                    """
                    A change of members has no undo. If it was interrupted, finish it with rcdoctor fix --resume. Then \
                    run rcdoctor rebalance with --add and --remove exchanged.
                    """
                )
            )
        }
        var includesRecovery = false
        if case .undo(let undo) = state.inverse.maintenance { includesRecovery = undo.includesRecovery }
        let warning = language.localized(
            """
            The start of a server and a promotion in an outage have no undo, because clients may depend on them. To \
            finish a recovery, run rcdoctor fix. To choose another master afterwards, run rcdoctor failover.
            """
        )
        guard state.canBeUndone || state.isUndoing else {
            if includesRecovery { throw RepairSession.refusal(because: warning) }
            guard state.isUnfinished else { return reportNothingToUndo(in: journal) }
            try RepairSession.mappingErrors(journal.markAsSuperseded)
            return Output.result(
                language.localized("Nothing to undo in \(journal.path). The unfinished request has been cancelled.\n")
            )
        }
        let change = state.request.command(for: state.cluster.targets)
        Output.result(language.localized("Undoing \(change)\n\n"))
        if includesRecovery { Output.result(warning + "\n\n") }
        try await plan(state.inverse, of: state, on: named)
        if includesRecovery { throw ExitCode(ExitStatus.findings.rawValue) }
    }

    /// Reads a journal; throws for a password change, unless this run has the password files.
    private func state(of journal: Journal, mode: String) throws -> JournalState {
        let state = try JournalFinder.reading { try JournalState(journal) }
        guard password == nil, state.request.maintenance?.passwordRequest != nil else { return state }
        let command = state.request.command(mode, journal: journal.path, connection: run.scanner.access.commandLine)
        throw CommandError(.usage, localized: "the journal records a password change. Use this command: \(command)")
    }

    private mutating func plan(_ recorded: RepairRequest, of state: JournalState, on named: [Endpoint]) async throws {
        let request = recorded.using(password)
        let seeds = named.isEmpty ? state.cluster.targets.compactMap { Endpoint($0) } : named
        run.adopt(state, as: request)
        if password != nil { run.scanner.knownMembers.formUnion(ScanStore.neighbours(of: seeds)) }
        if let password, request.maintenance?.isUndo == true,
            let old = password.oldPassword(in: try await run.scanner.rescan(seeds))
        {
            run.scanner.access.addOldPassword(old, of: password.user)
        }
        var poll = Poll(limit: request.maintenance?.isHandover == true ? wait : nil)
        let (plan, examination) = try await poll.plan(seeds, with: run.scanner) {
            try state.requireSameSubject(as: request, in: $0, hasNamedNodes: !named.isEmpty)
            return request
        }
        try await run.showAndApply(plan, in: examination, seeds: seeds)
    }

    private func reportNothingToUndo(in journal: Journal) {
        Output.result(
            language.localized("Nothing to undo in \(journal.path). Its steps are irreversible or already undone.\n")
        )
    }

    private func restoreFiles(_ files: FileUndo, of journal: Journal) throws {
        Output.result(language.localized("Undoing the steps recorded in \(journal.path), in reverse order.\n\n"))
        if !run.confirmation.assumesYes {
            for (_, restore) in files.restores {
                Output.line(
                    "  \(restore.file)   \(language.localized("from\(hint: "source")")) \(restore.backup)".printable
                )
            }
        }
        let count = language.localized("\(files.restores.count, "file")")
        try run.confirmation.routineDecision.ask(language.localized("\(count) will be restored."))
        Output.ignoreBrokenPipe()
        let complete = try files.run { restore, problem in
            let mark = problem == nil ? language.localized("done") : language.localized("failed")
            Output.line("  \(mark)  \(restore.file)\(problem.map { "   " + $0.description } ?? "")".printable)
        }
        if !complete { throw ExitCode(ExitStatus.fixFailed.rawValue) }
    }
}

extension RepairRequest {
    /// The same request with the password files of this run, which may have other paths than the recorded ones.
    func using(_ password: PasswordRequest?) -> RepairRequest {
        guard let password else { return self }
        var request = self
        if case .undo(var undo) = maintenance {
            undo.password = password
            request.maintenance = .undo(undo)
        } else {
            request.maintenance = .password(password)
        }
        return request
    }
}
