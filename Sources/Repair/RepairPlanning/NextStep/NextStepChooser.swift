import ClusterModel
import Deployment
package import Diagnosis
import Examination
import Facts
import Gate
import Hosts
package import Localization
import RuleFormat

/// Derives the one recommendation for running nodes from the diagnosis.
///
/// The first concern is data that is about to be overwritten. The next is the problem with the worst impact on clients,
/// and its root cause, whether a repair or a person has to remove that cause. A command is recommended only if its plan
/// has steps, or if it supplies something that rcdoctor lacks.
struct NextStepChooser {
    /// The functions of rules/dependencies.yaml that resume by themselves after a server has returned.
    private static let settling = ["service", "replication", "redundancy", "failover"]

    private let plan: RepairPlan
    /// The part of the plan that can't lose data.
    private let safePlan: RepairPlan
    private let recovery: Recovery
    private let requests: [OperatorRequests.Request]
    private let choices: [String: [RepairOption]]

    private var examination: Examination { recovery.examination }
    private var deployment: Deployment { examination.deployment }
    private var language: Language { examination.language }
    private var canRecoverSafely: Bool { safePlan.steps.contains { $0.ordering.isPartOfRecovery } }

    /// - Parameter choices: the options of each choice, by the ID of its finding.
    init(plan: RepairPlan, recovery: Recovery, requests: [OperatorRequests.Request], choices: [String: [RepairOption]])
    {
        self.plan = plan
        self.recovery = recovery
        self.requests = requests
        self.choices = choices
        var safePlan = plan.withoutDestructive(recovery.examination)
        // Saving a backup again changes nothing.
        safePlan.steps.removeAll { $0.action == .saveCopy }
        self.safePlan = safePlan
    }

    /// - Parameter isBackupUrgent: see `PendingSyncs.isImminent`.
    func step(isBackupUrgent: Bool) -> NextStep? {
        let stages = [
            { precaution(isBackupUrgent: isBackupUrgent) }, { returnOfMembers }, { restore }, { rescueOfData },
            { endOfClientImpact },
            { repairOfErrors }, { remainingWork },
        ]
        for stage in stages {
            if let step = stage() { return examination.namingBackups(in: step) }
        }
        return examination.restoreStep
    }

    // MARK: - Stages

    /// What has to happen before any repair, because a repair or a delay could lose data.
    private func precaution(isBackupUrgent: Bool) -> NextStep? {
        if let blocker = examination.diagnosis.blockers.first(where: { $0.blocks(.repairs) }) {
            return manualStep(for: blocker)
        }
        if isBackupUrgent, let urgentBackup { return urgentBackup }
        if let election = requests.map(\.step).first(where: { $0.waitSeconds != nil }) { return comparison ?? election }
        // Other repairs would work against the goal of an interrupted change.
        return examination.unfinishedChange ?? comparison
    }

    /// The step that brings back the shards that are down, or that lets rcdoctor examine all members.
    private var returnOfMembers: NextStep? {
        let hasOutage = !recovery.outages.isEmpty
        // Starting a server restores service whatever has stopped it, but starting a mere replica can wait.
        if canRecoverSafely, hasOutage || problemsAffectingClients.isEmpty { return apply(safePlan) }
        if let missingInput = guessedServers ?? passwords { return missingInput }
        if let request = requests.first(where: \.endsOutage) { return step(for: request) }
        return hasOutage ? apply(plan) : nil
    }

    /// Saves the data that exists on only one node, because the repair of another problem may let a sync overwrite it.
    private var rescueOfData: NextStep? {
        let endangered = errors.filter { $0.rule.harm == .loss }.flatMap(\.findings)
        if safePlan.addresses(endangered) { return apply(safePlan) }
        if let request = examination.requestForBackup { return request }
        if let rescue = choice(among: endangered, upTo: .disruptive) { return rescue }
        // The backups are the first steps of every repair, but manual advice would go without them.
        return safePlan.steps.isEmpty ? urgentBackup : nil
    }

    private var endOfClientImpact: NextStep? { problemsAffectingClients.lazy.compactMap(remedy).first }

