import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Foundation
import Localization
import Nodes
import RepairExecution
import RepairPlanning
import Reports
import RuleFormat
import RuleLoading
import Rules

/// Runs or resumes a plan: confirms, locks, runs each step, rescans.
struct ApplyRun {

    /// How the cluster is scanned before, between and after the steps.
    private(set) var scanner: ExaminationRun
    let flags: ReportFlags
    let confirmation: PlanConfirmation
    /// Plans a further round; nil if only the confirmed plan may run.
    var replan: (@Sendable (Examination) -> RepairPlan)?
    var options = RepairOptions()

    init(examining: ExaminationRun, flags: ReportFlags, confirmation: PlanConfirmation) {
        self.scanner = examining
        self.flags = flags
        self.confirmation = confirmation
        options.allowsDestructive = confirmation.allowDestructive
    }

    private var language: Language { flags.languageFlags.language }

    mutating func apply(_ plan: RepairPlan, in examination: Examination, seeds: [Endpoint]) async throws {
        var (plan, examination) = (plan, examination)
        scanner.gone = plan.gone.map { Set($0.addresses) }
        examination.gone = scanner.gone
        // Run the other steps if destructive ones are not allowed. A saved or preconfirmed plan is never split.
        if plan.risk == .destructive, !confirmation.allowDestructive, confirmation.confirm == nil, replan != nil,
            case let rest = plan.withoutDestructive(examination), !rest.steps.isEmpty
        {
            Output.result(
                language.localized(
                    """
                      Problems that need a destructive step are left out; \(rest.steps.count) of the steps \
                    remain.\n\n
                    """
                )
            )
            plan = rest
        }
        // The plan is about to be refused, so tell the user what to do next.
        if plan.risk == .destructive, !confirmation.allowDestructive, let next = plan.next {
            Output.result(next.text(ReportWriter(flags: flags).style, labels: examination.diagnosis.labels))
        }
        let later = try await RepairSession.confirm(Consent(to: plan, in: examination)) {
            try confirmation.ask(plan.steps, target: examination.targets.first, labels: examination.diagnosis.labels)
        } reexamine: { [scanner] in
            try await scanner.examine(seeds)
        }
        if let later {
            examination = later
            let open = Set(later.diagnosis.findings.map(\.id))
            plan.steps.removeAll { !$0.isRecovery && open.isDisjoint(with: $0.findings) }
        }
        let folder = try RepairSession.stateFolder().appending(path: "journals")
        learnPasswords(examination)
        // Once the others forget an outsider's old id, no node may list it any more.
        let foreignNodes = examination.sample.nodes.filter { $0.state == .answered && $0.nodes?.nodes.count == 1 }
        var known = seeds.filter { scanner.gone?.contains($0.description) != true }
        if known.isEmpty { known = examination.servers.prefix(1).map(\.endpoint) }
        let seeds = known + foreignNodes.map(\.endpoint).filter { !known.contains($0) }
        try await execute(examination, seeds: seeds) { [examination] in
            // Created under the locks, so that a refused run leaves no journal.
            let members = ClusterIdentity(examination).members
            return try Journal(in: folder, targets: examination.targets, members: members, tool: Version.text)
        } run: { [self, plan] first, journal, report in
            try await loop(journal: journal, seeds: seeds).run(
                plan,
                from: first,
                replan: confirmation.yes ? replan : nil,
                report: report
            ) {
                Output.result(language.localized("\n  What is left, or has come up meanwhile:\n\n"))
            }
        }
    }

    private func loop(journal: Journal, seeds: [Endpoint]) -> RepairLoop {
        RepairLoop(access: scanner.access, journal: journal, options: options) {
            [scanner] in
            try await scanner.rescan(seeds)
        }
    }

    /// Resumes the plan of a journal.
    mutating func resume(_ journal: Journal) async throws {
        let state = try JournalFinder.state(journal, commandLine: scanner.access.commandLine)
        let seeds = state.targets.compactMap { Endpoint($0) }
        scanner.gone = state.plan.gone.map { Set($0.addresses) }
        let examination = try await scanner.examine(seeds)
        try state.cluster.requireMatch(in: examination, for: journal.path)
        learnPasswords(examination)
        let left = state.remainingSteps
        Output.result(
            language.localized(
                "Resuming \(journal.path): \(left.count) of \(state.plan.steps.count) steps are left.\n\n"
            )
        )
        let later = try await RepairSession.confirm(Consent(to: left.map { ($0.action, $0.node) }, in: examination)) {
            try confirmation.ask(left, target: state.targets.first, labels: examination.diagnosis.labels)
        } reexamine: { [scanner] in
            try await scanner.examine(seeds)
        }
        try await execute(later ?? examination, seeds: seeds) {
            journal
        } run: { [self] examination, journal, report in
            try await loop(journal: journal, seeds: seeds).resume(state, from: examination, report: report)
        }
    }

    /// Remembers all nodes' passwords, because the repair may give a node the password of another.
    private mutating func learnPasswords(_ examination: Examination) {
        guard scanner.access.username == nil else { return }
        scanner.access.fallbackPasswords = examination.vault.passwords(for: "requirepass")
    }

