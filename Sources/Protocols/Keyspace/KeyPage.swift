package import RESP

/// The keys of one SCAN reply, with the commands that measure them and their results.
package struct KeyPage: Sendable {
    /// What can be asked about each key; all take constant time.
    package enum Question: Hashable, Sendable {
        case type, size, ttl, frequency
        /// The only one that counts as an access for LRU and LFU, unless the connection has CLIENT NO-TOUCH.
        case elements(KeyType)

        /// The command without the key: `MEMORY USAGE`.
        package var title: String { "\(command)" }

        var command: RESPCommand {
            switch self {
            case .type: RESPCommand("TYPE")
            // By default it samples five elements; SAMPLES 0 would block the server on a large key.
            case .size: RESPCommand("MEMORY", "USAGE")
            case .ttl: RESPCommand("PTTL")
            case .frequency: RESPCommand("OBJECT", "FREQ")
            case .elements(.list): RESPCommand("LLEN")
            case .elements(.set): RESPCommand("SCARD")
            case .elements(.zset): RESPCommand("ZCARD")
            case .elements(.hash): RESPCommand("HLEN")
            case .elements(.stream): RESPCommand("XLEN")
            case .elements: RESPCommand("ARCOUNT")
            }
        }
    }

    package private(set) var names: [[UInt8]]
    /// One for each name.
    package private(set) var records: [KeyRecord]
    /// The number of keys that each key represents; 0 if the key no longer exists or access was denied.
    private var weights: [Int]
    /// When the replies came, Unix time in milliseconds.
    private var time: Int?
    /// The number of keys for which TYPE failed, by error code.
    package private(set) var refusedKeys: [String: Int] = [:]
    /// The error codes of questions that failed although TYPE succeeded.
    package private(set) var refusedQuestions: [Question: String] = [:]

    package init(names: [[UInt8]], records: [KeyRecord]) {
        self.names = names
        self.records = records
        weights = Array(repeating: 1, count: names.count)
    }

    /// Reads a reply of SCAN and advances the cursor; nil if it is something else.
    package init?(_ reply: RESPValue, database: Int, cursor: inout String) {
        guard let parts = reply.array, parts.count == 2, let next = parts[0].string, let keys = parts[1].array else {
            return nil
        }
        cursor = next
        let names = keys.compactMap(\.bytes)
        self.init(names: names, records: Array(repeating: KeyRecord(database: database), count: names.count))
    }

    /// Keeps the keys that belong to a sample; all if there is no sampler.
    package mutating func sample(using sampler: inout KeySampler?) {
        guard sampler != nil else { return }
        let kept = names.compactMap { name in sampler?.nextWeight().map { (name, $0) } }
        names = kept.map(\.0)
        weights = kept.map(\.1)
        records.removeLast(records.count - names.count)
    }

    /// Resets a sampled key's weight to 1 if its extrapolated size would exceed `memory`, the server's used bytes.
    package mutating func limitWeights(to memory: Int) {
        for index in weights.indices where weights[index] > 1 && records[index].bytes > memory / weights[index] {
            weights[index] = 1
        }
    }

    /// The commands that ask each question about every key that it applies to.
    package func batch(_ questions: [Question]) -> RESPKeyBatch {
        var batch = RESPKeyBatch()
        for question in questions { batch.append(question.command, forEach: positions(question).map { names[$0] }) }
        return batch
    }

    /// Applies the replies to `batch(questions)`, received at `time` (Unix time in milliseconds).
    ///
    /// `type` must be the first question, and must not be in the same batch as `elements`.
    package mutating func consume(_ replies: [RESPValue], to questions: [Question], at time: Int) {
        self.time = self.time ?? time
        var rest = replies[...]
        for (question, positions) in questions.map({ ($0, positions($0)) }) {
            for index in positions {
                guard let reply = rest.popFirst() else { return }
                if weights[index] > 0 { consume(reply, to: question, index: index, at: time) }
            }
        }
    }

    /// Adds the keys that still exist.
    package func add(to tally: inout KeyTally, source: Int) {
        for index in names.indices where weights[index] > 0 {
            names[index].withUnsafeBytes {
                tally.add($0, record: records[index], source: source, at: time, weight: weights[index])
            }
        }
    }

    /// Ranks the lists, sets and other collections by their memory.
    package func addCollections(to ranking: inout TopKeys, source: Int) {
        for index in names.indices where weights[index] > 0 {
            guard let typeIndex = records[index].type.index, typeIndex > 0 else { continue }
            // If MEMORY USAGE is denied, the first keys are used.
            add(index, to: &ranking, score: max(1, records[index].bytes), source: source)
        }
    }

    /// Ranks the keys of a single source by their LFU counters.
    package func addFrequencies(to ranking: inout TopKeys) {
        for index in names.indices { add(index, to: &ranking, score: records[index].frequency ?? 0, source: 0) }
    }

    private func add(_ index: Int, to ranking: inout TopKeys, score: Int, source: Int) {
        guard score > ranking.threshold else { return }
        let key = names[index].withUnsafeBytes { KeySummary.Key($0, record: records[index], source: source, at: time) }
        ranking.add(key, score: score)
    }

    /// A page with only the largest key; nil unless its size exceeds `bytes`.
    package func largest(above bytes: Int) -> KeyPage? {
        guard let index = records.indices.max(by: { records[$0].bytes < records[$1].bytes }),
            records[index].bytes > bytes
        else { return nil }
        return KeyPage(names: [names[index]], records: [records[index]])
    }

    private func positions(_ question: Question) -> [Int] {
        guard case .elements(let type) = question else { return names.indices.filter { weights[$0] > 0 } }
        let wanted = type.index
        return names.indices.filter { weights[$0] > 0 && records[$0].type.index == wanted }
    }

    private mutating func consume(_ reply: RESPValue, to question: Question, index: Int, at time: Int) {
        switch (question, reply) {
        case (.type, .simpleString("none")), (.size, .null), (.ttl, .integer(-2)): weights[index] = 0
        case (.type, .simpleString(let name)): records[index].type = KeyType(name)
        case (.size, .integer(let bytes)): records[index].bytes = Int(max(0, bytes))
        case (.ttl, .integer(let left)): records[index].expiry = left < 0 ? nil : KeyTotals.sum(time, Int(left))
        case (.frequency, .integer(let counter)): records[index].frequency = Int(counter)
        case (.elements, .integer(let count)): records[index].elements = Int(max(0, count))
        case (_, .null): break
        case (.type, _):
            weights[index] = 0
            // ASK: the key has migrated to another shard.
            if reply.error?.code != "ASK" { refusedKeys[Self.code(of: reply), default: 0] += 1 }
        default:
            // These mean that the key has changed or moved since its type was asked.
            let code = Self.code(of: reply)
            if !["WRONGTYPE", "MOVED", "ASK"].contains(code) { refusedQuestions[question] = code }
        }
    }

    /// The error code of a reply, without the error text, which may quote the key.
    package static func code(of reply: RESPValue) -> String {
        reply.error.flatMap { $0.code.isEmpty ? nil : String($0.code.prefix(20)) } ?? "an unexpected reply"
    }
}

/// Picks a sample from the keys of a database as SCAN lists them, with weights that add up to all its keys.
package struct KeySampler: Sendable {
    private let total: Int
    private let wanted: Int
    private let isOrderRandom: Bool
    private var listed = 0
    private var picked = 0
    /// The sum of the weights so far.
    private var covered = 0

    /// - Parameter isOrderRandom: the first keys are a fair sample; else all must be listed, and every nth is picked.
    package init(wanted: Int, of total: Int, isOrderRandom: Bool) {
        self.total = max(1, total)
        self.wanted = min(max(1, wanted), self.total)
        self.isOrderRandom = isOrderRandom
    }

    package var isDone: Bool { picked == wanted }

    /// How many keys the next one stands for; nil if it is not picked.
    mutating func nextWeight() -> Int? {
        guard !isDone else { return nil }
        let end = wanted.dividingFullWidth(total.multipliedFullWidth(by: picked + 1)).quotient
        listed += 1
        guard isOrderRandom || listed > covered else { return nil }
        defer {
            picked = picked + 1
            covered = end
        }
        return end - covered
    }
}
