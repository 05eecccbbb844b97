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

/// Carries out a request: confirms its plan, locks, runs each step, and verifies the goal.
struct ApplyRun {
    /// How long to wait for a sync or for the Sentinels, before the remaining steps of a goal can be planned.
    private static let goalTimeout = TimeSpan(seconds: 90)

    /// How the cluster is scanned before, between and after the steps.
    var scanner: ExaminationRun
    let flags: ReportFlags
    let confirmation: ConfirmationPolicy
    /// Whether the operator has supplied the plan as a file, so that no other step may run.
    var isReviewed = false
    private var scope = RepairScope.exactPlan
    var options = RepairOptions()
    /// The steps that were confirmed so far.
    private var confirmed: [RepairStep] = []
    /// The journal of the request; nil until its first step, unless it continues an earlier run.
    private var journal: Journal?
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

    var continuesJournal: Bool { journal != nil }

    /// Returns the request with the goal of the unfinished request that it repeats, if there is one.
    mutating func begin(_ request: RepairRequest, in examination: Examination, isDryRun: Bool) -> RepairRequest {
        let history = RepairHistory()
        guard let earlier = history.continued(by: request, in: examination) else {
            if !isDryRun { history.recordAsLast(request, in: examination) }
            return request
        }
        var request = request
        request.goal = earlier.request.goal
        journal = earlier.journal
        if !isDryRun { earlier.journal.markAsLastRequest() }
        return request
    }

    /// Prepares for `--resume` or `--undo`, which append to the journal of an earlier run.
    mutating func adopt(_ state: JournalState, as request: RepairRequest) {
        journal = state.journal
        state.journal.markAsLastRequest()
        scanner.lost = request.lost.map { Set($0.addresses) }
        // Outside a cluster, no server lists a stopped replica or Sentinel.
        let changed = request.maintenance?.isHandover == true ? [] : state.changes.map(\.step.node)
        let members = request.goal.handoverMembers.union(changed).subtracting(scanner.lost ?? [])
        scanner.knownMembers = Set(members.compactMap(\.endpoint))
        // The last step may have run a moment ago.
        scanner.memory.recordChange()
    }

    /// Shows a plan, runs it once it is confirmed, and reports the result.
    mutating func showAndApply(_ plan: RepairPlan, in examination: Examination, seeds: [Endpoint]) async throws {
        scope = RepairScope(of: plan, isReviewed: isReviewed)
        if !plan.steps.isEmpty || plan.maintenance != nil && !plan.advice.isEmpty {
            let options = scanner.access.commandLine.allOptions + scanner.access.commandLine.scopeOptions
            Output.result(
                PlanText(plan, of: examination, style: style, for: .apply, rules: scanner.book.rules, options: options)
                    .text
            )
        }
        guard plan.steps.isEmpty else { return try await apply(plan, in: examination, seeds: seeds) }
        try RepairSession.mappingErrors {
            try RepairHistory().supersede(by: plan.request, except: journal, in: examination)
            // The journal must show that its request has been replaced by the undo.
            if plan.maintenance?.isUndo == true { try journal?.write(plan) }
        }
        try await reachGoal(of: plan, from: examination, seeds: seeds)
    }

