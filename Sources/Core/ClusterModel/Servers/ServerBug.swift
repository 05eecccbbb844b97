/// A bug of some server releases that a plan has to avoid or to work around.
///
/// The numbers are those of issues and pull requests in redis/redis and valkey-io/valkey.
package enum ServerBug: Sendable, CaseIterable {
    /// A late bus packet can make the server delete the keys of a newly assigned slot (Redis #12564).
    ///
    /// Measured with `redis-cli --cluster reshard`: 7.0.15, 7.2.0, 7.2.2 and 7.2.3 lose keys, 7.0.10 and 7.2.4 do not.
    case dropsImportedSlot
    /// The writers of the old master keep waiting for ten seconds after a cluster failover. Measured on 6.2.6.
    case staysPausedAfterFailover
    /// An atomic slot migration applies the writes that arrive meanwhile to another database (Valkey #4952).
    case atomicMigrationMixesDatabases
    /// An atomic slot migration drops the pending entries of a stream whose messages were trimmed (Valkey #4973).
    case atomicMigrationDropsPendingEntries
    /// An atomic slot migration does not forward MSETEX (Valkey #4951).
    case atomicMigrationSkipsMSETEX
    /// The source of an atomic slot migration may accept an outdated claim, and delete the slot's keys (Valkey #5534).
    case atomicMigrationAcceptsStaleClaim
    /// A few listpack entries are written and read one byte shorter than by other releases (Redis #16099, Valkey #4819).
    ///
    /// Later releases of Redis convert such a listpack if it has the RDB version 14 or 15. Valkey 9.1.3 reads both forms.
    case shortensListpackEntries
    /// A start skips the commands in an AOF's transactions that the default user may not run (Redis #14545).
    ///
    /// Measured on Redis 7.2.11 and Valkey 9.1.0; the ranges are from `createAOFClient` and `execCommand` of each tag.
    case dropsTransactionsOfAOF
    /// CONFIG GET and CONFIG REWRITE omit the event class `n` of notify-keyspace-events if `A` is set, too.
    case omitsNewKeyEvents

    /// The affected releases, as ranges of `ServerVersion.number`.
    private var releases: [Flavour: [Range<Int>]] {
        switch self {
        case .dropsImportedSlot: [.redis: [70_013..<70_204]]
        case .staysPausedAfterFailover: [.redis: [60_200..<70_000]]
        case .dropsTransactionsOfAOF:
            [
                .redis: [70_000..<80_100, 80_200..<80_404],
                .valkey: [70_200..<70_215, 80_000..<80_011, 80_100..<80_110, 90_000..<90_006, 90_100..<90_102],
            ]
        case .omitsNewKeyEvents:
            [
                .redis: [70_000..<81_200],
                .valkey: [70_200..<70_216, 80_000..<80_013, 80_100..<80_112, 90_000..<90_008, 90_100..<90_104],
            ]
        case .shortensListpackEntries:
            [.redis: [80_800..<80_805, 81_000..<81_004], .valkey: [80_008..<80_009, 90_100..<90_103]]
        case .atomicMigrationMixesDatabases: [.valkey: [90_000..<90_007, 90_100..<90_103]]
        case .atomicMigrationSkipsMSETEX: [.valkey: [90_100..<90_105]]
        case .atomicMigrationDropsPendingEntries, .atomicMigrationAcceptsStaleClaim:
            [.valkey: [90_000..<90_009, 90_100..<90_105, 90_200..<90_202]]
        }
    }

    fileprivate var corruptsAtomicMigration: Bool {
        switch self {
        case .dropsImportedSlot, .staysPausedAfterFailover, .shortensListpackEntries, .dropsTransactionsOfAOF,
            .omitsNewKeyEvents:
            false
        case .atomicMigrationMixesDatabases, .atomicMigrationDropsPendingEntries, .atomicMigrationSkipsMSETEX,
            .atomicMigrationAcceptsStaleClaim:
            true
        }
    }

    package func affects(_ version: ServerVersion) -> Bool {
        releases[version.flavour]?.contains { $0.contains(version.number) } == true
    }
}

extension ServerVersion {
    /// Whether the server has CLUSTER MIGRATESLOTS, and none of the bugs by which that command loses data.
    package var hasSoundAtomicMigration: Bool {
        guard isValkey(atLeast: 90_000), !isDevelopment else { return false }
        return !ServerBug.allCases.contains { $0.corruptsAtomicMigration && $0.affects(self) }
    }
}
