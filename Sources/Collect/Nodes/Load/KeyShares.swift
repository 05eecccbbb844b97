import ClusterModel
import Keyspace
import Samples
import ServerConnection

/// The patterns of key names that take the most memory, in a sample of a node's keys.
struct KeyShares: Sendable {
    private(set) var all = KeyTotals()
    private(set) var groups: [(pattern: String, totals: KeyTotals)] = []
    /// The commands that the node refused, in capitals.
    private(set) var refused: Set<String> = []

    private static let maxKeys = 4000

    /// The sample ends when the node refuses a command, or does not respond in time.
    init(of node: NodeSample, over connection: ServerConnection, until deadline: ContinuousClock.Instant) async {
        var reader = KeyReader(connection, maxLoad: 20, deadline: deadline)
        var patterns = KeyPatterns()
        let databases = node.info?.databases ?? [:]
        let total = databases.values.reduce(0) { $0.plus($1) }
        do throws(KeyReader.ReadError) {
            for (database, keys) in databases.sorted(by: { $0.key < $1.key }) {
                try await reader.select(database)
                let wanted = all.keys + Int(Double(Self.maxKeys) * Double(keys) / Double(max(1, total)))
                while all.keys <= wanted, reader.refused.isEmpty, var page = try await reader.nextPage() {
                    try await reader.ask([.size, .ttl], about: &page)
                    for (name, record) in zip(page.names, page.records) where record.bytes > 0 {
                        all += KeyTotals(record)
                        name.withUnsafeBytes { patterns.add($0, totals: KeyTotals(record)) }
                    }
                }
            }
        } catch {
            if let command = error.refused { refused.insert(command) }
        }
        refused.formUnion(reader.refused.keys.map(\.title))
        groups = patterns.top(3).map { ($0.label.description, $0.totals) }
    }
}
