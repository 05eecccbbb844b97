import Testing

/// A common way to configure a cluster: one value of each dimension.
package struct ClusterConfiguration: Sendable, CustomTestStringConvertible {
    package enum Value: Sendable {
        case redis62, redis72, redis88, valkey91
        case plainOnly, tlsOnly, bothPortsPlainBus, bothPortsTLSBus
        /// Whether tls-replication has the same value as tls-cluster.
        case replicationLikeBus, replicationUnlikeBus
        case noPassword, password, aclUsers
        case ipv4, ipv6, hostNames
        case defaultBusPort, explicitBusPort
        case oneDatabase, severalDatabases
        /// Dual-channel replication in Valkey, and the RDB channel in Redis 8.
        case singleChannel, dualChannel
        case noPersistence, rdb, aof
    }

    private static let dimensions: [[Value]] = [
        [.redis88, .redis62, .redis72, .valkey91], [.plainOnly, .tlsOnly, .bothPortsPlainBus, .bothPortsTLSBus],
        [.replicationLikeBus, .replicationUnlikeBus], [.noPassword, .password, .aclUsers], [.ipv4, .ipv6, .hostNames],
        [.defaultBusPort, .explicitBusPort], [.oneDatabase, .severalDatabases], [.singleChannel, .dualChannel],
        [.noPersistence, .rdb, .aof],
    ]

    private let values: [Value]

    /// A dimension without a value gets its first one.
    package init(_ values: [Value]) {
        self.values = Self.dimensions.map { $0.first(where: values.contains) ?? $0[0] }
    }

    package var testDescription: String { values.map { "\($0)" }.joined(separator: " ") }

    /// Whether it has any of these values.
    package func has(_ some: Value...) -> Bool { some.contains(where: values.contains) }

    package var executable: ServerExecutable {
        has(.redis62) ? .redis62 : has(.redis72) ? .redis72 : has(.redis88) ? .redis88 : .valkey91
    }

    /// Returns further configurations, so that together with the given ones every valid pair of values occurs.
    package static func coveringAllPairs(besides given: [Self]) -> [Self] {
        let combinations = dimensions.reduce([[Value]()]) { partial, values in
            partial.flatMap { start in values.map { start + [$0] } }
        }
        var candidates = combinations.map(Self.init).filter(\.isValid).map { (configuration: $0, newPairs: $0.pairs) }
        var (chosen, covered) = ([Self](), Set(given.flatMap(\.pairs)))
        while true {
            for index in candidates.indices { candidates[index].newPairs.subtract(covered) }
            guard let best = candidates.max(by: { $0.newPairs.count < $1.newPairs.count }), !best.newPairs.isEmpty
            else { return chosen }
            chosen.append(best.configuration)
            covered = best.newPairs
        }
    }

    private var pairs: Set<[Value]> {
        Set(values.indices.flatMap { index in values[..<index].map { [$0, values[index]] } })
    }

    private var isValid: Bool {
        if has(.redis62), has(.hostNames, .explicitBusPort, .replicationUnlikeBus) { return false }
        if has(.replicationUnlikeBus), has(.plainOnly, .tlsOnly) { return false }
        return (has(.oneDatabase) || has(.valkey91)) && (has(.singleChannel) || has(.redis88, .valkey91))
    }
}
