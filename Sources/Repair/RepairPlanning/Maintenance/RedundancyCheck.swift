import ClusterModel
import Derivations
import Examination
import Facts
import Localization
import Samples

/// Whether enough replicas and Sentinels remain without some nodes, once these are drained.
struct RedundancyCheck {
    private(set) var reasons: [any Refusal] = []
    /// The redundancy that would be lost.
    private(set) var notes: [String] = []

    private let stopped: Set<NodeName>
    private let state: ServiceState

    private var examination: Examination { state.examination }
    private var language: Language { state.language }

    init(stopping nodes: Set<NodeName>, in state: ServiceState) {
        stopped = nodes
        self.state = state
        for master in state.masters.compactMap(examination.member) { checkReplicas(of: master) }
        for group in Set(state.copies.sentinels.map(\.group)).sorted() { checkQuorum(of: group) }
    }

    private mutating func checkReplicas(of master: NodeSample) {
        let replicas = state.copies.attachedReplicas(of: master.name).map(\.node)
        let remaining = replicas.filter { !stopped.contains($0) }
        // A drain turns one of the replicas into the master.
        let isSelected = stopped.contains(master.name)
        let connected = remaining.filter { state.links[$0] != nil }.dropFirst(isSelected ? 1 : 0)
        if let obstacle = state.writeObstacle(of: master, replicas: connected) { reasons.append(obstacle) }
        guard !isSelected else { return }
        for replica in state.copies.descendants(of: master.name) where !stopped.contains(replica.node) {
            guard let upstream = replica.master, stopped.contains(upstream) else { continue }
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
        func remains(_ node: NodeName) -> Bool { examination.member(node) != nil && !stopped.contains(node) }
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