    /// Among errors that clients don't notice, those that rcdoctor can repair come first.
    private var repairOfErrors: NextStep? {
        if errors.contains(where: { safePlan.addresses($0.findings + $0.consequences) }) { return apply(safePlan) }
        if let finalSync { return finalSync }
        let remedies = errors.compactMap { problem in remedy(for: problem).map { (problem: problem, step: $0) } }
        if let command = remedies.first(where: { $0.step.command != nil }) { return command.step }
        return requests.first.map(step) ?? remedies.first { !isOver($0.problem) }?.step
    }

    /// The repairs of warnings, the advice for past errors, and whatever else a full recovery lacks.
    private var remainingWork: NextStep? {
        if let repair = apply(safePlan) ?? apply(plan.risk == .destructive ? plan : .empty) { return repair }
        return errors.lazy.compactMap(remedy).first ?? fittingRepair ?? examination.unmetGoal.map { NextStep($0) }
    }

    /// The optional repair of a warning, if it is the only one that fits and gives up nothing.
    private var fittingRepair: NextStep? {
        let warnings = examination.diagnosis.problems.filter { $0.severity == .warning }.flatMap(\.findings)
        let fitting = warnings.filter { choices[$0.id]?.allSatisfy(\.fitsClearly) == true }
        return choice(among: fitting, upTo: .disruptive)
    }

    // MARK: - Problems and their causes

    /// The worst problem comes first.
    private var errors: [Problem] { examination.diagnosis.problems.filter { $0.severity >= .error } }

    private var problemsAffectingClients: [Problem] {
        errors.filter { problem in
            !isOver(problem) && (problem.findings + problem.consequences).contains(where: \.affectsClients)
        }
    }

    /// Whether the problem is an event in the past, which no step can end.
    private func isOver(_ problem: Problem) -> Bool {
        problem.isOver || problem.rule.harm == .loss || problem.findings.allSatisfy(examination.isPastExit)
    }

    /// The step for the root cause of a problem, unless a safe repair serves clients despite that cause.
    private func remedy(for problem: Problem) -> NextStep? {
        let causes = problem.findings.filter { $0.severity >= .error }
        let findings = causes + problem.consequences
        if safePlan.addresses(causes + findings.filter(\.affectsClients)) { return apply(safePlan) }
        let ids = Set(findings.map(\.id))
        if let request = requests.first(where: { !ids.isDisjoint(with: $0.step.findings) }) {
            return step(for: request)
        }
        if !causes.contains(where: \.isStandingCause), safePlan.addresses(findings) { return apply(safePlan) }
        // Slots depend on all members, so any safe repair may end an unexplained loss of slots.
        if problem.isUnexplained, causes.contains(where: \.clientEffect.isOutage), let repair = apply(safePlan) {
            return repair
        }
        let mayEndByItself = causes.allSatisfy { $0.rule.symptomOf.contains(where: Self.settling.contains) }
        // A stopped Sentinel may know of a newer failover, and would miss a manual correction of the others.
        let needsAllSentinels = causes.contains { $0.rule.breaks.contains("sentinel_discovery") }
        if canRecoverSafely, mayEndByItself || needsAllSentinels { return apply(safePlan) }
        if needsAllSentinels, let wait = waitForSentinels(ending: causes) { return wait }
        if let choice = choice(among: causes) { return choice }
        if plan.addresses(causes + findings.filter(\.affectsClients)) { return apply(plan) }
        if mayEndByItself, let waitForRecovery { return waitForRecovery }
        return examination.evidenceStep(for: problem.findings) ?? causes.first.map(manualStep)
    }

    /// The request, unless it would work around a cause that can be removed.
    private func step(for request: OperatorRequests.Request) -> NextStep {
        guard request.isLastResort else { return request.step }
        let diagnosis = examination.diagnosis
        let causes = diagnosis.findings.filter { request.step.findings.contains($0.id) }.map(diagnosis.rootCause)
        guard let cause = causes.first(where: { $0.isStandingCause && !request.step.findings.contains($0.id) }) else {
            return request.step
        }
        let repair = safePlan.addresses([cause]) ? apply(safePlan) : choice(among: [cause])
        return repair ?? manualStep(for: cause)
    }

    // MARK: - Steps

