import ClusterModel
import Facts
import Keyspace
import Platform
package import Samples
import ServerConnection

/// Finds the hot keys of all masters and replicas: with HOTKEYS where a node allows it, or else by LFU counters.
///
/// Failures become obstacles in the report. If the task is cancelled, the report covers the time until then.
package struct HotKeyCollector: Sendable {
    private typealias Obstacle = HotKeyReport.Obstacle

    private let access: ClusterAccess
    private let options: KeyOptions
    private let duration: Duration

    /// - Parameter duration: how long HOTKEYS tracks the keys.
    package init(access: ClusterAccess, options: KeyOptions, duration: Duration) {
        self.access = access
        self.options = options
        self.duration = duration
    }

    /// - Parameter sample: the nodes, as `LiveCollector.survey` found them.
    package func collect(_ sample: LiveSample) async -> HotKeyReport {
        let servers = sample.nodes.filter { !$0.isSentinel && !$0.isLockedSentinel }.sorted { $0.name < $1.name }
        let trackers = servers.map { HotKeyTracker(node: $0, access: access, duration: duration) }
        // A separate task is not cancelled by Ctrl-C, which would leave a tracking running on the server.
        let starts = await Task { await trackers.limitedMap(access.maxConnections) { await start($0) } }.value
        let beginning = access.clock.now

        var started: [(tracker: HotKeyTracker, time: Int64)] = []
        var untracked: [(sample: NodeSample, obstacle: Obstacle)] = []
        for (tracker, result) in zip(trackers, starts) {
            switch result {
            case .success(let time): started.append((tracker, time))
            case .failure(let obstacle): untracked.append((tracker.node, obstacle))
            }
        }
        let width = max(1, access.maxConnections / 2)
        let others = untracked
        async let counted = others.limitedMap(width) { await readCounters(of: $0.sample, after: $0.obstacle) }
        if !started.isEmpty { await access.clock.wait(until: beginning + duration) }
        let trackedSeconds = started.isEmpty ? 0 : (access.clock.now - beginning).milliseconds / 1000
        let tracked = await Task { [started] in
            await started.limitedMap(width) { await finish($0.tracker, startedAt: $0.time) }
        }.value

        let nodes = await (tracked + counted).sorted { ($0.commandsPerSecond ?? 0) > ($1.commandsPerSecond ?? 0) }
        var report = HotKeyReport(nodes: nodes, top: options.top)
        report.trackedSeconds = trackedSeconds
        report.wasInterrupted = Task.isCancelled
        return report
    }

    private func start(_ tracker: HotKeyTracker) async -> Result<Int64, Obstacle> {
        guard tracker.node.state == .answered else { return .failure(.failed(reason: tracker.node.failure)) }
        do {
            return .success(try await tracker.start(count: options.top))
        } catch {
            return .failure(error)
        }
    }

    private func finish(_ tracker: HotKeyTracker, startedAt start: Int64) async -> HotKeyReport.Node {
        var node = HotKeyReport.Node(tracker.node)
        do {
            node.keys = try await tracker.finish(startedAt: start).keys
            node.method = .hotkeys
        } catch {
            node.obstacles = [error]
        }
        return node
    }

    // MARK: LFU counters

    /// - Parameter obstacle: why HOTKEYS can't be used.
    private func readCounters(of sample: NodeSample, after obstacle: Obstacle) async -> HotKeyReport.Node {
        var node = HotKeyReport.Node(sample)
        node.obstacles = [obstacle]
        guard sample.state == .answered else { return node }
        guard sample.hasLFUCounters else {
            node.obstacles.append(.noLFUPolicy)
            return node
        }
        var hottest = TopKeys(count: options.top, above: KeyRecord.initialFrequency)
        do throws(KeyReader.ReadError) {
            var reader = try await KeyReader.open(sample, access: access, maxLoad: options.maxLoad)
            do throws(KeyReader.ReadError) {
                try await rankCounters(of: sample, reader: &reader, in: &hottest)
                await reader.connection.close()
            } catch {
                await reader.connection.close()
                throw error
            }
            node.method = .lfu
        } catch {
            if Task.isCancelled { node.method = .lfu } else { node.obstacles.append(.failed(reason: error.reason)) }
        }
        node.keys[.lfuCounter] = hottest.keys.map { key in
            HotKeyReport.Key(
                name: key.name ?? KeyName([]),
                slot: key.slot,
                amount: key.record.frequency ?? 0,
                database: key.record.database
            )
        }
        return node
    }

    private func rankCounters(
        of node: NodeSample,
        reader: inout KeyReader,
        in ranking: inout TopKeys
    ) async throws(KeyReader.ReadError) {
        for database in KeyShard(node: node).databases.keys.sorted() {
            try await reader.select(database)
            while var page = try await reader.nextPage() {
                try await reader.ask([.frequency], about: &page)
                if let code = reader.refused[.frequency] { throw KeyReader.ReadError(reason: "OBJECT FREQ: \(code)") }
                page.addFrequencies(to: &ranking)
            }
        }
    }
}
