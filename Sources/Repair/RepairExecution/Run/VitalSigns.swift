import ClusterModel
import Deployment
import Gate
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
        /// The database with the most keys; nil if there are no keys.
        var largestDatabase: Int?
        /// The slots that the cluster assigns to the node.
        var slots = SlotSet()
        var losses = KeyRemovalCounters()
    }

    /// What has become of the `KnownKeys` of one master.
    struct KeyLookup: Sendable {
        var sampled: Int
        /// One element for each key.
        var slotsOfMissingKeys: [Int]
    }

    /// Fewer missing keys of a sample prove nothing, because some rare commands delete keys without being counted.
    private static let significantKeyCount = 8

    /// Nodes that responded, by name.
    var nodes: [NodeName: Node] = [:]
    /// Slots that are served to a client using this node's slot map.
    var served: [NodeName: SlotSet] = [:]
    /// Members that this node knows.
    var known: [NodeName: Set<NodeID>] = [:]

    /// The number of keys in each migrating slot, on the source and the target combined.
    var slotKeys: [Int: Int] = [:]
    /// By the master that had the keys before the step.
    var lookups: [NodeName: KeyLookup] = [:]

    /// The master that serves a key now, given the master that served the key before.
    func master(of key: [UInt8], formerly node: NodeName) -> NodeName? {
        guard nodes[node]?.id != nil else { return nodes[node]?.isMaster == true ? node : nil }
        let slot = HashSlot.of(key: key)
        let owners = nodes.filter { $1.isMaster && $1.isServing && $1.slots.contains(slot) }
        return owners.count == 1 ? owners.first?.key : nil
    }

    /// Finds what got worse; empty if nothing did.
    ///
    /// - Parameters:
    ///   - expected: signs that the step is expected to worsen.
    ///   - merged: duplicate keys that the step merged.
    func regressions(since before: VitalSigns, except expected: Set<Sign>, merged: Int = 0) -> [Regression] {
        let bySign: [(sign: Sign, regression: Regression?)] = [
            (.nodes, lostNodes(since: before)),
            (.slots, lostSlots(since: before)),
            (.keys, lostKeys(since: before, merged: merged) ?? lostKnownKeys(since: before)),
            (.links, lostLinks(since: before)),
            (.members, lostMembers(since: before)),
        ]
        return bySign.filter { !expected.contains($0.sign) }.compactMap(\.regression)
    }

    private func lostNodes(since before: VitalSigns) -> Regression? {
        let silent = Set(before.nodes.keys).subtracting(nodes.keys)
        return silent.isEmpty ? nil : .unresponsiveNodes(silent.sorted())
    }

    private func lostSlots(since before: VitalSigns) -> Regression? {
        let lost = before.served.compactMap { node, slots in
            served[node].map { (node: node, slots: slots.subtracting($0)) }
        }
        guard let worst = lost.max(by: { ($0.slots.count, $1.node) < ($1.slots.count, $0.node) }), !worst.slots.isEmpty
        else { return nil }
        return .unservedSlots(worst.slots, observer: worst.node)
    }

    /// Finds missing keys that neither expiry nor deletions by clients can account for.
    private func lostKeys(since before: VitalSigns, merged: Int) -> Regression? {
        let missing = before.keys - keys - merged
        // Replicas repeat the deletions of their masters, and get MIGRATE as DEL.
        let masters = before.nodes.filter { $1.isMaster }.keys
        let evicted = masters.reduce(0) {
            $0.plus(before.nodes[$1]?.losses.evicted == 0 ? nodes[$1]?.losses.evicted ?? 0 : 0)
        }
        if missing > 0, !losses(at: masters.filter { nodes[$0]?.isMaster == true }, since: before).explains(missing) {
            return .missingKeys(count: missing, total: before.keys, evicted: evicted)
        }
        // Writes to other slots hide a loss from the totals.
        let bySlot = missingKeysBySlot(since: before)
        guard merged == 0, !losses(at: masters, since: before).explains(bySlot: bySlot) else { return nil }
        return .missingMigratedKeys(count: bySlot.reduce(0, +), evicted: evicted)
    }

    /// Finds sampled keys whose absence the deletions by clients can't plausibly account for.
    private func lostKnownKeys(since before: VitalSigns) -> Regression? {
        let removed = lossesOfMasters(since: before)
        guard !removed.hasFlushes else { return nil }
        let unexplained = missingKeyCount(since: before).minus(removed.singleKeyTotal)
        for (name, lookup) in lookups.sorted(by: { $0.key < $1.key }) {
            let missing = lookup.slotsOfMissingKeys
            guard let master = before.nodes[name], missing.count >= Self.significantKeyCount else { continue }
            // In a cluster, the keys of one call are in one slot.
            let neededCalls = master.id == nil ? 1 : Set(missing).count
            let hasTooFewCalls =
                removed.singleKeyTotal == 0 || neededCalls.minus(removed.singleKeyTotal) >= Self.significantKeyCount
            let lacksMostKeys = missing.count > lookup.sampled / 2 && unexplained > master.keys / 2
            if hasTooFewCalls || lacksMostKeys {
                return .missingSampledKeys(count: missing.count, sampled: lookup.sampled, master: name)
            }
        }
        return nil
    }

    /// Whether keys are missing that only a flush, or calls that deleted several keys each, can account for.
    func hasUnverifiedKeys(since before: VitalSigns, merged: Int) -> Bool {
        missingKeyCount(since: before).minus(merged) > lossesOfMasters(since: before).singleKeyTotal
    }

    /// A lower bound, because new keys hide missing ones.
    private func missingKeyCount(since before: VitalSigns) -> Int {
        let migrated = missingKeysBySlot(since: before).reduce(0) { $0.plus($1) }
        let sampled = lookups.values.reduce(0) { $0 + $1.slotsOfMissingKeys.count }
        return max(before.keys.minus(keys), migrated, sampled)
    }

    private func missingKeysBySlot(since before: VitalSigns) -> [Int] {
        slotKeys.map { (before.slotKeys[$0] ?? 0) - $1 }.filter { $0 > 0 }
    }

    private func lossesOfMasters(since before: VitalSigns) -> KeyRemovalCounters {
        losses(at: nodes.filter { $1.isMaster || before.nodes[$0]?.isMaster == true }.keys, since: before)
    }

    private func losses(at names: some Sequence<NodeName>, since before: VitalSigns) -> KeyRemovalCounters {
        names.compactMap { nodes[$0]?.losses.since(before.nodes[$0]?.losses ?? KeyRemovalCounters()) }
            .reduce(KeyRemovalCounters(), +)
    }

    private func lostLinks(since before: VitalSigns) -> Regression? {
        // A promoted replica loses its link, and its former master gains a link if it is running.
        let old = before.linked.subtracting(nodes.filter { $1.isMaster }.keys)
        let new = linked
        guard new.count < old.count else { return nil }
        return .disconnectedReplicas(old.subtracting(new).sorted())
    }

    private func lostMembers(since before: VitalSigns) -> Regression? {
        let living = Set(nodes.values.compactMap(\.id))
        let missingPeers = before.known.filter { node, ids in
            known[node].map { !ids.intersection(living).subtracting($0).isEmpty } ?? false
        }
        return missingPeers.isEmpty ? nil : .missingMembers(observers: missingPeers.keys.sorted())
    }

    /// Keys of the masters; in a cluster, clients can't reach keys on a node that no other node knows.
    private var keys: Int {
        var members: Set<NodeID> = []
        for (node, ids) in known { members.formUnion(ids.subtracting([nodes[node]?.id].compactMap { $0 })) }
        // A cluster of one master may have no other node.
        let owners = nodes.values.filter { $0.isMaster && !$0.slots.isEmpty }
        if owners.count == 1, owners[0].slots == .all, let id = owners[0].id { members.insert(id) }
        return nodes.values.filter { $0.isMaster && $0.id.map(members.contains) ?? known.isEmpty }
            .reduce(0) { $0.plus($1.keys) }
    }

    private var linked: Set<NodeName> { Set(nodes.filter { !$1.isMaster && $1.linkIsUp }.keys) }
}