    private func apply(_ plan: RepairPlan) -> NextStep? {
        guard !plan.steps.isEmpty else { return nil }
        if let failure = examination.failure(repeatedBy: plan) {
            return remedy(avoiding: failure, in: plan) ?? examination.manualStep(after: failure)
        }
        if plan.risk == .destructive, let comparisonOfAOFs { return comparisonOfAOFs }
        var step = NextStep(applying: plan, command: examination.command(applying: plan), in: language)
        // Mounting a disk is better than the start that the plan offers.
        let started = plan.steps.filter { $0.risk == .destructive && $0.hostOperation != nil }.map(\.node)
        let empty = started.withoutDuplicates.map { recovery.copies[$0] }.filter(\.lacksDataFiles)
        step.text = language.sentences(empty.map { $0.missingFilesWarning(in: language) } + [step.text])
        return step
    }

    /// The repair, if it first has to compare datasets in order to know which steps are safe.
    private var comparison: NextStep? {
        let mayAvertElection = recovery.elections.contains(where: \.leavesTimeToStart)
        let isUndecided = plan.risk == .destructive || !recovery.unrestored.isEmpty
        guard recovery.elections.isEmpty ? isUndecided : mayAvertElection, case let pairs = examination.undecidedPairs,
            !pairs.isEmpty
        else { return nil }
        let nodes = language.names(pairs.flatMap { [$0.source.node, $0.copy.node] }.withoutDuplicates)
        let text = language.localized(
            """
            A scan can't tell which of \(nodes) has the newest data. Run the repair, which compares the datasets first \
            (you will be asked to confirm the plan):
            """
        )
        return NextStep(text, command: examination.command())
    }

    /// Access to the hosts, if their AOFs may prove what the keys of two running servers have left open.
    private var comparisonOfAOFs: NextStep? {
        let hosts = examination.hosts
        guard !examination.commandLine.hasRemoteShell, hosts.allContainers.isEmpty else { return nil }
        let copies = deployment.copies
        for copy in copies.all where copy.process?.writesAOF == true && copy.node.endpoint?.isOnlyLocal == false {
            guard let master = copy.master.map({ copies[$0] }), master.process?.writesAOF == true,
                copies.survival(of: copy, under: master) == .unknown,
                ![copy.node, master.node].allSatisfy(hosts.canAccessHost)
            else { continue }
            let text = language.localized(
                """
                The keys of \(copy.node) and \(master.node) don't show which dataset is newer. Let rcdoctor compare \
                their AOFs over SSH:
                """
            )
            return NextStep(text, command: examination.command(adding: ["--ssh"]))
        }
        return nil
    }

    private var urgentBackup: NextStep? {
        let saved = examination.backups.filter { $0.original == .awaitingSync || $0.isCurrent }.map(\.node)
        let unsaved = plan.steps.filter { $0.action == .saveCopy && !saved.contains($0.node) }.map(\.node)
        guard !unsaved.isEmpty, examination.failure(repeatedBy: plan) == nil else { return nil }
        let replicas = language.names(unsaved)
        let text = language.localized(
            "A full sync is about to overwrite the data of \(replicas). Unless you have a backup, run the repair now:"
        )
        return NextStep(text, command: examination.command())
    }

    /// The restore of lost writes, unless it would fail, or the safe steps may still rescue the original dataset.
    private var restore: NextStep? {
        let mayBeRescued = examination.backups.contains { $0.needsRestore && $0.original == .awaitingSync }
        guard examination.needsRestore, examination.canRestore, !mayBeRescued || safePlan.steps.isEmpty else {
            return nil
        }
        return examination.restoreStep
    }

    /// The wait for replicas whose own writes have been restored on their master.
    private var finalSync: NextStep? {
        waitForSync(of: examination.backups.filter { $0.isRestored && $0.original == .awaitingSync }.map(\.node))
    }

    private func waitForSync(of replicas: [NodeName]) -> NextStep? {
        replicas.isEmpty ? nil : NextStep(language.localized("Wait for the full sync of \(language.names(replicas))."))
    }

    /// The repair of the failure's cause, or else another part of the plan that repeats no failed step.
    private func remedy(avoiding failure: FailedStep, in plan: RepairPlan) -> NextStep? {
        let cause = examination.cause(of: failure)
        if let cause, let step = choice(among: [cause]) { return step }
        // Other repairs would only distract from a shard that stays down.
        let urgent = plan.steps.filter { recovery.outages.isEmpty || $0.ordering.isPartOfRecovery }
        let rules = [cause?.rule.id].compactMap(\.self) + urgent.map(\.origin.label)
        for rule in rules.withoutDuplicates {
            let part = RepairPlanner.plan(examination, only: Selection(rule: rule))
            // Selecting a rule also selects its optional and its forced steps.
            guard !part.steps.isEmpty, part.steps.allSatisfy({ plan.step(like: $0) != nil }),
                part.risk < .destructive, examination.failure(repeatedBy: part) == nil
            else { continue }
            return NextStep(applying: part, command: examination.command(applying: part), in: language)
        }
        return nil
    }

