import ClusterModel
import RepairPlanning
import RuleFormat

/// The cluster's health for clients at one moment: slots that are served, keys, replicas, and nodes that know each
/// other.
///
/// Measured independently of rules and procedures, so that their bugs can't hide themselves.
struct VitalSigns: Sendable {
    enum Sign: Sendable, Hashable {
        case nodes
        case slots
        case keys
        case links
        case members
    }

    /// What one node reports about itself.
    struct Node: Sendable {
        var id: NodeID?
        var isMaster = false
        var linkIsUp = false
        /// Whether it reports cluster_state:ok; otherwise it refuses requests, and counts each one as an error.
        var isServing = true
        /// Keys of all databases.
        var keys = 0
        var losses = KeyRemovalCounters()
    }

    /// Nodes that responded, by name.
    var nodes: [String: Node] = [:]
    /// Slots that are served to a client using this node's slot map.
    var served: [String: SlotSet] = [:]
    /// Members that this node knows.
    var known: [String: Set<NodeID>] = [:]

    /// The number of keys in each migrating slot, on the source and the target combined.
    var slotKeys: [Int: Int] = [:]

    /// Describes what got worse; empty if nothing did.
    ///
    /// - Parameters:
    ///   - expected: signs that the step is expected to worsen.
    ///   - merged: duplicate keys that the step merged.
    func regressions(since before: VitalSigns, except expected: Set<Sign>, merged: Int = 0) -> [String] {
        var messages: [String] = []
        func note(_ sign: Sign, text: String?) {
            if let text, !expected.contains(sign) { messages.append(text) }
        }
        note(.nodes, text: Self.list(Set(before.nodes.keys).subtracting(nodes.keys)).map { "\($0) no longer responds" })
        note(.slots, text: lostSlots(since: before))
        note(.keys, text: lostKeys(since: before, merged: merged))
        note(.links, text: lostLinks(since: before))
        note(.members, text: lostMembers(since: before))
        return messages
    }

    private func lostSlots(since before: VitalSigns) -> String? {
        let lost = before.served.compactMap { node, slots in
            served[node].map { (node: node, slots: slots.subtracting($0)) }
        }
        guard let worst = lost.max(by: { ($0.slots.count, $1.node) < ($1.slots.count, $0.node) }), !worst.slots.isEmpty
        else { return nil }
        return "clients of \(worst.node) can no longer reach \(worst.slots.count) slots (\(worst.slots))"
    }

    /// Describes missing keys that neither expiry nor deletions by clients can account for.
    private func lostKeys(since before: VitalSigns, merged: Int) -> String? {
        func losses(at names: some Sequence<String>) -> KeyRemovalCounters {
            names.reduce(KeyRemovalCounters()) { sum, name in
                sum
                    + (nodes[name]?.losses.since(before.nodes[name]?.losses ?? KeyRemovalCounters())
                        ?? KeyRemovalCounters())
            }
        }
        let missing = before.keys - keys - merged
        // Replicas repeat the deletions of their masters, and get MIGRATE as DEL.
        let masters = before.nodes.filter { $1.isMaster }.keys
        let evicted = masters.reduce(0) {
            $0.plus(before.nodes[$1]?.losses.evicted == 0 ? nodes[$1]?.losses.evicted ?? 0 : 0)
        }
        let cause = evicted > 0 ? " (\(evicted) were evicted, which can't be undone)" : ""
        if missing > 0, !losses(at: masters.filter { nodes[$0]?.isMaster == true }).explains(missing) {
            return "\(missing) of \(before.keys) keys are missing" + cause
        }
        // Writes to other slots hide a loss from the totals.
        let bySlot = slotKeys.map { (before.slotKeys[$0] ?? 0) - $1 }.filter { $0 > 0 }
        guard merged == 0, !losses(at: masters).explains(bySlot: bySlot) else { return nil }
        return "\(bySlot.reduce(0, +)) keys are missing from the migrated slots" + cause
    }

    private func lostLinks(since before: VitalSigns) -> String? {
        // A promoted replica loses its link, and its former master gains a link if it is running.
        let (old, new) = (before.linked.subtracting(nodes.filter { $1.isMaster }.keys), linked)
        guard new.count < old.count else { return nil }
        return Self.list(old.subtracting(new)).map { "\($0) is disconnected from its master" }
    }

    private func lostMembers(since before: VitalSigns) -> String? {
        let living = Set(nodes.values.compactMap(\.id))
        let missingPeers = before.known.filter { node, ids in
            known[node].map { !ids.intersection(living).subtracting($0).isEmpty } ?? false
        }
        return Self.list(Set(missingPeers.keys)).map { "\($0) no longer lists all cluster members" }
    }

    /// Keys of the masters; in a cluster, clients can't reach keys on a node that no other node knows.
    private var keys: Int {
        var members: Set<NodeID> = []
        for (node, ids) in known { members.formUnion(ids.subtracting([nodes[node]?.id].compactMap { $0 })) }
        return nodes.values.filter { $0.isMaster && $0.id.map(members.contains) ?? known.isEmpty }
            .reduce(0) { $0.plus($1.keys) }
    }

    private var linked: Set<String> { Set(nodes.filter { !$1.isMaster && $1.linkIsUp }.keys) }

    private static func list(_ names: Set<String>) -> String? {
        names.isEmpty ? nil : names.sorted().joined(separator: ", ")
    }
}

extension RepairStep {
    /// Vital signs that the step necessarily worsens for a while.
    var expectedRegressions: Set<VitalSigns.Sign> {
        // The first takeover gives the survivors the majority that marks the other lost masters as failed.
        isRecovery || restoresNodes == true ? regressionsOfAction.union([.slots]) : regressionsOfAction
    }

    private var regressionsOfAction: Set<VitalSigns.Sign> {
        switch action {
        // Forgetting an ID that owns slots leaves them without an owner.
        case .forget: risk > .safe || successor != nil ? [.members, .slots] : [.members]
        // The master's dataset is replaced; the gate has already compared the two datasets.
        case .failover(.force), .failover(.takeover), .replicaOf, .promote, .sentinelFailover, .switchOver:
            [.keys, .links]
        case .erase: [.keys]
        case .reset: [.slots]
        default: []
        }
    }
}
