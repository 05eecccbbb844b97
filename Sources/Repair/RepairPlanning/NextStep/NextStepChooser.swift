import ClusterModel
import Derivations
package import Diagnosis
package import Examination
import Facts
import Hosts
package import Localization
import Nodes
import RuleFormat
import Rules

/// Chooses the one recommendation for running nodes.
///
/// A command is recommended only if its plan has steps, or if it supplies something that rcdoctor lacks.
struct NextStepChooser {
    let plan: RepairPlan
    let recovery: Recovery
    let requests: [OperatorRequests.Request]
    /// The options of each choice, by the ID of its finding.
    let choices: [String: [RepairOption]]
    /// See `PendingSyncs.isImminent`.
    let isBackupUrgent: Bool

    private var examination: Examination { recovery.examination }
    private var language: Language { examination.language }

    /// Prefers restoring service to restoring redundancy, and safe steps to steps that may lose data.
    var step: NextStep? {
        let problems = examination.diagnosis.problems
        let errors = problems.filter { $0.severity >= .error }.flatMap { $0.findings + $0.consequences }
        let requested = Set(requests.flatMap(\.step.findings))
        let causes = errors.filter { $0.causedBy == nil && !requested.contains($0.id) }
        var safe = plan.withoutDestructive(examination)
        // Saving a backup again changes nothing.
        safe.steps.removeAll { $0.action == .saveCopy }
        let candidates: [() -> NextStep?] = [
            { examination.diagnosis.blockers.first { $0.blocks(.repairs) }.map(manualStep) },
            { isBackupUrgent ? urgentBackup : nil },
            { requests.map(\.step).first { $0.waitSeconds != nil } },
            // Other repairs would work against the goal of the interrupted change.
            { examination.unfinishedChange },
            { safe.steps.contains { $0.ordering.isPartOfRecovery } ? apply(safe) : nil },
            { guessedServers },
            { passwords },
            { causes.first(where: deniesFailover).map(manualStep) },
            { requests.first(where: \.endsOutage)?.step },
            { recovery.outages.isEmpty ? nil : apply(plan) },
            { restore(before: safe) },
            { apply(safe) },
            { finalSync },
            { choice(among: causes.filter { $0.ownSeverity == .critical || $0.clientEffect != .unproved }) },
            { causes.first { $0.clientEffect == .writesFail && !hasSteps($0) }.map(manualStep) },
            { requests.first?.step },
            { plan.risk == .destructive ? apply(plan) : nil },
            { choice(among: causes) },
            { causes.allSatisfy { $0.rule.symptomOf.contains(where: Self.settling.contains) } ? settle : nil },
            { causes.first { !examination.isPastExit($0) }.map(manualStep) },
            { causes.first.map(manualStep) },
            { examination.unmetGoal.map { NextStep($0) } },
        ]
        for candidate in candidates {
            if let step = candidate() { return examination.namingBackups(in: step) }
        }
        return examination.restoreStep
    }

    /// The functions of rules/dependencies.yaml that resume by themselves after a server has returned.
    private static let settling = ["service", "replication", "redundancy", "failover"]

    private func hasSteps(_ finding: Finding) -> Bool { plan.steps.contains { $0.findings.contains(finding.id) } }

    /// Whether the finding names ACL permissions that the Sentinels need to replace a master that is down.
    private func deniesFailover(_ finding: Finding) -> Bool {
        !recovery.outages.isEmpty && !finding.consequenceIDs.isEmpty && finding.row["permissions"]?.text != nil
            && finding.rule.breaks.contains { $0.hasPrefix("sentinel_") }
    }

    private func apply(_ plan: RepairPlan) -> NextStep? {
        guard !plan.steps.isEmpty else { return nil }
        if let failure = examination.failure(repeatedBy: plan) {
            return remedy(avoiding: failure, in: plan) ?? examination.manualStep(after: failure)
        }
        var step = NextStep(applying: plan, command: examination.command(applying: plan), in: language)
        let caveats = [ReplicationRecovery(recovery).unlistedReplicas, writeFailure(leftBy: plan)]
        step.text = language.sentences(caveats.compactMap(\.self) + [step.text])
        return step
    }

    /// A sentence on failing writes that the plan does not address, although the verdict above the step names them.
    private func writeFailure(leftBy plan: RepairPlan) -> String? {
        let addressed = Set(plan.steps.flatMap(\.findings))
        let problem = examination.diagnosis.problems.first { problem in
            let findings = problem.findings + problem.consequences
            return findings.contains { $0.clientEffect == .writesFail }
                && addressed.isDisjoint(with: findings.map(\.id))
        }
        return problem.map {
            language.localized(
                """
                The repair has no step for the problem \($0.rule.id), which makes writes fail. Follow the advice for \
                that problem too.
                """
            )
        }
    }

    private var urgentBackup: NextStep? {
        let saved = examination.backups.filter { $0.original == .awaitingSync }.map(\.node)
        let unsaved = plan.steps.filter { $0.action == .saveCopy && !saved.contains($0.node) }.map(\.node)
        guard !unsaved.isEmpty, examination.failure(repeatedBy: plan) == nil else { return nil }
        let replicas = language.names(unsaved)
        let text = language.localized(
            "A full sync is about to overwrite the data of \(replicas). Unless you have a backup, run the repair now:"
        )
        return NextStep(text, command: examination.command())
    }