    /// Asks the operator to name the servers that may be missing members.
    private var guessedServers: NextStep? {
        guard examination.lost == nil else { return nil }
        // A member that its peers don't hear either is more likely to be down than at another address.
        let mayHaveMoved = recovery.absent.allSatisfy { $0.signOfLife != nil }
        var servers = deployment.scan.guesses.filter { $0.sought != .movedMember || mayHaveMoved }
        let lost = recovery.absent.filter { $0.absence == .addressLost }
        // With more servers than lost members, at least one is unrelated; the report lists all of them.
        if !lost.isEmpty { servers = Array(servers.prefix(lost.count)) }
        guard !servers.isEmpty else { return nil }
        let addresses = servers.map(\.address.description)
        let identifiers = lost.map(\.name).joined(separator: ",")
        let sentences = [
            language.localized(
                """
                A missing node may be running at \(language.names(addresses)). rcdoctor could not confirm this, \
                because it sends no password to a guessed address.
                """
            ),
            lost.isEmpty ? "" : language.localized("Use --gone \(identifiers) only if the node is permanently lost."),
            language.localized("Check that each address belongs to this deployment, then run:"),
        ]
        let targets = (examination.targets + addresses).map(ShellWord.quoted)
        let commandLine = examination.commandLine
        return NextStep(
            language.sentences(sentences),
            command: commandLine.command("scan", arguments: targets + commandLine.scopeOptions)
        )
    }

    private var passwords: NextStep? {
        let locked = deployment.lockedNodes
        // One option serves all Sentinels, unless some of them have accepted another password.
        let asksForSentinels =
            locked.contains(where: \.isLockedSentinel)
            && !deployment.queried.contains { $0.isSentinel && $0.authRequired != false }
        let nodes = locked.filter { $0.isLockedSentinel || !asksForSentinels }.map(\.name)
        guard !nodes.isEmpty else { return nil }
        let request = language.localized(
            """
            rcdoctor can't authenticate to \(language.names(nodes)). Save the correct password in a file, and replace \
            FILE with its path:
            """
        )
        let warnings = recovery.unrestored.filter { $0.absence == .stopped }.compactMap(recovery.wipeWarning)
        if asksForSentinels, let file = examination.commandLine.sentinelPasswordFile {
            let failure = language.localized("rcdoctor can't authenticate to the Sentinels.")
            let remedy = language.localized("Correct the password in \(file), or name its user with --sentinel-user.")
            return NextStep(language.sentences(warnings + [failure, remedy]))
        }
        return NextStep(
            language.sentences(warnings + [request]),
            command: examination.command(
                adding: asksForSentinels
                    ? ["--sentinel-password-file=FILE"]
                    : ["--node-password", ShellWord.quoted(nodes.joined(separator: ",") + "=FILE")]
            )
        )
    }

    /// The command of the first finding that has exactly one option, if the gate permits its steps.
    private func choice(among findings: [Finding], upTo maximumRisk: Risk = .destructive) -> NextStep? {
        var tried: Set<String> = []
        for finding in findings {
            guard let options = choices[finding.id], options.count == 1, let option = options.first,
                tried.insert(finding.rule.id).inserted
            else { continue }
            let plan = RepairPlanner.plan(examination, only: Selection(rule: finding.rule.id, value: option.value))
            guard !plan.steps.isEmpty || !option.arguments.isEmpty, plan.risk <= maximumRisk else { continue }
            if let failure = examination.failure(repeatedBy: plan) { return examination.manualStep(after: failure) }
            return NextStep(
                language.localized("To \(option.title ?? ""):"),
                command: examination.command(applying: plan, adding: option.arguments)
            )
        }
        return nil
    }

