import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import Localization
import Nodes
import RepairExecution
import RepairPlanning
import RuleFormat

/// Carries out a request: confirms its plan, runs it, and plans again until the goal is reached.
///
/// ``PlanRunner`` runs each confirmed plan under the locks, and ``FinalReport`` prints the result of the request.
struct ApplyRun {
    /// How long to wait for a sync or for the Sentinels, before the remaining steps of a goal can be planned.
    private static let goalTimeout = TimeSpan(seconds: 90)

    /// How the cluster is scanned before, between and after the steps.
    var scanner: ExaminationRun
    let flags: ReportFlags
    let confirmation: ConfirmationPolicy
    var options = RepairOptions()
    /// Whether the operator has supplied the plan as a file, so that no other step may run.
    var isReviewed = false

    private var scope = RepairScope.exactPlan
    /// The steps of the plans that have run so far.
    private var confirmedSteps: [RepairStep] = []
    /// The journal of the request; nil until its first step, unless it continues an earlier run.
    private var journal: Journal?
    /// See `Examination.manualBackup`.
    private var manualBackup: NextStep?
    /// The nodes whose files were not rewritten, for lack of consent.
    private var unsavedNodes: Set<NodeName> = []
    private var shortfalls: [Shortfall] = []
    private var hasAskedAboutRewrites = false

    init(examining: ExaminationRun, flags: ReportFlags, confirmation: ConfirmationPolicy) {
        self.scanner = examining
        self.flags = flags
        self.confirmation = confirmation
        options.allowsDestructive = confirmation.allowsDestructive
        options.rewritesUnreadFiles = examining.access.commandLine.rewritesUnreadFiles
    }

    var continuesJournal: Bool { journal != nil }

    private var printer: RepairPrinter { RepairPrinter(flags: flags, book: scanner.book) }

    // MARK: - Earlier runs

    /// Records the request as the last one, except in a dry run, and returns the request to carry out.
    ///
    /// A request that repeats an unfinished one continues with the goal and the journal of that request.
    mutating func begin(_ request: RepairRequest, in examination: Examination, isDryRun: Bool) -> RepairRequest {
        // After the end of a lease, a bare `--undo` still refers to the drain.
        if case .release = request.maintenance { return request }
        let history = RepairHistory()
        guard let earlier = history.continued(by: request, in: examination) else {
            if !isDryRun { history.recordAsLast(request, in: examination) }
            return request
        }
        var request = request
        request.goal = earlier.request.goal
        // Any repair repeats an unfinished one. If it has other work to do, an undo must not revert both.
        if request.maintenance == nil, let plan = try? request.plan(in: examination),
            !request.goal.isContinued(by: plan)
        {
            return request
        }
        journal = earlier.journal
        if !isDryRun { earlier.journal.markAsLastRequest() }
        return request
    }

    /// Prepares for `--resume` or `--undo`, which append to the journal of an earlier run.
    mutating func adopt(_ state: JournalState, as request: RepairRequest) {
        journal = state.journal
        state.journal.markAsLastRequest()
        scanner.lost = request.lost.map { loss in Set(loss.addresses) }

        // Outside a cluster, no server lists a stopped replica or Sentinel, so the members come from the journal.
        var members = request.goal.handoverMembers
        let isHandover = request.maintenance?.isHandover ?? false
        if !isHandover { members.formUnion(state.changes.map(\.step.node)) }
        if let lost = scanner.lost { members.subtract(lost) }
        scanner.knownMembers = Set(members.compactMap(\.endpoint))
        scanner.prepare(for: request)

        // The last step may have run a moment ago, so the next scan must give it time to take effect.
        scanner.memory.recordChange()
    }

    // MARK: - Applying a plan

