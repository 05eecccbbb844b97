import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Foundation
import Localization
import Nodes
import Platform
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
    let confirmation: ConfirmationPolicy
    var scope = RepairScope.exactPlan
    var options = RepairOptions()
    /// The steps that were confirmed so far, and their journals.
    private var confirmed: [RepairStep] = []
    private var finishedJournals: [Journal] = []
    /// See `Examination.manualBackup`.
    private var manualBackup: NextStep?

    init(examining: ExaminationRun, flags: ReportFlags, confirmation: ConfirmationPolicy) {
        self.scanner = examining
        self.flags = flags
        self.confirmation = confirmation
        options.allowsDestructive = confirmation.allowsDestructive
    }

    private var language: Language { flags.languageFlags.language }
    private var style: TerminalStyle { ReportWriter(flags: flags).style }

    mutating func apply(_ plan: RepairPlan, in examination: Examination, seeds: [Endpoint]) async throws {
        var plan = plan
        var examination = examination
        scanner.lost = plan.lost.map { Set($0.addresses) } ?? scanner.lost
        examination.lost = scanner.lost
        manualBackup = manualBackup ?? examination.manualBackup
        if let rest = confirmation.permittedPart(of: plan, scope: scope, in: examination) {
            Output.result(
                language.localized(
                    """
                      Skipping the repairs that may lose data. Continuing with \(rest.steps.count, "step").\n\n
                    """
                )
            )
            plan = rest
        }
        if let backups = confirmation.urgentBackups(of: plan, scope: scope, in: examination) {
            plan.steps.removeFirst(backups.steps.count)
            try await run(backups, from: examination, seeds: seeds)
            if plan.steps.isEmpty { return try await finish(plan, seeds: seeds, asksAgain: true) }
        }
        let later: Examination?
        do {
            later = try await RepairSession.confirm(Consent(to: plan, in: examination)) {
                try ask(
                    plan.steps,
                    target: examination.targets.first,
                    labels: examination.diagnosis.labels
                )
            } reexamine: { [scanner] in
                try await scanner.examine(seeds, isOnlyForPlan: true)
            }
        } catch is CommandError where !confirmed.isEmpty {
            // Earlier rounds have changed the servers, so report their state instead of the error.
            return try await report(try await scanner.examine(seeds), of: plan)
        } catch  where confirmation.forbids(plan.risk) && scope != .exactPlan {
            let command = examination.command(applying: plan)
            show(
                plan.next ?? NextStep(applying: plan, command: command, in: language),
                labels: examination.diagnosis.labels
            )
            throw error
        }
        if let later {
            examination = later
            plan.removeResolvedSteps(in: later)
        }
        scanner.access.learnPasswords(from: examination, for: plan)
        scanner.knownMembers = examination.groupMembers
        let remainingSeeds = examination.seedsForRescans(from: seeds)
        try await run(plan, from: examination, seeds: remainingSeeds)
        try await finish(plan, seeds: remainingSeeds, asksAgain: later != nil && !confirmation.assumesYes)
    }

    /// Runs a plan with a new journal.
    private mutating func run(_ plan: RepairPlan, from examination: Examination, seeds: [Endpoint]) async throws {
        let directory = try RepairSession.stateDirectory().appending(path: "journals")
        finishedJournals += try await execute(examination, seeds: seeds) {
            // Created under the locks, so that a refused run leaves no journal.
            let members = ClusterIdentity(examination).members
            return try Journal(in: directory, targets: examination.targets, members: members, tool: Version.text)
        } run: { [self] first, journal, report in
            try await loop(journal: journal, seeds: seeds).run(
                plan,
                from: first,
                scope: confirmation.unattendedPart(of: scope),
                report: report
            ) {
                Output.result(language.localized("\n  Steps for remaining or new problems:\n\n"))
            }
        }
        confirmed += plan.steps
    }

    /// Reports the result of a plan.
    ///
    /// - Parameter asksAgain: whether an operator at a prompt is first offered a further round.
    private mutating func finish(_ plan: RepairPlan, seeds: [Endpoint], asksAgain: Bool) async throws {
        let after = try await RepairLoop.awaitElections(after: nil, clock: scanner.access.clock) { [scanner] in
            try await scanner.examine(seeds)
        }
        if asksAgain, let further = scope.nextRound(after: confirmed, in: after) {
            Output.result(language.localized("\n  Steps for remaining or new problems:\n\n"))
            Output.result(PlanText(further, of: after, style: style, for: .apply, rules: scanner.book.rules).steps)
            return try await apply(further, in: after, seeds: seeds)
        }
        try await report(after, of: plan)
    }

    private func show(_ step: NextStep, labels: NodeLabels) { Output.result(step.text(style, labels: labels)) }

    private func loop(journal: Journal, seeds: [Endpoint]) -> RepairLoop {
        RepairLoop(access: scanner.access, journal: journal, options: options, memory: scanner.memory) {
            [scanner] settling in
            try await scanner.rescan(seeds, settling: settling)
        }
    }

    /// Resumes the plan of a journal.
    ///
    /// - Parameter passwordRequest: set to resume a password change.
    mutating func resume(_ journal: Journal, passwordRequest: PasswordRequest? = nil) async throws {
        if passwordRequest == nil {
            try JournalFinder.requireNoPasswordChange(
                in: journal,
                mode: "--resume",
                commandLine: scanner.access.commandLine
            )
        }
        let state = try JournalFinder.state(of: journal)
        try state.requireUnfinished(journal, connection: scanner.access.commandLine)
        let seeds = state.targets.compactMap { Endpoint($0) }
        scanner.lost = state.plan.lost.map { Set($0.addresses) }
        if passwordRequest != nil { scanner.knownMembers = Set(ScanStore.neighbours(of: seeds)) }
        if case .set = state.plan.maintenance {
            scanner.knownMembers = Set(state.plan.steps.compactMap(\.node.endpoint))
        }
        // The last step may have run a moment ago.
        scanner.memory.recordChange()
        let examination = try await scanner.examine(seeds)
        let resumption = try Resumption(of: journal, state: state, passwordRequest: passwordRequest, in: examination)
        scanner.access.learnPasswords(from: examination, for: state.plan)
        let left = resumption.remainingSteps
        Output.result(
            language.localized(
                "Resuming the plan recorded in \(journal.path), with \(left.count, "step") left.\n\n"
            )
        )
        let later = try await RepairSession.confirm(resumption.consent) {
            try ask(left, target: state.targets.first, labels: examination.diagnosis.labels)
        } reexamine: { [scanner] in
            try await scanner.examine(seeds, isOnlyForPlan: true)
        }
        finishedJournals += try await execute(later ?? examination, seeds: seeds) {
            journal
        } run: { [self] examination, journal, report in
            try await loop(journal: journal, seeds: seeds).resume(resumption, from: examination, report: report)
        }
        try await report(try await scanner.examine(seeds), of: resumption.plan)
    }

    /// Throws unless the steps are confirmed, and returns whether there was a prompt.
    private func ask(_ steps: [RepairStep], target: String?, labels: NodeLabels) throws -> Bool {
        try confirmation.decision(on: ConfirmationRequest(for: steps, target: target)).ask(
            steps.question(labels: labels)
        )
    }

    /// Runs the steps under the locks, and returns their journal; throws unless all succeed.
    private func execute(
        _ examination: Examination,
        seeds: [Endpoint],
        journal makeJournal: @escaping @Sendable () throws -> Journal,
        run: @escaping @Sendable (Examination, Journal, @escaping RepairRun.Report) async throws -> Bool
    ) async throws -> [Journal] {
        let style = style
        let isVerbose = flags.verbose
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
                        if case .needsOption(let option) = event { journals.neededOption = option }
                        if case .failed(_, let step, let reason, _) = event { journals.failed.append((step, reason)) }
                        Output.result(
                            StepText.line(
                                event,
                                unicode: style.unicode,
                                target: target,
                                labels: labels,
                                isVerbose: isVerbose
                            )
                        )
                    }
                }
            }
        } catch {
            // Show the journal after any error, so that completed steps can be undone.
            if let resume = showJournal(of: journals, in: examination) { show(resume, labels: labels) }
            throw error
        }
        let resume = showJournal(of: journals, in: examination)
        if InterruptHandler.wasInterrupted {
            if let resume { show(resume, labels: labels) }
            throw ExitCode(ExitStatus.interrupted.rawValue)
        }
        let written = [journals.journal].compactMap(\.self)
        if complete { return written }
        let review = try await BackupReview(of: finishedJournals + written, in: nil, access: scanner.access)
        if let restore = review.restoreStep(target: target, in: language) { remind(of: restore, labels: labels) }
        if let option = journals.neededOption {
            // The usual advice for an open slot would fail at the same keys.
            let repeated = examination.command(adding: options.arguments)
            let text = language.localized("If you accept the consequences described above, finish the plan:")
            show(NextStep(text, command: "\(resume?.command ?? repeated) \(option.rawValue)"), labels: labels)
        } else {
            await explainFailures(of: journals, in: examination, seeds: seeds, resume: resume)
        }
        throw ExitCode(ExitStatus.fixFailed.rawValue)
    }

    /// Scans again, records the failures, and prints their causes and the next step.
    private func explainFailures(
        of result: RepairResultBox,
        in before: Examination,
        seeds: [Endpoint],
        resume: NextStep?
    ) async {
        let labels = before.diagnosis.labels
        let unrepaired = Set(result.failed.flatMap(\.step.findings))
        // The failure has been reported, and may be the reason why no node responds.
        guard var now = try? await scanner.examine(seeds) else {
            showAdvice(unrepaired, in: before)
            if let resume { show(resume, labels: labels) }
            return
        }
        let failures = result.failed.map { now.failure(of: $0.step, reason: $0.reason.description) }
        withWarningOnFailure("the failure could not be recorded in the journal") {
            for failure in failures { try result.journal?.record(failure) }
        }
        now.failedSteps.insert(contentsOf: failures, at: 0)
        if let command = resume?.command {
            Output.result(language.localized("  To resume after the error is resolved:  \(command)\n\n"))
        }
        let causes = Set(failures.compactMap(\.cause))
        if causes.isEmpty { showAdvice(unrepaired, in: before) }
        for finding in now.diagnosis.findings where causes.contains(finding.id) {
            Output.result(finding.summary(style))
        }
        if let last = failures.last { show(now.nextStep(after: last), labels: labels) }
    }

    /// Prints the journal's path and commands.
    ///
    /// - Returns: the recommendation to resume the repair; nil if it can't be resumed.
    private func showJournal(of result: RepairResultBox, in examination: Examination) -> NextStep? {
        guard let journal = result.journal else { return nil }
        let state = journal.readableState
        let connection = scanner.access.commandLine.allOptions
        let canUndo = state?.plan.canBeUndone ?? true
        let plan = state?.plan ?? .empty
        var undo = plan.command("--undo", journal: journal.path, options: connection)
        if case .password(let request) = plan.maintenance, request.needsOldFile(toUndo: plan.steps, in: examination) {
            undo += " --old-password-file FILE"
        }
        Output.result(StepText.journal(journal.path, undo: canUndo ? undo : nil))
        guard state?.isResumable == true else { return nil }
        let command = plan.command("--resume", journal: journal.path, options: connection + options.arguments)
        return NextStep(language.localized("Resume the plan:"), command: command)
    }

    /// Prints manual advice for the findings whose repair failed.
    private func showAdvice(_ failed: Set<String>, in examination: Examination) {
        let plan = RepairPlanner.advice(failed, in: examination)
        guard !plan.isEmpty else { return }
        let planText = PlanText(
            plan,
            of: examination,
            style: style,
            for: .apply,
            rules: scanner.book.rules
        )
        Output.result(planText.advice)
    }

    /// Prints advice that is not the next step.
    private func remind(of step: NextStep, labels: NodeLabels) {
        let text = TerminalText.paragraph(labels.applied(to: step.advice).text, indent: 0, width: style.width)
        if flags.format == .terminal { Output.result(text + "\n") } else { Output.error(text) }
    }

    /// Reports the state after a repair, and throws the exit status.
    private func report(_ after: Examination, of plan: RepairPlan) async throws {
        var reports = ReportWriter(flags: flags)
        // Other problems of the cluster must not stop a rolling restart; ok-to-stop decides that.
        if let maintenance = plan.maintenance {
            let result = maintenance.result(in: after, style: style)
            if flags.format == .terminal { reports.customOutput = { _ in Data(result.utf8) } }
            return try await reports.write(after, with: scanner.book)
        }
        let target = after.targets.map(ShellWord.quoted) + scanner.access.commandLine.allOptions
        let labels = after.diagnosis.labels
        let review = try await BackupReview(of: finishedJournals, in: after, access: scanner.access)
        let restore = review.restoreStep(target: target, in: language)
        if let doubt = review.undecidedNotice(in: language) { remind(of: doubt, labels: labels) }
        if let restore, after.diagnosis.unmutedFindings.isEmpty, after.diagnosis.isComplete, flags.format == .terminal {
            reports.customOutput = { _ in
                let headline = language.localized(
                    "The servers are healthy now, but some keys exist only in a backup.\n"
                )
                return Data((headline + restore.text(style, labels: labels)).utf8)
            }
        }
        let followUp = RepairFollowUp(restore: restore, manualBackup: manualBackup, scope: scope, in: after)
        if let left = followUp.withheld {
            let text = PlanText(left, of: after, style: style, for: .offer, rules: scanner.book.rules)
            Output.result(
                language.localized("These steps may lose data, so they require separate confirmation.")
                    + "\n\(text.steps)\n"
            )
        }
        for reminder in followUp.reminders { remind(of: reminder, labels: labels) }
        reports.nextStep = followUp.next
        reports.followsRepair = true
        try await reports.write(after, with: scanner.book)
        // Running the command again would be refused; exit with the same status now.
        if followUp.withheld?.risk == .destructive { throw ExitCode(ExitStatus.fixFailed.rawValue) }
        if restore != nil { throw ExitCode(ExitStatus.findings.rawValue) }
        try reports.exit(after.diagnosis)
        if plan.selection == nil, after.unmetGoal != nil { throw ExitCode(ExitStatus.findings.rawValue) }
    }
}