    /// The wait for masters that are rejoining, or for a running sync; nil if neither is under way.
    private var waitForRecovery: NextStep? {
        if let delay = deployment.rejoinDelay {
            return NextStep(
                language.localized(
                    """
                    Wait \(Int(delay.components.seconds)) s for the masters to serve clients again. All of them are \
                    running.
                    """
                )
            )
        }
        let syncing = deployment.unsyncedReplicas.filter(\.isSyncing).map(\.name)
        return waitForSync(of: syncing)
    }

    /// The wait for Sentinels that monitor a replica, and are about to switch to its master.
    private func waitForSentinels(ending findings: [Finding]) -> NextStep? {
        let elections = findings.compactMap { Election(ending: $0, in: examination) }
        guard let election = elections.first else { return nil }
        let seconds = Int(election.timeLeft.components.seconds)
        let wait = language.localized(
            "Wait \(seconds) s for the Sentinels to switch to the master \(election.replica)."
        )
        var step = NextStep(language.sentences([wait, language.localized("Then scan again.")]))
        step.waitSeconds = seconds
        return step
    }

    /// The plan of a finding's only option, if the gate refuses it: its advice has the reason instead of the command.
    private func refusedChoice(for finding: Finding) -> RepairPlan? {
        guard let options = choices[finding.id], options.count == 1, let option = options.first, !option.steps.isEmpty
        else { return nil }
        let plan = RepairPlanner.plan(examination, only: Selection(rule: finding.rule.id, value: option.value))
        return plan.steps.isEmpty ? plan : nil
    }

    private func manualStep(for finding: Finding) -> NextStep {
        let advice = (refusedChoice(for: finding) ?? plan).advice.filter { $0.finding == finding.id }
        return examination.manualStep(for: finding, advice: advice.isEmpty ? nil : advice)
    }
}

extension RepairPlan {
    fileprivate func addresses(_ findings: [Finding]) -> Bool {
        !Set(steps.flatMap(\.findings)).isDisjoint(with: findings.map(\.id))
    }
}

extension Finding {
    fileprivate var affectsClients: Bool { clientEffect != .unproved }

    /// Whether the finding names a fault that stays until a repair or a person removes it.
    ///
    /// That excludes symptoms, and the reasons why a server has stopped: `Recovery` decides how such a server returns.
    var isStandingCause: Bool {
        let hasStoppedServer = isForRecovery || rule.breaks.contains("process")
        return causedBy == nil && severity >= .error && !isUnexplained && !hasStoppedServer && rule.harm != .loss
    }
}

extension NextStep {
    /// The recommendation to run a plan.
    package init(applying plan: RepairPlan, command: String, in language: Language) {
        if let last = plan.remedies.last {
            let request = language.localized(
                "Remove the difference that puts the keys at risk, and then repeat the command:"
            )
            self.init(([request] + plan.remedies.dropLast().map { "  " + $0 }).joined(separator: "\n"), command: last)
            alternative = Alternative(language.localized("Only if you accept that risk:"), command: command)
            return
        }
        if plan.maintenance != nil {
            let warning = plan.risk == .destructive ? [language.localized("This change may lose data.")] : []
            let request = language.localized("Apply the plan (you will be asked to confirm):")
            self.init(language.sentences(warning + [request]), command: command)
            return
        }
        let text =
            plan.risk == .destructive
            ? language.localized(
                "This repair may lose data. The command shows what is at risk and asks for confirmation:"
            )
            : language.localized("Run the repair (you will be asked to confirm the plan):")
        self.init(text, command: command)
    }
}

extension Examination {
    /// Whether the finding is about the exit of a server that is running again, and explains no current problem.
    func isPastExit(_ finding: Finding) -> Bool {
        finding.rule.breaks.contains("process") && finding.consequenceIDs.isEmpty
            && deployment.running(finding.nodes.first) != nil
    }

    /// A finding that only a person can repair, with its advice.
    ///
    /// - Parameter advice: replaces the rule's advice, and must have passed the gate.
    func manualStep(for finding: Finding, advice: [RepairPlan.Advice]? = nil) -> NextStep {
        let advice = advice ?? RepairPlanner.advice([finding.id], in: self).advice
        let texts = advice.map(\.text)
        var step = NextStep(([finding.manualFixRequest(in: language)] + texts).joined(separator: "\n"))
        step.findings = [finding.id]
        step.quotedAdvice = advice.flatMap(\.steps)
        return step
    }
}
