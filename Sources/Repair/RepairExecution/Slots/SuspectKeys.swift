import ClusterModel
import Deployment
import Gate
import Synchronization

/// Collects the keys that a migration may have brought back after clients had deleted them.
final class SuspectKeys: Sendable {
    private let move: SlotMove
    private let connections: RepairConnections
    private let keysByDatabase = Mutex<[Int: [[UInt8]]]>([:])
    private let removalsBefore = Mutex<KeyRemovalCounters?>(nil)

    init(of move: SlotMove, connections: RepairConnections) {
        self.move = move
        self.connections = connections
    }

    /// Call it before the first key moves.
    func begin() async {
        let counters = await removals()
        removalsBefore.withLock { $0 = counters }
    }

    @Sendable func add(_ keys: [[UInt8]], in database: Int) {
        keysByDatabase.withLock { $0[database, default: []] += keys }
    }

    /// Empty if no key is suspect, or if no client has removed any key on either server since `begin()`.
    func shortfalls() async -> [Shortfall] {
        let suspects = keysByDatabase.withLock { $0 }
        guard !suspects.isEmpty else { return [] }
        if let before = removalsBefore.withLock({ $0 }), let now = await removals(),
            !now.since(before).hasClientRemovals
        {
            return []
        }
        return suspects.sorted { $0.key < $1.key }.map {
            .revivedKeys($1.withoutDuplicates, target: move.target.node, database: $0)
        }
    }

    /// Nil if either server's counters can't be read.
    private func removals() async -> KeyRemovalCounters? {
        var sum = KeyRemovalCounters()
        for node in [move.source.node, move.target.node] {
            guard let info = try? await connections.info("commandstats", of: node, lane: .gate) else { return nil }
            sum = sum + KeyRemovalCounters(info)
        }
        return sum
    }
}
