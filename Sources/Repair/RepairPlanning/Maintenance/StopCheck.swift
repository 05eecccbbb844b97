package import ClusterModel
import Derivations
package import Diagnosis
package import Examination
import Facts
import Localization
import RuleFormat
import Samples

/// Whether some nodes can be stopped together now, without a failover, a loss of service or a loss of data.
package struct StopCheck {
    package let selection: NodeSelection
    /// Why the answer is no; empty if the answer is yes.
    package private(set) var reasons: [any Refusal] = []
    /// The redundancy that is or would be lost, and what could not be checked about a restart.
    package private(set) var notes: [String] = []
    /// The drain or repair that would help; nil if there is none, and if the answer is yes.
    package private(set) var next: NextStep?

    private let state: ServiceState
    private var hasRefusedLink = false
    private var examination: Examination { state.examination }
    private var language: Language { state.language }

    /// The selected nodes, and those that other drains have cleared.
    private var stoppedNodes: Set<NodeName> { examination.leasedNodes.union(selection.nodes) }

    package var isSafe: Bool { reasons.isEmpty }

    /// - Parameters:
    ///   - willRestart: whether the nodes must also be able to start again from their files.
    ///   - saved: what is known to be saved without reading the files.
    /// - Throws: a database error if the facts can't be read.
    package init(
        _ selection: NodeSelection,
        willRestart: Bool,
        saved: [NodeName: Set<SavedPart>] = [:],
        in examination: Examination
    ) throws {
        try self.init(selection, willRestart: willRestart, saved: saved, in: ServiceState(examination))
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

    /// Collects the reasons without planning a repair, whose advice may need this check.
    private init(
        _ selection: NodeSelection,
        willRestart: Bool,
        saved: [NodeName: Set<SavedPart>],
        in state: ServiceState
    ) throws {
        self.selection = selection
        self.state = state
        reasons = state.obstacles
        guard reasons.isEmpty else { return }
        for node in selection.nodes where !state.masters.contains(node) { checkData(of: node) }
        let redundancy = RedundancyCheck(stopping: stoppedNodes, in: state)
        reasons += redundancy.reasons
        notes += redundancy.notes
        checkLeasedMasters()
        if willRestart {
            let restart = try RestartCheck(
                selection.nodes,
                saved: saved,
                in: examination,
                authentication: state.authentication
            )
            reasons += restart.reasons
            notes += restart.notes
            hasRefusedLink = restart.hasRefusedLink
            if !restart.unverifiedNodes.isEmpty { next = saving(restart.unverifiedNodes) ?? checkWithFiles }
        }
        checkNodesConfFiles()
        checkMasters()
    }

    /// Why advice must not stop a node.
    ///
    /// - Parameter drains: whether a drain comes first.
    static func reasons(of node: NodeName, willRestart: Bool, drains: Bool, in state: ServiceState) throws
        -> [any Refusal]
    {
        try StopCheck(NodeSelection(nodes: [node]), willRestart: willRestart, saved: [:], in: state).reasons.filter {
            switch $0 as? StopObstacle {
            case .master, .noMajority: !drains
            default: true
            }
        }
    }

    /// The command that saves the running configuration; nil if a later check could not tell that it has run.
    private func saving(_ nodes: [NodeName]) -> NextStep? {
        guard nodes.compactMap(examination.member).allSatisfy(\.canProveSave),
            nodes.allSatisfy({ examination.settingHarmedByRewrite(on: $0) == nil })
        else { return nil }
        let line = examination.sample.commandLine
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
        let line = examination.sample.commandLine
        guard let option = line.optionForMoreFiles else { return nil }
        let arguments = (examination.targets.prefix(1) + selection.names).map(ShellWord.quoted)
        return NextStep(
            language.localized("Let rcdoctor compare the servers with their files:"),
            command: line.command("ok-to-stop", arguments: arguments, trailing: [option])
        )
    }

    /// Whether the obstacle is among the reasons; several checks may find the same one.
    private func hasReason(_ obstacle: ServiceObstacle) -> Bool {
        reasons.contains { $0 as? ServiceObstacle == obstacle }
    }

    /// Names the hosts and the nodes that are down already, unless they are selected or among the reasons.
    private mutating func noteOtherAbsentNodes() {
        let absent = examination.absentMembers.filter { member in
            guard let failure = state.failure(of: member.node) else { return false }
            return [.stopped, .removed, .hung, .hostUnreachable].contains(member.reason)
                && !selection.nodes.contains(member.node) && !hasReason(failure)
        }
        let liveHosts = Set(examination.sample.nodes.filter { $0.state == .answered }.map(\.endpoint.host))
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

    /// The remaining nodes save their nodes.conf when they flag a stopped node as failed.
    private mutating func checkNodesConfFiles() {
        let endangered = NodesConfCheck(state: ClusterState(examination)).endangeredNodes
        for (node, finding) in endangered where !selection.nodes.contains(node) {
            reasons.append(GateRefusal.nodeWouldExit(node, finding: finding.refusal))
        }
    }

    /// A drained node that has become a master again may be stopped at any moment, and then needs its replicas.
    private mutating func checkLeasedMasters() {
        for master in state.masters where stoppedNodes.contains(master) && !selection.nodes.contains(master) {
            let replicas = state.copies.attachedReplicas(of: master).map(\.node)
            reasons += replicas.filter(selection.nodes.contains).map { StopObstacle.leasedMaster(master, replica: $0) }
        }
    }

    /// Refusing to stop any master with slots also preserves the majority of masters.
    private mutating func checkMasters() {
        let masters = state.masters.filter(selection.nodes.contains)
        guard !masters.isEmpty else { return }
        var own: [any Refusal] = masters.map { StopObstacle.master($0) }
        if state.isCluster, masters.count * 2 >= state.masters.count {
            own.append(StopObstacle.noMajority(stoppedMasters: masters.count))
        }
        do {
            let plan = try Maintenance.drain(selection).plan(in: examination)
            let text = language.localized("Move the master roles to other nodes, then run ok-to-stop again:")
            if reasons.isEmpty { next = NextStep(text, command: examination.command(applying: plan)) }
        } catch {
            for refusal in error.refusals {
                if let obstacle = refusal as? ServiceObstacle, hasReason(obstacle) { continue }
                own.append(refusal)
            }
        }
        reasons = own + reasons
    }

    /// Checks a replica, a Sentinel or a master without slots.
    private mutating func checkData(of node: NodeName) {
        if state.isStopped(node) { return notes.append(language.localized("\(node) is not running.")) }
        if let failure = state.failure(of: node) { return reasons.append(failure) }
        guard let sample = examination.member(node), !sample.isSentinel else { return }
        if let id = sample.id,
            let observer = examination.clusterMembers.first(where: { $0.nodes?[id]?.slots.isEmpty == false })
        {
            return reasons.append(StopObstacle.redirectTarget(node, observer: observer.name))
        }
        let copy = state.copies[node]
        // A selected master is refused separately.
        let others = state.copies.shard(of: node).filter {
            $0.place == .memory && ($0.node == copy.master || !stoppedNodes.contains($0.node))
        }
        if !copy.isEmpty, !others.contains(where: { $0.containment(of: copy) == .contained }) {
            reasons.append(StopObstacle.uniqueData(node))
        }
    }
}