    private func execute(
        _ examination: Examination,
        seeds: [Endpoint],
        journal makeJournal: @escaping @Sendable () throws -> Journal,
        run: @escaping @Sendable (Examination, Journal, @escaping RepairRun.Report) async throws -> Bool
    ) async throws {
        let style = ReportWriter(flags: flags).style
        let session = RepairSession(access: scanner.access)
        let journals = RepairResultBox()
        let target = examination.targets.map(ShellWord.quoted) + scanner.access.commandLine.allOptions
        let labels = examination.diagnosis.labels
        let complete: Bool
        do {
            complete = try await session.withLocks(for: examination) {
                let journal = try RepairSession.mappingErrors(makeJournal)
                journals.journal = journal
                return try await run(examination, journal) { event in
                    if case .progress(let number, let step, let message) = event {
                        Output.progress("  \(number)  \(labels[step.node])   \(labels.applied(to: message))")
                    } else {
                        if case .duplicatesLeft = event { journals.hasDuplicates = true }
                        if case .saved(_, let copy) = event { journals.saved.append(copy) }
                        if case .failed(_, let step, _, _) = event { journals.failed.formUnion(step.findings) }
                        Output.result(StepText.line(event, unicode: style.unicode, target: target, labels: labels))
                    }
                }
            }
        } catch {
            // Show the journal after any error, so that completed steps can be undone.
            showJournal(of: journals)
            throw error
        }
        showJournal(of: journals)
        if InterruptHandler.wasInterrupted { throw ExitCode(ExitStatus.interrupted.rawValue) }
        guard complete else {
            // The usual advice for an open slot would fail at the same keys.
            if !journals.hasDuplicates { showAdvice(journals.failed, in: examination) }
            throw ExitCode(ExitStatus.fixFailed.rawValue)
        }
        try await scanAfterwards(seeds, saved: journals.saved, target: target)
    }

    private func showJournal(of result: RepairResultBox) {
        guard let journal = result.journal else { return }
        let state = JournalFinder.readableState(of: journal)
        let connection = scanner.access.commandLine.allOptions
        var resumeOptions = options.keepsDuplicates || result.hasDuplicates ? ["--keep-both"] : []
        if options.allowsDestructive { resumeOptions.append("--allow destructive") }
        let mayNeedNewPlan = !result.failed.isEmpty && !result.hasDuplicates
        // A recovery with --gone cannot be undone: the previous masters no longer exist.
        Output.result(
            StepText.journal(
                journal.path,
                resumeOptions: state?.isResumable == true ? resumeOptions : nil,
                newPlan: mayNeedNewPlan ? state.map { $0.plan.command(for: $0.targets, options: connection) } : nil,
                canUndo: state.map { $0.plan.gone == nil && $0.plan.steps.contains { $0.undo != nil } } ?? true,
                options: connection
            )
        )
    }

    /// Prints manual advice for the findings whose repair failed.
    private func showAdvice(_ failed: Set<String>, in examination: Examination) {
        let plan = RepairPlanner.advice(failed, in: examination)
        guard !plan.isEmpty else { return }
        let planText = PlanText(
            plan,
            of: examination,
            style: ReportWriter(flags: flags).style,
            for: .apply,
            rules: scanner.book.rules
        )
        Output.result(planText.advice)
    }

    /// Describes the saved copies that have keys missing from all masters, or that cannot be compared from here.
    private func reminder(of saved: [SavedCopy], in examination: Examination, target: [String]) async -> (
        text: String, isProved: Bool
    ) {
        var (text, isProved) = ("", false)
        for copy in saved {
            let missing = await copy.keysMissing(in: examination, access: scanner.access)
            if missing == 0 { continue }
            isProved = isProved || missing != nil
            let node = examination.diagnosis.labels[copy.node]
            let sentence =
                missing.map {
                    language.localized(
                        "The saved copy of \(node) has \($0, "key") that no master has. Unless clients have deleted them:"
                    )
                }
                ?? language.localized("The saved copy of \(node) may have keys that no master has. To compare:")
            text += TerminalText.clean("\n\(sentence)\n  \(StepText.restoreCommand(for: copy, target: target))\n")
        }
        return (text, isProved)
    }

    private func scanAfterwards(_ seeds: [Endpoint], saved: [SavedCopy], target: [String]) async throws {
        let after = try await scanner.examine(seeds)
        var reports = ReportWriter(flags: flags)
        let reminder = await reminder(of: saved, in: after, target: target)
        if reminder.isProved, after.diagnosis.unmutedFindings.isEmpty, after.diagnosis.isComplete,
            flags.format == .terminal
        {
            reports.customOutput = { _ in
                Data(language.localized("The servers are healthy now, but some keys are only in a saved copy.\n").utf8)
            }
        }
        try await reports.write(after, with: scanner.book)
        if flags.format == .terminal {
            Output.result(reminder.text)
        } else if !reminder.text.isEmpty {
            Output.error(reminder.text)
        }
        if var left = replan?(after), left.risk == .destructive {
            left.steps.removeAll { $0.risk < .destructive }
            let text = PlanText(
                left,
                of: after,
                style: reports.style,
                for: .offer,
                rules: scanner.book.rules,
                options: scanner.access.commandLine.allOptions
            )
            let lead = language.localized("These steps may lose data, so they are yours to decide.")
            Output.result("\n\(lead)\n" + text.steps)
            // Running the command again would be refused; exit with the same status now.
            throw ExitCode(ExitStatus.fixFailed.rawValue)
        }
        try reports.exit(after.diagnosis)
    }
}