extension RepairStep {
    /// Vital signs that the step necessarily worsens for a while.
    var expectedRegressions: Set<VitalSigns.Sign> {
        // An undo brings the fault back, possibly several steps after its cause.
        if origin == .request(.undo) { return [.links, .slots, .members] }
        if origin == .request(.rebalance) {
            switch action {
            case .reset: return [.links, .slots, .members]
            // The replicas of a shard that loses its last slot sync from another master.
            case .move where undo == nil, .replicate: return [.links]
            default: break
            }
        }
        // The first takeover gives the survivors the majority that marks the other lost masters as failed.
        return origin == .request(.replaceLostNodes) || ordering.isPartOfRecovery
            ? regressionsOfAction.union([.slots]) : regressionsOfAction
    }

    private var regressionsOfAction: Set<VitalSigns.Sign> {
        switch action {
        // Forgetting an ID that owns slots leaves them without an owner.
        case .forget: risk > .safe || parameters.newSlotOwner != nil ? [.members, .slots] : [.members]
        // The master's dataset is replaced; the gate has already compared the two datasets.
        case .failover(.force), .failover(.takeover), .replicaOf, .promote, .sentinelFailover, .switchOver:
            [.keys, .links]
        case .erase: [.keys]
        // The Sentinels' demotion of a replaced master waits for the end of its pause.
        case .unpause: [.keys, .links]
        case .reset: [.slots]
        default: []
        }
    }
}
