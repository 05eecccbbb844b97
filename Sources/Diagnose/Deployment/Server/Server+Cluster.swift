package import ClusterModel
import Facts
import Samples

/// A server's part in a cluster.
extension Server {
    var isClusterNode: Bool { listedSlots != nil }
    /// Unlike `isClusterNode`, also true if CLUSTER NODES is denied.
    package var isInClusterMode: Bool { hasCounted("cluster_enabled") }
    /// Nil unless the node has reported its view of a cluster.
    package var clusterID: NodeID? { view?.myself?.id }
    package var masterID: NodeID? { view?.myself?.masterID }
    /// Whether the node's own line in CLUSTER NODES has the master flag.
    package var isClusterMaster: Bool { view?.myself?.isMaster == true }
    package var clusterInfo: ClusterInfo? { replies.sample.clusterInfo }
    /// The slots of a cluster node, or all slots for a server outside a cluster.
    package var servedSlots: SlotSet { view == nil ? .all : slots }
    /// A server in cluster mode that knows no other node, and has no slots.
    var isUnjoined: Bool { isLoneNode && assignedSlotCount == 0 }

    /// Whether the node has been in a cluster with its current ID: it has an epoch and has received bus messages.
    ///
    /// A soft reset keeps the node ID and the epoch; a hard reset or the loss of nodes.conf discards both.
    package var hasBeenMember: Bool { clusterInfo?.currentEpoch ?? 0 > 0 && clusterInfo?.messagesReceived ?? 0 > 0 }

    /// Whether the node has a working cluster bus link to the given member.
    ///
    /// CLUSTER NODES reports a link as connected even during a connection attempt, which happens ten times a second for
    /// a dead node. Since 7.0, CLUSTER LINKS distinguishes the two.
    func hasBusLink(to id: NodeID) -> Bool {
        guard view?[id]?.isResponsive == true else { return false }
        guard let details, details.sentQueries.contains(.busLinks), details.refusals[.busLinks] == nil, id != self.id
        else {
            return true
        }
        return details.busLinks.contains { $0.peerID == id.text && $0.made != false }
    }

    /// The age of its unanswered ping to a member; nil if there is none.
    package func pendingPing(to id: NodeID) -> Duration? {
        guard let sent = view?[id]?.pingSent, sent > 0, let now = clockMilliseconds else { return nil }
        return .milliseconds(now.minus(sent))
    }

    /// The node's clock, Unix time in milliseconds.
    package var clockMilliseconds: Int64? { replies.sample.clockMilliseconds }

    /// Whether clients may have deleted keys on this node of which `holder` has copies in these slots.
    package func mayHaveDeletedKeys(in moved: SlotSet, heldBy holder: Server) -> Bool {
        // While a slot is migrating, clients are redirected to the keys that the node lacks.
        if moved.subtracting(migrating).isEmpty { return false }
        let startTolerance = 10
        let hasRestarted = (uptimeSeconds ?? 0).plus(startTolerance) < holder.uptimeSeconds ?? 0
        let removals = info.map { KeyRemovalCounters($0, commandStats: commandStats) } ?? KeyRemovalCounters()
        return removals.hasRemovals || removals.hasFlushes || removals.expired > 0 || hasRestarted
    }

    /// The slots that are not known to be empty.
    package func occupiedSlots(among candidates: SlotSet) -> SlotSet {
        hiddenKeys > 0 ? candidates : SlotSet(slots: candidates.filter { counts[$0] != 0 })
    }

    /// A cluster replica serves only the slots of its master; for all others it returns MOVED, even for DUMP.
    package var servesNoKeys: Bool {
        guard let masterID, let view else { return false }
        return !view.nodes.contains { $0.id == masterID && !$0.slots.isEmpty }
    }

    package func knows(_ other: NodeID) -> Bool { view?[other] != nil }

    package var knowsOthers: Bool {
        let nodeCount = view?.nodes.count ?? 0
        return nodeCount > 1
    }

    /// Whether hidden keys may be in one of these slots.
    package func mayHideKeys(in some: SlotSet) -> Bool {
        hiddenKeys > 0 && !some.subtracting(slots).subtracting(importing).isEmpty
    }

    /// Whether the node holds keys that would become visible if it were assigned these slots of another master.
    package func hasStrayKeys(in some: SlotSet) -> Bool {
        slots.isEmpty ? keys > 0 : mayHideKeys(in: some) || some.contains { counts[$0, default: 0] > 0 }
    }

    /// The number of keys in these slots; nil if some slots were not counted or may have hidden keys.
    package func keys(in some: SlotSet) -> Int? {
        if keys == 0 { return 0 }
        let known = some.compactMap { counts[$0] }
        return known.count < some.count || mayHideKeys(in: some) ? nil : known.reduce(0) { $0.plus($1) }
    }

    package func estimatedKeys(in some: SlotSet) -> Int {
        let share = keys.times(some.intersection(slots).count) / max(1, slots.count)
        return some.reduce(share) { slots.contains($1) ? $0 : $0.plus(counts[$1] ?? 0) }
            .plus(mayHideKeys(in: some) ? hiddenKeys : 0)
    }

    /// The average size of a key in these slots.
    package func bytesPerKey(in some: SlotSet, measured sizes: SlotSizes?) -> Int {
        guard let sizes, case let measuredKeys = sizes.keys(in: some), measuredKeys > 0 else {
            return datasetMemory / max(1, keys)
        }
        return sizes.bytes(in: some) / measuredKeys
    }

    /// Whether the node gets slots by an atomic migration, instead of by MIGRATE.
    ///
    /// With a maxmemory it gets them by MIGRATE, since only then can the keys be measured in advance.
    package func migratesAtomically(from source: Server) -> Bool {
        maxMemory == nil && [version, source.version].allSatisfy { $0?.hasSoundAtomicMigration == true }
    }
}