    private mutating func apply(_ plan: RepairPlan, in examination: Examination, seeds: [Endpoint]) async throws {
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

    private mutating func run(_ plan: RepairPlan, from examination: Examination, seeds: [Endpoint]) async throws {
        let directory = try RepairSession.stateDirectory().appending(path: "journals")
        journal = try await execute(examination, seeds: seeds) { [journal] in
            // This runs under the locks, so that a refused run leaves no journal.
            try RepairHistory().supersede(by: plan.request, except: journal, in: examination)
            return try journal
                ?? Journal(
                    in: directory,
                    targets: examination.targets,
                    members: ClusterIdentity(examination).members,
                    request: plan.request.arguments(for: examination.targets).joined(separator: " "),
                    tool: Version.text
                )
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
            return try await applyFurther(further, in: after, seeds: seeds)
        }
        try await reachGoal(of: plan, from: after, seeds: seeds)
    }

    /// Plans the request again until its goal holds, or until no new step is left; then reports the result.
    private mutating func reachGoal(of plan: RepairPlan, from first: Examination, seeds: [Endpoint]) async throws {
        let request = currentRequest(of: plan)
        var examination = first
        var poll = Poll(limit: Self.goalTimeout)
        var refusal: PlanningError?
        while !isReviewed, let unmet = request.unmetGoal(in: examination) {
            let rest = Result { () throws(PlanningError) in try request.plan(in: examination) }
            if case .success(let rest) = rest, rest.hasSteps(besides: confirmed), rest.risk < .destructive {
                return try await applyFurther(rest, in: examination, seeds: seeds)
            }
            refusal = if case .failure(let error) = rest, unmet.mayNeedTime { error } else { nil }
            guard unmet.mayNeedTime, await poll.waits(because: refusal?.description ?? unmet.description) else { break }
            examination = try await poll.examine(seeds, with: scanner)
        }
        if let refusal, request.unmetGoal(in: examination) != nil { Output.error(refusal.description) }
        try await report(examination, of: plan)
    }

    private mutating func applyFurther(_ plan: RepairPlan, in examination: Examination, seeds: [Endpoint]) async throws
    {
        Output.result(language.localized("\n  Steps for remaining or new problems:\n\n"))
        Output.result(PlanText(plan, of: examination, style: style, for: .apply, rules: scanner.book.rules).steps)
        try await apply(plan, in: examination, seeds: seeds)
    }

    /// The request of a plan, with the progress that the journal has recorded since the plan was made.
    private func currentRequest(of plan: RepairPlan) -> RepairRequest {
        journal?.readableState?.current.using(plan.maintenance?.passwordRequest) ?? plan.request
    }

    private func show(_ step: NextStep, labels: NodeLabels) { Output.result(step.text(style, labels: labels)) }

    private func loop(journal: Journal, seeds: [Endpoint]) -> RepairLoop {
        RepairLoop(access: scanner.access, journal: journal, options: options, memory: scanner.memory) {
            [scanner] settling in
            try await scanner.rescan(seeds, settling: settling)
        }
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
    ) async throws -> Journal? {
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
                let earlierSteps = try journal.stepCount
                return try await run(examination, journal) { event in
                    if case .progress(let number, let step, let message) = event {
                        Output.progress(
                            "  \(number - earlierSteps)  \(labels[step.node])   \(labels.applied(to: message))"
                        )
                    } else {
                        if case .needsOption(let option) = event { journals.neededOption = option }
                        if case .failed(_, let step, let reason, _) = event { journals.failed.append((step, reason)) }
                        Output.result(
                            StepText.line(
                                event,
                                after: earlierSteps,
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
        if complete { return journals.journal }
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
        record(failures, in: result.journal, and: &now)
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

    /// Keeps this report and later scans from recommending the same steps again.
    private func record(_ failures: [FailedStep], in journal: Journal?, and examination: inout Examination) {
        withWarningOnFailure("the failure could not be recorded in the journal") {
            for failure in failures { try journal?.record(failure) }
        }
        examination.failedSteps.insert(contentsOf: failures, at: 0)
    }

    /// Prints the journal's path and commands.
    ///
    /// - Returns: the recommendation to resume the repair; nil if it can't be resumed.
    private func showJournal(of result: RepairResultBox, in examination: Examination) -> NextStep? {
        guard let journal = result.journal else { return nil }
        guard let state = journal.readableState else {
            Output.result(StepText.journal(journal.path, undo: nil))
            return nil
        }
        let connection = scanner.access.commandLine.allOptions
        var undo = state.request.command("--undo", journal: journal.path, options: connection)
        let password = state.request.maintenance?.passwordRequest
        if password?.needsOldFile(toUndo: state.changes.map(\.step), in: examination) == true {
            undo += " --old-password-file FILE"
        }
        Output.result(StepText.journal(journal.path, undo: state.canBeUndone ? undo : nil))
        guard state.isUnfinished else { return nil }
        let command = state.current.command("--resume", journal: journal.path, options: connection + options.arguments)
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

    private func failure(_ unmet: UnmetGoal, in examination: Examination) -> CommandError {
        let reason = examination.diagnosis.labels.applied(to: unmet.description)
        return CommandError(
            .fixFailed,
            localized: "the change is incomplete. \(reason) To finish it, run the command again."
        )
    }

    /// Reports the state after a repair, and throws the exit status.
    private func report(_ after: Examination, of plan: RepairPlan) async throws {
        var reports = ReportWriter(flags: flags)
        var after = after
        let unmet = currentRequest(of: plan).unmetGoal(in: after)
        if unmet == nil, let journal {
            try RepairSession.mappingErrors(journal.markAsAchieved)
            RepairHistory().add(to: &after)
        }
        if let unmet, plan.maintenance == nil { Output.error(unmet.description) }
        // Other problems of the cluster must not stop a rolling restart; ok-to-stop decides that.
        if let maintenance = plan.maintenance {
            if let unmet { throw failure(unmet, in: after) }
            let result = maintenance.result(in: after, style: style, hasChanged: !confirmed.isEmpty)
            if flags.format == .terminal { reports.customOutput = { _ in Data(result.utf8) } }
            return try await reports.write(after, with: scanner.book)
        }
        record(after.ineffectiveSteps(among: confirmed), in: journal, and: &after)
        let labels = after.diagnosis.labels
        let review = try await BackupReview(of: [journal].compactMap(\.self), in: &after, access: scanner.access)
        let restore = after.restoreStep
        if let doubt = review.undecidedNotice(in: language) { remind(of: doubt, labels: labels) }
        if let restore, after.diagnosis.unmutedFindings.isEmpty, after.diagnosis.isComplete, flags.format == .terminal {
            reports.customOutput = { _ in
                let headline = language.localized(
                    "The servers are healthy now, but some keys exist only in a backup.\n"
                )
                return Data((headline + restore.text(style, labels: labels)).utf8)
            }
        }
        let followUp = RepairFollowUp(manualBackup: manualBackup, scope: scope, in: after)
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
        if restore != nil || manualBackup != nil || unmet != nil { throw ExitCode(ExitStatus.findings.rawValue) }
        try reports.exit(after.diagnosis)
        if plan.selection == nil, after.unmetGoal != nil { throw ExitCode(ExitStatus.findings.rawValue) }
    }
}

extension BackupReview {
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
