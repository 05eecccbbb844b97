import ClusterModel
import Facts
import Keyspace
import Platform
import Samples

/// The first keys of a master that is nearly full, or has a lot of data in few keys.
struct MasterSample: Sendable {
    /// Smaller keys can't fill a server.
    private static let minBytes = 8 << 20
    private static let minBytesIfFull = 2 << 20
    private static let groupedKeys = 2_000
    private static let maxKeys = 20_000
    /// The mean key size, in bytes, from which it is worth looking for one very large key.
    private static let largeMean = 1_024

    let node: NodeName
    private(set) var key: LargestKeyFact?
    private(set) var group: KeyGroupFact?

    static func all(of nodes: [NodeSample], pool: ConnectionPool, deadline: ContinuousClock.Instant) async -> [Self] {
        let samples = await nodes.filter(isWorthSampling).concurrentMap { node in
            await pool.withConnection(to: node.endpoint, until: deadline) { connection in
                var sample = MasterSample(node: node.name)
                var reader = KeyReader(connection, deadline: deadline)
                try? await sample.read(node, reader: &reader)
                // Later queries on this connection expect the first database.
                try? await reader.select(0)
                return sample
            }
        }
        return samples.compactMap(\.self).sorted { $0.node < $1.node }
    }

    private mutating func read(_ master: NodeSample, reader: inout KeyReader) async throws(KeyReader.ReadError) {
        let isFull = Self.isFull(master)
        let isGrouping = isFull && master.details?.mayRead(with: ["pttl"]) == true
        var groups = KeyGroups()
        var best: LargestKeyFact?
        var searched = 0
        for database in master.info?.databases.keys.sorted() ?? [] {
            try await reader.select(database)
            while var page = try await reader.nextPage() {
                let isGrouped = isGrouping && searched < Self.groupedKeys
                try await reader.ask(isGrouped ? [.size, .ttl] : [.size], about: &page)
                for (name, record) in zip(page.names, page.records) where isGrouped && record.bytes > 0 {
                    groups.add(name, record: record)
                }
                searched += page.names.count
                if var largest = page.largest(above: best?.bytes ?? (isFull ? Self.minBytesIfFull : Self.minBytes)) {
                    try await reader.ask([.type], about: &largest)
                    let record = largest.records[0]
                    let kind = largest.refusedKeys.isEmpty ? "\(record.type)" : "key"
                    best = LargestKeyFact(node: node, database: database, kind: kind, bytes: record.bytes, searched: 0)
                }
                if searched >= Self.maxKeys || !reader.refused.isEmpty { break }
            }
        }
        best?.searched = searched
        key = best
        group = groups.largest(on: node)
    }

    private static func isFull(_ node: NodeSample) -> Bool {
        let limit = node.info?.integer("maxmemory") ?? 0
        return limit > 0 && (node.info?.integer("used_memory") ?? 0) > limit / 10 * 9
    }

    private static func isWorthSampling(_ node: NodeSample) -> Bool {
        guard node.state == .answered, !node.isSentinel, let info = node.info, info.role == .master,
            info.integer("loading") != 1,
            !node.refusals.values.contains(where: { $0.hasPrefix("NOPERM") }),
            let data = info.integer("used_memory_dataset"), data >= (isFull(node) ? minBytesIfFull : minBytes)
        else { return false }
        let keys = info.databases.values.reduce(0) { $0.plus($1) }
        return isFull(node) || keys <= maxKeys && data / max(1, keys) >= largeMean
    }
}
