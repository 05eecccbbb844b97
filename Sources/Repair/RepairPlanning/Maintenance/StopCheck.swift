import ClusterModel
import Derivations
package import Diagnosis
package import Examination
import Facts
import Localization
import Nodes
import RuleFormat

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
    private var examination: Examination { state.examination }
    private var language: Language { state.language }

    package var isSafe: Bool { reasons.isEmpty }

    /// - Parameter willRestart: whether the nodes must also be able to start again from their files.
    /// - Throws: a database error if the facts can't be read.
    package init(_ selection: NodeSelection, willRestart: Bool, in examination: Examination) throws {
        self.selection = selection
        state = try ServiceState(examination)
        reasons = state.obstacles
        var hasRefusedLink = false
        if reasons.isEmpty {
            for node in selection.nodes where !state.masters.contains(node) { checkData(of: node) }
            for master in state.masters.compactMap(examination.member) { checkReplicas(of: master) }
            for group in Set(state.copies.sentinels.map(\.group)).sorted() { checkQuorum(of: group) }
            if willRestart {
                let restart = try RestartCheck(selection.nodes, in: examination, authentication: state.authentication)
                reasons += restart.reasons
                notes += restart.notes
                hasRefusedLink = restart.hasRefusedLink
            }
            checkNodesConfFiles()
            checkMasters()
        }
        noteOtherAbsentNodes()
        noteOverriddenFindings()
        let needsRepair = examination.diagnosis.unmutedFindings.contains {
            $0.ownSeverity >= .error || hasReason($0.obstacle)
        }
        if !isSafe, next == nil, needsRepair || hasRefusedLink { next = RepairPlanner.plan(examination).next }
        if next == nil, hasRefusedLink {
            let text = language.localized("Repair the credentials, then run ok-to-stop again:")
            next = NextStep(text, command: examination.command(adding: []))
        }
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
            $0.place == .memory && ($0.node == copy.master || !selection.nodes.contains($0.node))
        }
        if !copy.isEmpty, !others.contains(where: { $0.containment(of: copy) == .contained }) {
            reasons.append(StopObstacle.uniqueData(node))
        }
    }

    private mutating func checkReplicas(of master: NodeSample) {
        let replicas = state.copies.attachedReplicas(of: master.name).map(\.node)
        let remaining = replicas.filter { !selection.nodes.contains($0) }
        // A drain turns one of the replicas into the master.
        let isSelected = selection.nodes.contains(master.name)
        let connected = remaining.filter { state.links[$0] != nil }.dropFirst(isSelected ? 1 : 0)
        if let obstacle = state.writeObstacle(of: master, replicas: connected) { reasons.append(obstacle) }
        guard !isSelected else { return }
        for replica in state.copies.descendants(of: master.name) where !selection.nodes.contains(replica.node) {
            guard let upstream = replica.master, selection.nodes.contains(upstream) else { continue }
            notes.append(
                language.localized(
                    "\(replica.node) replicates from \(upstream), so reads from that replica would be stale or fail."
                )
            )
        }
        guard remaining.count < replicas.count else { return }
        let synced = remaining.count { state.syncObstacle(of: $0) == nil }
        if synced > 0 {
            notes.append(language.localized("The master \(master.name) would have \(synced, "synced replica") left."))
        } else if !state.isVolatile(master.name) {
            notes.append(language.localized("The master \(master.name) would have no synced replica left."))
        } else {
            notes.append(
                language.localized(
                    "The master \(master.name) would have no synced replica left, and has no persistence. A crash would lose its data."
                )
            )
        }
    }

    /// A failover needs both the quorum and the votes of most known Sentinels (`sentinelGetLeader` in `sentinel.c`).
    private mutating func checkQuorum(of group: String) {
        func remains(_ node: NodeName) -> Bool { examination.member(node) != nil && !selection.nodes.contains(node) }
        let sentinels = state.copies.sentinels.filter { $0.group == group }.compactMap { examination.member($0.node) }
        var denials: [AuthenticationRefusal] = []
        let counts = sentinels.compactMap { sentinel -> (votes: Int, needed: Int)? in
            guard let view = sentinel.sentinel?.masters.first(where: { $0.line.text("name") == group }) else {
                return nil
            }
            let peers = view.sentinels.filter { !$0.hasFlag("s_down") }.compactMap(\.endpoint).map {
                state.copies.node(at: $0.advertised(by: sentinel.endpoint))
            }
            let answers = peers.map { state.authentication.check(.sentinelPeer, from: sentinel.name, to: $0) }
            denials += answers.filter(\.preventsFailover).compactMap(\.refusal)
            let voters = answers.filter { !$0.preventsFailover }.map(\.target)
            let votes = remains(sentinel.name) ? Set(voters + [sentinel.name]).count(where: remains) : 0
            return (votes, max(view.line.integer("quorum") ?? 0, (view.sentinels.count + 1) / 2 + 1))
        }
        guard let best = counts.max(by: { $0.votes - $0.needed < $1.votes - $1.needed }) else { return }
        let quorum = SentinelQuorum(group: group, votes: best.votes, needed: best.needed)
        if best.votes < best.needed, let denial = denials.first {
            reasons.append(denial)
        } else if best.votes < best.needed {
            reasons.append(StopObstacle.noQuorum(quorum))
        } else if sentinels.contains(where: { !remains($0.name) }) {
            notes.append(quorum.text(in: language))
        }
    }
}