    /// Shows a plan, runs it once it is confirmed, and reports the result.
    mutating func showAndApply(_ plan: RepairPlan, in examination: Examination, seeds: [Endpoint]) async throws {
        scope = RepairScope(of: plan, isReviewed: isReviewed)
        let hasMaintenanceAdvice = plan.maintenance != nil && !plan.advice.isEmpty
        if !plan.steps.isEmpty || hasMaintenanceAdvice {
            Output.result(printer.text(of: plan, in: examination, for: .apply).text)
        }
        if plan.steps.isEmpty {
            try await applyEmpty(plan, in: examination, seeds: seeds)
            try await reachGoal(of: plan, from: examination, seeds: seeds)
        } else {
            try await apply(plan, in: examination, seeds: seeds)
        }
    }

    /// Changes the leases of a request that needs no step; only a new lease gets a journal, for `--undo`.
    private mutating func applyEmpty(_ plan: RepairPlan, in examination: Examination, seeds: [Endpoint]) async throws {
        let leases = LeaseChange(of: plan, in: examination, access: scanner.access)
        if leases.leasesNewNode {
            _ = try await run(plan, from: examination, seeds: seeds)
            return
        }
        if leases.isNeeded {
            _ = try await RepairSession(access: scanner.access).withLocks(for: examination) {
                try await leases.requireNoNewLease()
                try await leases.apply()
                try await leases.complete()
                return true
            }
        }
        try RepairSession.mappingErrors { try recordRequest(ofEmptyPlan: plan, in: examination) }
    }

    /// Marks the earlier requests that a request replaces, even though it needs no step.
    private func recordRequest(ofEmptyPlan plan: RepairPlan, in examination: Examination) throws {
        try RepairHistory().supersede(by: plan.request, except: journal, in: examination)
        // The journal must show that its request has been replaced by the undo.
        if let journal, let maintenance = plan.maintenance, maintenance.isUndo { try journal.write(plan) }
    }

    /// Runs the urgent backups of a plan, asks for confirmation, runs the other steps, and finishes the request.
    private mutating func apply(_ shownPlan: RepairPlan, in scan: Examination, seeds: [Endpoint]) async throws {
        var examination = scan
        if let loss = shownPlan.lost { scanner.lost = Set(loss.addresses) }
        examination.lost = scanner.lost
        // The repair may remove the evidence for this advice, so the first one is kept for the final report.
        if manualBackup == nil { manualBackup = examination.manualBackup }

        var plan = skippingForbiddenSteps(of: shownPlan, in: examination)
        if let backups = confirmation.urgentBackups(of: plan, scope: scope, in: examination) {
            plan.steps.removeFirst(backups.steps.count)
            _ = try await run(backups, from: examination, seeds: seeds)
            if plan.steps.isEmpty { return try await finish(plan, seeds: seeds, offersFurtherRound: true) }
        }

        try await decideOnUnreadFiles(of: plan, in: examination)
        let scanAfterPrompt: Examination?
        do {
            scanAfterPrompt = try await confirm(plan, in: examination, seeds: seeds)
        } catch is CommandError where !confirmedSteps.isEmpty {
            // Earlier rounds have changed the servers, so report their state instead of the error.
            let currentState = try await scanner.examine(seeds)
            return try await report(currentState, of: plan)
        } catch {
            let hasNextStep = scope != .exactPlan || !plan.remedies.isEmpty
            if confirmation.forbids(plan.risk), hasNextStep { showHowToAllow(plan, in: examination) }
            throw error
        }
        if let scanAfterPrompt {
            examination = scanAfterPrompt
            plan.removeResolvedSteps(in: scanAfterPrompt)
        }

        scanner.access.learnPasswords(from: examination, for: plan)
        scanner.knownMembers = examination.deployment.groupMembers
        let remainingSeeds = examination.seedsForRescans(from: seeds)
        let unlistedReplicas = try await run(plan, from: examination, seeds: remainingSeeds)
        guard unlistedReplicas.isEmpty else { return try await replan(plan, seeds: remainingSeeds + unlistedReplicas) }
        let wasPrompted = scanAfterPrompt != nil
        let isInteractive = wasPrompted && !confirmation.assumesYes
        try await finish(plan, seeds: remainingSeeds, offersFurtherRound: isInteractive)
    }

