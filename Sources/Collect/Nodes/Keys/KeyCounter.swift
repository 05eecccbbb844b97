import ClusterModel
import Facts
import Platform
import Samples

/// Counts keys on a cluster's masters, and records where that failed.
struct KeyCounter {
    /// The most suspect slots to count; with more, the fault is evident without key counts.
    static let slotLimit = 4096

    let pool: ConnectionPool
    let deadline: ContinuousClock.Instant

    /// Counts keys in suspect slots, and compares each master's total with the keys in its own slots.
    func count(_ sample: LiveSample) async -> KeyCounts {
        let masters = sample.nodes.filter { $0.state == .answered && $0.nodes?.myself?.isMaster == true }
        let slots = sample.suspectSlots
        let suspects = await keys(in: slots, at: masters)
        return suspects.merging(recount: await census(of: masters, maySample: slots.isEmpty))
    }

    private func keys(in slots: SlotSet, at masters: [NodeSample]) async -> KeyCounts {
        guard !slots.isEmpty, slots.count <= Self.slotLimit else { return KeyCounts() }
        let numbers = Array(slots)
        return await ask(masters) { query, _ throws(KeyCountError) in
            var counts = KeyCounts()
            for (slot, keys) in zip(numbers, try await query.keys(in: numbers)) {
                counts.slotKeys.append(SlotKeysFact(node: query.node, slot: slot, keys: keys))
            }
            return counts
        }
    }

    private func census(of masters: [NodeSample], maySample: Bool) async -> KeyCounts {
        // An empty database has no key anywhere.
        let holders = masters.filter { $0.info?.entries(in: "keyspace").isEmpty == false }
        return await ask(holders) { query, node throws(KeyCountError) in
            if maySample, let counts = try await SampledCensus(of: node, query: query)?.count() { return counts }
            return try await KeyCensus(query: query, owned: node.nodes?.myself?.slots ?? SlotSet()).count()
        }
    }

    private func ask(
        _ masters: [NodeSample],
        body: @escaping @Sendable (KeyQuery, NodeSample) async throws(KeyCountError) -> KeyCounts
    ) async -> KeyCounts {
        let byNode = await masters.concurrentMap { node -> KeyCounts in
            let start = max(deadline, pool.clock.now + KeyQuery.timeout)
            let counts = await pool.withConnection(to: node.endpoint, until: start) { connection in
                let query = KeyQuery(connection: connection, node: node, deadline: deadline)
                do throws(KeyCountError) {
                    return try await body(query, node)
                } catch {
                    return KeyCounts(error)
                }
            }
            return counts ?? KeyCounts(.noConnection(node.name))
        }
        return byNode.reduce(into: KeyCounts(), +=).sorted
    }
}
