import ClusterModel
import Keyspace
import RESP
import Samples
import ServerConnection
import Synchronization

/// Reads all databases of one shard, from a replica if one is in sync.
///
/// LFU counters and slot statistics always come from the master.
struct ShardReader: Sendable {
    private typealias ReadError = KeyReader.ReadError

    let index: Int
    private(set) var source: KeyReport.Source
    private(set) var notes: [KeyReport.Note] = []
    private(set) var slotLoad: SlotLoad?
    private let shard: KeyShard
    private let access: ClusterAccess
    private let options: KeyOptions
    private let shared: SharedTally
    private var refusedKeys: [String: Int] = [:]
    private var adding: Task<Void, Never>?
    /// The largest collections, counted at the end; without NO-TOUCH, counting all would reset their idle times.
    private var uncounted: TopKeys

    init(_ shard: KeyShard, index: Int, access: ClusterAccess, options: KeyOptions, shared: SharedTally) {
        self.shard = shard
        self.index = index
        self.access = access
        self.options = options
        self.shared = shared
        uncounted = TopKeys(count: options.top)
        source = KeyReport.Source(name: shard.node.name.text)
        source.server = shard.node.info.flatMap { ServerVersion(info: $0) }?.description
        source.expectedKeys = shard.keys
    }

    mutating func run() async {
        if !shard.isMaster { notes.append(.staleReplica) }
        guard shard.keys > 0, !Task.isCancelled else { return }
        var node = shard.node
        var reader: KeyReader?
        var reasonForMaster = shard.replicaNote
        if let replica = shard.replica {
            do throws(ReadError) {
                reader = try await open(replica)
                node = replica
                source.replica = replica.name.text
            } catch {
                reasonForMaster = .replicaNotRead(replica: replica.name.text, reason: error.reason)
            }
        }
        // A second connection to the master, used only while the keys are read from a replica.
        var master: KeyReader?
        do throws(ReadError) {
            if reader == nil {
                reader = try await open(node)
            } else if hasLFUCounters || hasSlotStatistics {
                master = try await open(shard.node)
            }
            if var reader {
                defer { noteRefusals(reader, master: master) }
                if hasSlotStatistics { try await readSlotStatistics(master ?? reader) }
                try await read(node, reader: &reader, master: &master)
            }
        } catch {
            if !Task.isCancelled { notes.append(.stopped(reason: error.reason)) }
        }
        await adding?.value
        // The report says where keys were read only if some were.
        if shared.tally.withLock({ [index] in $0.totals(ofSource: index).keys }) == 0 {
            source.replica = nil
        } else if let reasonForMaster {
            notes.append(reasonForMaster)
        }
        await reader?.connection.close()
        await master?.connection.close()
    }

    /// Whether the master keeps LFU counters; those of a replica do not reflect reads on the master.
    private var hasLFUCounters: Bool { shard.isMaster && shard.node.hasLFUCounters }

    private var hasSlotStatistics: Bool {
        shard.isMaster && shard.node.countsSlotTime
    }

    private func open(_ node: NodeSample) async throws(ReadError) -> KeyReader {
        try await KeyReader.open(node, access: access, maxLoad: options.maxLoad)
    }