    /// The restore of lost writes, unless it would fail, or the safe steps may still rescue the original dataset.
    private func restore(before safe: RepairPlan) -> NextStep? {
        let mayBeRescued = examination.backups.contains { $0.needsRestore && $0.original == .awaitingSync }
        guard examination.needsRestore, examination.canRestore, !mayBeRescued || safe.steps.isEmpty else { return nil }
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
        var servers = examination.sample.guessedServers.filter { $0.sought != .movedMember || mayHaveMoved }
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
        let commandLine = examination.sample.commandLine
        return NextStep(
            language.sentences(sentences),
            command: commandLine.command("scan", arguments: targets + commandLine.scopeOptions)
        )
    }

    private var passwords: NextStep? {
        let locked = examination.lockedNodes
        // One option serves all Sentinels, unless some of them have accepted another password.
        let asksForSentinels =
            locked.contains(where: \.isLockedSentinel)
            && !examination.sample.nodes.contains { $0.isSentinel && $0.authRequired != false }
        let nodes = locked.filter { $0.isLockedSentinel || !asksForSentinels }.map(\.name)
        guard !nodes.isEmpty else { return nil }
        let request = language.localized(
            """
            rcdoctor can't authenticate to \(language.names(nodes)). Save the correct password in a file, and replace \
            FILE with its path:
            """
        )
        let warnings = recovery.unrestored.filter { $0.absence == .stopped }.compactMap(recovery.wipeWarning)
        if asksForSentinels, let file = examination.sample.commandLine.sentinelPasswordFile {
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
    private func choice(among findings: [Finding]) -> NextStep? {
        var tried: Set<String> = []
        for finding in findings {
            guard let options = choices[finding.id], options.count == 1, let option = options.first,
                tried.insert(finding.rule.id).inserted
            else { continue }
            let plan = RepairPlanner.plan(examination, only: Selection(rule: finding.rule.id, value: option.value))
            guard !plan.steps.isEmpty || !option.arguments.isEmpty else { continue }
            if let failure = examination.failure(repeatedBy: plan) { return examination.manualStep(after: failure) }
            return NextStep(
                language.localized("To \(option.title ?? ""):"),
                command: examination.command(applying: plan, adding: option.arguments)
            )
        }
        return nil
    }

    private var settle: NextStep? {
        if let delay = examination.rejoinDelay {
            return NextStep(
                language.localized(
                    """
                    Wait \(Int(delay.components.seconds)) s for the masters to serve clients again. All of them are \
                    running.
                    """
                )
            )
        }
        let syncing = examination.unsyncedReplicas.filter { $0.info?["master_sync_in_progress"] == "1" }.map(\.name)
        return waitForSync(of: syncing)
    }

    private func manualStep(for finding: Finding) -> NextStep {
        let advice = plan.advice.filter { $0.finding == finding.id }
        return examination.manualStep(for: finding, advice: advice.isEmpty ? nil : advice)
    }
}

extension NextStep {
    /// The recommendation to run a plan.
    package init(applying plan: RepairPlan, command: String, in language: Language) {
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
        finding.rule.breaks.contains("process") && finding.consequenceIDs.isEmpty && member(finding.nodes.first) != nil
    }

    /// A finding that only a person can repair, with its advice.
    ///
    /// - Parameter advice: replaces the rule's advice, and must have passed the gate.
    func manualStep(for finding: Finding, advice: [RepairPlan.Advice]? = nil) -> NextStep {
        let texts = (advice ?? RepairPlanner.advice([finding.id], in: self).advice).map(\.text)
        var step = NextStep(([finding.manualFixRequest(in: language)] + texts).joined(separator: "\n"))
        step.findings = [finding.id]
        return step
    }

    /// Advice for the first unmet condition of a full recovery; nil if all conditions are met.
    ///
    /// The goal is that all members run and belong to the cluster, all slots are served and closed, and all replicas are
    /// synced. It is checked without the rules, except that a node with a muted finding is left out.
    package var unmetGoal: String? {
        let muted = Set(diagnosis.findings.filter(\.isMuted).flatMap(\.nodes))
        func first(of nodes: [NodeSample], where condition: (NodeSample) -> Bool = { _ in true }) -> NodeName? {
            nodes.first { !muted.contains($0.name) && condition($0) }?.name
        }
        let members = clusterMembers
        if let member = Recovery(self).absent.first {
            return language.localized("Find out why \(member.name) does not respond.")
        }
        if let node = first(of: members, where: { $0.clusterInfo?.state == "fail" }) {
            return language.localized("\(node) reports cluster_state:fail. Wait a few seconds, and scan again.")
        }
        if let node = first(of: masters, where: { $0.nodes?.myself?.openSlots.isEmpty == false }) {
            return language.localized(
                "\(node) has an open slot. If resharding is in progress, wait for it to finish, and scan again."
            )
        }
        if let node = first(of: replacedMasters) {
            return language.localized(
                "\(node) still runs as a master, although the Sentinels have replaced it. Keep clients away from it."
            )
        }
        if let node = first(of: unsyncedReplicas) {
            return language.localized("\(node) has not synced with its master yet. Wait a few seconds, and scan again.")
        }
        return first(of: members.isEmpty ? [] : sample.nodes) { $0.nodes?.nodes.count == 1 }.map {
            language.localized("\($0) is running outside the cluster. Follow the advice above, or stop the node.")
        }
    }
}
