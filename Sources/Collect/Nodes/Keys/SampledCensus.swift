import ClusterModel
import Facts
import Samples

/// Replaces the command for each slot in a ``KeyCensus`` by one SCAN, on masters without CLUSTER SLOT-STATS.
///
/// A census answers two questions. Keys outside the master's slots are ruled out by the master's history, or by a list
/// of all keys. A slot with most of the keys also has most of the keys in a random sample.
struct SampledCensus {
    /// With fewer slots, counting all of them costs no more than the sample.
    private static let minSlots = 50
    /// A database up to this size is listed completely.
    private static let maxListedKeys = 1_000
    private static let sampleSize = 200
    /// The number of slots, the most frequent ones in the sample, that are counted exactly.
    private static let candidateCount = 3

    private let query: KeyQuery
    private let owned: SlotSet
    private let isSampleEnough: Bool
    private let pageSize: Int

    /// Nil if the slots of this master have to be counted.
    init?(of master: NodeSample, query: KeyQuery) {
        guard let owned = master.nodes?.myself?.slots, owned.count >= Self.minSlots,
            !query.hasSlotStats, !master.hidesForeignKeys, query.databases == [0],
            master.details?.mayRead(with: ["scan"]) == true, let keys = master.info?.databases[0]
        else { return nil }
        isSampleEnough = master.scansInRandomOrder && !master.mayHaveReceivedForeignKeys
        guard isSampleEnough || keys <= Self.maxListedKeys else { return nil }
        self.query = query
        self.owned = owned
        // SCAN stops at its count, so the count must exceed the number of keys to reach the end.
        pageSize = keys <= Self.maxListedKeys ? 2 * Self.maxListedKeys : Self.sampleSize
    }

    /// Returns nil if the sample is too small, or contains a key in another master's slot.
    func count() async throws(KeyCountError) -> KeyCounts? {
        guard let sample = await query.slotsOfFirstKeys(count: pageSize),
            sample.isComplete || isSampleEnough && sample.slots.count >= Self.sampleSize,
            sample.slots.allSatisfy({ owned.contains($0) })
        else { return nil }
        let frequencies = Dictionary(sample.slots.map { ($0, 1) }, uniquingKeysWith: +)
        let ranking = frequencies.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
        let candidates = ranking.prefix(Self.candidateCount).map(\.key)
        let (keys, total) = try await query.keysAndTotal(in: candidates)
        var census = KeyCensusFact(
            node: query.node,
            keys: total,
            ownedKeys: total,
            ownedSlots: owned.count,
            searched: false
        )
        census.setFullestSlot(among: candidates, keys: keys)
        return KeyCounts(census, strays: [])
    }
}

extension NodeSample {
    /// Commands that take a slot away and leave its keys, that write to another master's slot, or that erase the
    /// record of such commands.
    private static let commandsThatStrandKeys: Set = [
        "cluster|setslot", "cluster|delslots", "cluster|delslotsrange", "cluster|flushslots", "cluster|reset",
        "cluster|forget", "debug", "module|load", "module|loadex", "module|unload", "config|resetstat",
    ]

    /// Whether all keys are in one hash table; Redis 7.4 and Valkey 8.0 have one for each slot, and scan slot by slot.
    fileprivate var scansInRandomOrder: Bool {
        info.flatMap { ServerVersion(info: $0) }.map { $0.number < 70_400 } ?? false
    }

    /// Whether anything since the server's start could have left keys outside its slots.
    ///
    /// A master that loads such keys from a file marks their slots as importing, until CLUSTER SETSLOT ends that state,
    /// or until their owner is forgotten. Since 7.2, CLUSTER FORGET spreads through the bus, which leaves no count.
    /// A replica accepts any key, and so does a module. Before 7.0, INFO shows neither subcommands nor received bytes.
    fileprivate var mayHaveReceivedForeignKeys: Bool {
        guard let info, let details, !details.commandStats.isEmpty else { return true }
        let wasReplica =
            info.integer("total_net_repl_input_bytes") != 0 || details.calls(of: ["cluster|failover"]) > 0
            || hasFormerReplicationID
        let mayHaveLoadedKeys = info.integer("rdb_last_load_keys_loaded") != 0 || info.isPositive("aof_enabled")
        let forgetsThroughBus = ServerVersion(info: info).map { $0.number >= 70_200 } ?? true
        if mayHaveLoadedKeys, forgetsThroughBus { return true }
        return wasReplica || !details.modules.isEmpty || details.refusals[.moduleList] != nil
            || details.calls(of: Self.commandsThatStrandKeys) > 0
    }
}