    /// Returns the plan without the destructive repairs that are not allowed, if its other steps can run without them.
    private func skippingForbiddenSteps(of plan: RepairPlan, in examination: Examination) -> RepairPlan {
        guard let permitted = confirmation.permittedPart(of: plan, scope: scope, in: examination) else { return plan }
        let count = permitted.steps.count
        Output.result(
            printer.language.localized(
                "  Skipping the repairs that may lose data. Continuing with \(count, "step").\n\n"
            )
        )
        return permitted
    }

    /// Asks whether files may be rewritten unchecked; throws if they may not, and the plan is unsafe without that.
    private mutating func decideOnUnreadFiles(of plan: RepairPlan, in examination: Examination) async throws {
        guard !options.rewritesUnreadFiles, !confirmation.forbids(plan.risk) else { return }
        let mustSave = plan.steps.contains(where: \.isUnsafeUnlessSaved)
        let mayAsk = !confirmation.skipsPrompt && !hasAskedAboutRewrites && Prompt.isPossible
        guard mustSave || mayAsk else { return }
        let nodes = await plan.nodesWithUnguardedRewrite(in: examination, access: scanner.access)
        guard !nodes.isEmpty else { return }
        let files = UnreadFiles(of: nodes, in: examination)
        if mayAsk {
            hasAskedAboutRewrites = true
            let word = ConfirmationPolicy.rewriteWord
            let request =
                mustSave
                ? printer.language.localized("Type \(word) to continue, or no to stop:")
                : printer.language.localized("Type \(word) to continue with that risk, or no to skip the rewrites:")
            options.rewritesUnreadFiles = Prompt.receives(word, to: files.question, request: request)
        }
        guard mustSave, !options.rewritesUnreadFiles else { return }
        func command(adding option: String) -> String {
            guard let journal, plan.maintenance?.isUndo == true else {
                return examination.command(applying: plan, adding: [option])
            }
            let connection = scanner.access.commandLine
            return plan.request.command("--undo", journal: journal.path, connection: connection, options: [option])
        }
        let isOnlySave = plan.steps.allSatisfy(\.action.rewritesFile)
        let next = isOnlySave ? files.consenting(by: command) : files.repeating(by: command)
        printer.show(next, labels: examination.diagnosis.labels)
        throw RepairSession.refusal(because: printer.language.localized("the change can't be saved."))
    }

    /// Throws unless the options or the operator confirm the plan.
    ///
    /// - Returns: a new examination if there was a prompt, during which the servers may have changed.
    private func confirm(_ plan: RepairPlan, in examination: Examination, seeds: [Endpoint]) async throws
        -> Examination?
    {
        let request = ConfirmationRequest(for: plan.steps, target: examination.targets.first)
        let question = plan.steps.question(labels: examination.diagnosis.labels)
        return try await RepairSession.confirm(
            Consent(to: plan, in: examination),
            asking: { try confirmation.decision(on: request).ask(question) },
            reexamine: { try await scanner.examine(seeds, isOnlyForPlan: true) }
        )
    }

    private func showHowToAllow(_ plan: RepairPlan, in examination: Examination) {
        let command = examination.command(applying: plan)
        let nextStep = plan.next ?? NextStep(applying: plan, command: command, in: printer.language)
        printer.show(nextStep, labels: examination.diagnosis.labels)
    }

    /// Runs a confirmed plan, and keeps its journal and its steps for later rounds; throws unless all steps succeed.
    ///
    /// - Returns: the replicas that have turned up, so that the plan has stopped before the start of their master.
    private mutating func run(_ plan: RepairPlan, from examination: Examination, seeds: [Endpoint]) async throws
        -> [Endpoint]
    {
        let runner = PlanRunner(
            scanner: scanner,
            seeds: seeds,
            options: options,
            scope: confirmation.unattendedPart(of: scope),
            mayReplan: !isReviewed,
            printer: printer
        )
        let result = try await runner.run(plan, from: examination, continuing: journal)
        journal = result.journal
        unsavedNodes.formUnion(result.unsavedNodes)
        shortfalls += result.shortfalls
        if result.unlistedReplicas.isEmpty { confirmedSteps += plan.steps }
        return result.unlistedReplicas
    }

