package import ClusterModel
import Deployment
package import Diagnosis
package import Examination
import Facts
package import Gate
import Localization
import RuleFormat

/// The gate's verdict on stopping some nodes, with what else is down, and what to do next.
package struct StopAnswer {
    package let selection: NodeSelection
    /// Why the answer is no; empty if the answer is yes.
    package private(set) var reasons: [any Refusal] = []
    /// The redundancy that is or would be lost, and what could not be checked about a restart.
    package private(set) var notes: [String] = []
    /// The drain or repair that would help; nil if there is none, and if the answer is yes.
    package private(set) var next: NextStep?

    private let examination: Examination
    private var deployment: Deployment { examination.deployment }
    private var language: Language { examination.language }

    package var isSafe: Bool { reasons.isEmpty }

    /// - Parameters:
    ///   - willRestart: whether the nodes must also be able to start again from their files.
    ///   - saved: what is known to be saved without reading the files.
    package init(
        _ selection: NodeSelection,
        willRestart: Bool,
        saved: [NodeName: Set<SavedPart>] = [:],
        in examination: Examination
    ) {
        self.selection = selection
        self.examination = examination
        let verdict = Gate(examination).evaluateStop(of: selection.nodes, restart: willRestart ? saved : nil)
        reasons = verdict.refusals
        notes = verdict.notes
        var unverified: [NodeName] = []
        var hasRefusedLink = false
        for case .restart(let obstacle) in verdict.refusals {
            if case .unverified(_, let node) = obstacle, !unverified.contains(node) { unverified.append(node) }
            if case .refusedRunningCredentials = obstacle { hasRefusedLink = true }
        }
        if !unverified.isEmpty { next = saving(unverified) ?? checkWithFiles }
        if case .stop(.master) = verdict.refusal { planDrain(isEnough: verdict.refusals.allSatisfy(\.isEndedByDrain)) }
        noteOtherAbsentNodes()
        noteOverriddenFindings()
        notes += examination.leaseNotes(besides: selection.nodes, in: language)
        let needsRepair = examination.diagnosis.unmutedFindings.contains {
            $0.ownSeverity >= .error || hasReason($0.obstacle)
        }
        if !isSafe, next == nil, needsRepair || hasRefusedLink { next = RepairPlanner.plan(examination).next }
        if next == nil, hasRefusedLink {
            let text = language.localized("Repair the credentials, then run ok-to-stop again:")
            next = NextStep(text, command: examination.command(adding: []))
        }
    }

    /// Recommends a drain if that is all it takes, and otherwise adds what prevents one.
    private mutating func planDrain(isEnough: Bool) {
        do {
            let plan = try Maintenance.drain(selection).plan(in: examination)
            let text = language.localized("Move the master roles to other nodes, then run ok-to-stop again:")
            if isEnough { next = NextStep(text, command: examination.command(applying: plan)) }
        } catch {
            let further = error.refusals.filter { ServiceObstacle($0).map(hasReason) != true }
            reasons.insert(contentsOf: further, at: reasons.count { ($0 as? GateRefusal)?.isEndedByDrain == true })
        }
    }

    /// The command that saves the running configuration; nil if a later check could not tell that it has run.
    private func saving(_ nodes: [NodeName]) -> NextStep? {
        guard nodes.compactMap(deployment.running).allSatisfy(\.canProveSave),
            nodes.allSatisfy({ examination.settingHarmedByRewrite(on: $0) == nil })
        else { return nil }
        let line = examination.commandLine
        let lead = language.localized("If the running values are correct, save them, then run ok-to-stop again.")
        let alternative = line.optionForMoreFiles.map {
            language.localized("To compare the servers with their files instead, add \($0) to ok-to-stop.")
        }
        let request = RepairRequest(maintenance: .persist(NodeSelection(nodes: nodes)))
        return NextStep(
            language.sentences([lead, alternative ?? ""]),
            command: request.command(
                for: examination.targets,
                connection: line,
                applies: true,
                options: line.scopeOptions
            )
        )
    }

    /// The same check with access to the files; nil if no option gives that access.
    private var checkWithFiles: NextStep? {
        let line = examination.commandLine
        guard let option = line.optionForMoreFiles else { return nil }
        let arguments = (examination.targets.prefix(1) + selection.names).map(ShellWord.quoted)
        return NextStep(
            language.localized("Let rcdoctor compare the servers with their files:"),
            command: line.command("ok-to-stop", arguments: arguments, trailing: [option])
        )
    }

    /// Whether the obstacle is among the reasons; several checks may find the same one.
    private func hasReason(_ obstacle: ServiceObstacle) -> Bool {
        reasons.contains { ServiceObstacle($0) == obstacle }
    }

    /// Names the hosts and the nodes that are down already, unless they are selected or among the reasons.
    private mutating func noteOtherAbsentNodes() {
        let absent = deployment.scan.absentMembers.filter { member in
            guard let failure = deployment.failure(of: member.node) else { return false }
            return [.stopped, .removed, .hung, .hostUnreachable].contains(member.reason)
                && !selection.nodes.contains(member.node) && !hasReason(failure)
        }
        let liveHosts = Set(deployment.queried.filter { $0.isExamined }.map(\.endpoint.host))
        for members in absent.grouped(by: \.host) {
            let nodes = language.names(members.map(\.node))
            if let host = members.first?.host, members.count > 1, !liveHosts.contains(host) {
                notes.append(language.localized("All nodes on the host \(host) are already down: \(nodes)."))
            } else {
                notes.append(
                    language.localized("\(members.count, "other node is|other nodes are") already down: \(nodes).")
                )
            }
        }
    }

    private mutating func noteOverriddenFindings() {
        let blockers = Set(examination.diagnosis.blockers.map(\.id))
        for finding in examination.diagnosis.unfilteredFindings
        where !finding.rule.blocks.isEmpty && !blockers.contains(finding.id) {
            notes.append(language.localized("You have overridden \(finding.rule.id): \(finding.message)."))
        }
    }

}