extension BackupReview {
    /// One command for all backups with lost writes; nil if there is no such backup.
    fileprivate func restoreStep(target: [String], in language: Language) -> NextStep? {
        guard !withLostWrites.isEmpty else { return nil }
        let nodes = language.names(withLostWrites.map(\.node).withoutDuplicates)
        let text = language.localized(
            """
            Some writes that \(nodes) had received are missing on the master, but are in a backup. The following \
            command restores the missing keys, and replaces no current value. It also brings back any keys that \
            clients have deleted since:
            """
        )
        return NextStep(text, command: StepText.restoreCommand(for: withLostWrites, target: target))
    }

    /// Names the backups that may have lost writes; nil if there is no such backup.
    fileprivate func undecidedNotice(in language: Language) -> NextStep? {
        guard !undecided.isEmpty else { return nil }
        let nodes = language.names(undecided.map(\.node).withoutDuplicates)
        let text = language.localized(
            """
            rcdoctor can't prove that the master has all the data that \(nodes) had. Restore a backup only if you find \
            that data is missing, because a restore also brings back deleted keys. Backups:
            """
        )
        return NextStep(text + undecided.map { "\n  \($0.location)" }.joined())
    }
}

extension RepairOptions {
    fileprivate var arguments: [String] {
        (keepsDuplicates ? [Name.keepBoth.rawValue] : []) + (allowsDestructive ? [Name.allowDestructive.rawValue] : [])
    }
}
