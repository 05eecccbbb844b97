import ClusterModel
package import Keyspace
import Platform
package import Samples
import Synchronization

/// What `rcdoctor keys` reads, and how fast.
package struct KeyOptions: Sendable {
    /// The length of each ranking.
    package var top = 10
    /// Percent of each server's time, 1 to 100.
    package var maxLoad = 10
    /// About how many keys to measure in all; nil for every key.
    package var sample: Int?
    /// Called with the number of keys read (bytes, for files) and the expected total, which is 0 if unknown.
    package var progress: @Sendable (_ done: Int, _ expected: Int) -> Void = { _, _ in }

    /// Called periodically while reading from servers, with the largest prefixes and the total bytes measured so far.
    package var preview: (@Sendable (_ prefixes: [KeySummary.Group<KeyName>], _ bytes: Int) -> Void)?

    package init() {}
}

/// Reads the keys of all shards at once.
///
/// Failures become notes in the report. If the task is cancelled, the report covers the keys read so far.
package struct KeyspaceCollector: Sendable {
    private let access: ClusterAccess
    private let options: KeyOptions

    package init(access: ClusterAccess, options: KeyOptions) {
        self.access = access
        self.options = options
    }

    /// - Parameter sample: the nodes, as `LiveCollector.survey` found them.
    package func collect(_ sample: LiveSample) async -> KeyReport {
        let (shards, missing) = KeyShard.all(in: sample.nodes)
        var report = KeyReport(isOfFiles: false, top: options.top)
        report.isCluster = shards.contains { $0.node.nodes != nil }
        report.notes = missing.map { ($0.node.text, .notRead(reason: $0.reason)) }
        let shared = SharedTally(options, expected: shards.reduce(0) { $0.plus($1.keys) }, clock: access.clock)
        // A shard with an LFU policy needs a second connection.
        let width = max(1, access.maxConnections / 2)
        let results = await Array(shards.enumerated()).limitedMap(width) { index, shard in
            var reader = ShardReader(shard, index: index, access: access, options: options, shared: shared)
            await reader.run()
            return reader
        }
        report.sources = results.map(\.source)
        report.notes += results.flatMap { reader in reader.notes.map { (reader.source.name, $0) } }
        if Task.isCancelled { report.notes.insert((nil, .interrupted), at: 0) }
        let ranking = SlotLoad.ranking(of: results.compactMap(\.slotLoad), limit: options.top)
        report.busySlots = ranking.slots
        report.notes += ranking.notes
        shared.tally.withLock { report.complete(with: $0) }
        return report
    }
}

/// One tally for all shards, so that memory does not grow with the cluster.
final class SharedTally: Sendable {
    let tally: Mutex<KeyTally>
    /// Keys in all shards.
    let expected: Int
    private let options: KeyOptions
    private let clock: any MonotonicClock
    private let nextPreview: Mutex<ContinuousClock.Instant>

    init(_ options: KeyOptions, expected: Int, clock: any MonotonicClock) {
        self.clock = clock
        nextPreview = Mutex(clock.now + .milliseconds(500))
        tally = Mutex(KeyTally(top: options.top))
        self.expected = expected
        self.options = options
    }

    func add(_ page: KeyPage, source: Int) {
        let measured = tally.withLock { tally in
            page.add(to: &tally, source: source)
            return tally.measured
        }
        let isDue = nextPreview.withLock { next in
            guard clock.now >= next else { return false }
            next = clock.now + .seconds(2)
            return true
        }
        if isDue, let preview = options.preview {
            let (prefixes, bytes) = tally.withLock { $0.largestPrefixes(3) }
            preview(prefixes, bytes)
        }
        options.progress(measured, min(expected, options.sample ?? .max))
    }
}