    private mutating func read(
        _ node: NodeSample,
        reader: inout KeyReader,
        master: inout KeyReader?
    ) async throws(ReadError) {
        var usesNoTouch = false
        if node.versionNumber >= 70_200 {
            usesNoTouch = try await reader.send(RESPCommand("CLIENT", "NO-TOUCH", "ON")).isOK
        }
        // Pipeline pages when unthrottled. Throttling has to time each batch separately.
        let pagesInFlight = options.maxLoad == 100 ? 4 : 1
        let lengths = KeyType.collections.map(KeyPage.Question.elements)
        for (database, keys) in shard.databases.sorted(by: { $0.key < $1.key }) {
            try await reader.select(database)
            if hasLFUCounters { try await master?.select(database) }
            var questions: [KeyPage.Question] = [.type, .size]
            if InfoPairs(node.info?["db\(database)"] ?? "").integer("expires") != 0 { questions.append(.ttl) }
            if hasLFUCounters, master == nil { questions.append(.frequency) }
            var sampler = sampler(for: keys, on: node)
            var pending: [KeyReader.Pending] = []
            while true {
                while pending.count < pagesInFlight, sampler?.isDone != true, var page = try await reader.nextPage() {
                    page.sample(using: &sampler)
                    pending.append(reader.start([questions, usesNoTouch ? lengths : []], about: page))
                }
                guard !pending.isEmpty else { break }
                var page = try await reader.finish(pending.removeFirst())
                try noteRefusedKeys(page)
                if sampler != nil, let memory = node.info?.integer("used_memory") { page.limitWeights(to: memory) }
                if hasLFUCounters { try await master?.ask([.frequency], about: &page) }
                if !usesNoTouch { page.addCollections(to: &uncounted, source: index) }
                // Tally this page while the server works on the next.
                await adding?.value
                adding = Task { [shared, index, page] in shared.add(page, source: index) }
            }
        }
        await adding?.value
        try await countLargest(node, reader: &reader)
        guard source.replica != nil else { return }
        let now = InfoText(try await reader.send(RESPCommand("INFO", "replication")).string ?? "")
        if now["master_link_status"] == "down" { notes.append(.staleReplica) }
    }

    /// Nil if all keys are measured.
    private func sampler(for keys: Int, on node: NodeSample) -> KeySampler? {
        guard let sample = options.sample, sample < shared.expected else { return nil }
        let wanted = (Double(keys) / Double(shared.expected) * Double(sample)).rounded(.up)
        // These versions keep a hash table per slot, so SCAN returns the keys in slot order.
        let isBySlot = node.nodes != nil && node.versionNumber >= 70_400
        return KeySampler(wanted: Int(min(wanted, 1e15)), of: keys, isOrderRandom: !isBySlot)
    }

    /// Counts the elements of the largest collections, unless that would disturb LRU or LFU eviction.
    private mutating func countLargest(_ node: NodeSample, reader: inout KeyReader) async throws(ReadError) {
        let keys = uncounted.keys.filter { $0.name?.isTruncated == false }
        guard !keys.isEmpty else { return }
        guard !["lru", "lfu"].contains(where: node.evictionPolicy.hasSuffix) else {
            return notes.append(.elementsNotCounted)
        }
        for (database, keys) in Dictionary(grouping: keys, by: \.record.database) {
            try await reader.select(database)
            var page = KeyPage(names: keys.map { $0.name?.bytes ?? [] }, records: keys.map(\.record))
            try await reader.ask(KeyType.collections.map(KeyPage.Question.elements), about: &page)
            let counts = page.records.map(\.elements)
            shared.tally.withLock { $0.setElements(counts, of: keys) }
        }
        if uncounted.hasOmittedKeys { notes.append(.elementsOfLargestOnly) }
    }

    private mutating func readSlotStatistics(_ master: KeyReader) async throws(ReadError) {
        var master = master
        let replies = try await master.send(SlotLoad.commands)
        guard let slots = replies.last, let info = replies.first else { return }
        if slots.error != nil { return notes.append(.slotStatisticsRefused(error: KeyPage.code(of: slots))) }
        slotLoad = SlotLoad(node: NodeName(source.name), statistics: slots, info: InfoText(info.string ?? ""))
    }

    /// Single keys are refused while their slot migrates, or by an ACL pattern; other errors concern all keys.
    private mutating func noteRefusedKeys(_ page: KeyPage) throws(ReadError) {
        for (code, count) in page.refusedKeys {
            guard code == "MOVED" || code == "NOPERM" && count < page.names.count else {
                throw ReadError(reason: "TYPE: \(code)")
            }
            refusedKeys[code, default: 0] += count
        }
    }

    private mutating func noteRefusals(_ reader: KeyReader, master: KeyReader?) {
        notes += refusedKeys.sorted { $0.key < $1.key }.map { .keysRefused(count: $0.value, error: $0.key) }
        let refused = reader.refused.merging(master?.refused ?? [:]) { $1 }
        notes += refused.sorted { $0.key.title < $1.key.title }.map {
            .commandRefused($0.key, error: $0.value)
        }
    }
}

extension NodeSample {
    fileprivate var evictionPolicy: String { info?["maxmemory_policy"] ?? "" }

    var hasLFUCounters: Bool { evictionPolicy.hasSuffix("lfu") }
}