    /// Plans the request again with further targets, and asks for confirmation again.
    private mutating func replan(_ plan: RepairPlan, seeds: [Endpoint]) async throws {
        let examination = try await scanner.examine(seeds)
        let fresh = try RepairSession.refusing { try currentRequest(of: plan).plan(in: examination) }
        if fresh.steps.isEmpty { return try await report(examination, of: fresh) }
        try await applyFurther(fresh, in: examination, seeds: seeds)
    }

    // MARK: - After a plan

    /// Scans once any election has ended, and continues with a further round or with the goal of the request.
    ///
    /// - Parameter offersFurtherRound: whether the operator is asked about the findings that remain.
    private mutating func finish(_ plan: RepairPlan, seeds: [Endpoint], offersFurtherRound: Bool) async throws {
        let examination = try await RepairLoop.awaitElections(after: nil, clock: scanner.access.clock) { [scanner] in
            try await scanner.examine(seeds)
        }
        if offersFurtherRound, let further = scope.nextRound(after: confirmedSteps, in: examination) {
            try await applyFurther(further, in: examination, seeds: seeds)
        } else {
            try await reachGoal(of: plan, from: examination, seeds: seeds)
        }
    }

    /// Plans the request again until its goal holds, or until no new step is left; then reports the result.
    ///
    /// It waits if the obstacle may end by itself. A new plan does not run if it is destructive, or if `isReviewed`.
    private mutating func reachGoal(of plan: RepairPlan, from first: Examination, seeds: [Endpoint]) async throws {
        let request = currentRequest(of: plan)
        var examination = first
        var poll = Poll(limit: Self.goalTimeout)
        // Why the latest attempt could not be planned, if waiting may help.
        var refusal: PlanningError?
        while !isReviewed, let unmet = request.unmetGoal(in: examination) {
            refusal = nil
            var remainder: RepairPlan?
            do throws(PlanningError) {
                remainder = try request.plan(in: examination)
            } catch {
                if unmet.mayNeedTime { refusal = error }
            }
            if let remainder, remainder.hasSteps(besides: confirmedSteps), remainder.risk < .destructive {
                return try await applyFurther(remainder, in: examination, seeds: seeds)
            }
            guard unmet.mayNeedTime else { break }
            let hasTimeLeft = await poll.waits(because: refusal?.description ?? unmet.description)
            guard hasTimeLeft else { break }
            examination = try await poll.examine(seeds, with: scanner)
        }
        if let refusal, request.unmetGoal(in: examination) != nil { Output.error(refusal.description) }
        try await report(examination, of: plan)
    }

    private mutating func applyFurther(_ plan: RepairPlan, in examination: Examination, seeds: [Endpoint]) async throws
    {
        printer.announceFurtherRound()
        Output.result(printer.text(of: plan, in: examination, for: .apply).steps)
        try await apply(plan, in: examination, seeds: seeds)
    }

    /// The request of a plan, with the progress that the journal has recorded since the plan was made.
    private func currentRequest(of plan: RepairPlan) -> RepairRequest {
        guard let state = journal?.readableState else { return plan.request }
        return state.current.using(plan.maintenance?.passwordRequest)
    }

    /// Reports the state after a repair, and throws the exit status.
    private func report(_ examination: Examination, of plan: RepairPlan) async throws {
        let report = FinalReport(
            plan: plan,
            unmetGoal: currentRequest(of: plan).unmetGoal(in: examination),
            confirmedSteps: confirmedSteps,
            unsavedNodes: unsavedNodes.sorted(),
            shortfalls: shortfalls,
            journal: journal,
            manualBackup: manualBackup,
            scope: scope,
            access: scanner.access,
            printer: printer
        )
        try await report.write(examination)
    }
}
