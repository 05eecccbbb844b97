import CSQLite
package import Capture
package import ClusterModel
package import ConfigFiles
import Derivations
import Diagnosis
package import Facts
import Foundation
import HostAccess
package import Hosts
package import Nodes
import Platform
import RuleFormat

/// The inputs of an examination, alone or combined.
package struct Sources: Sendable {
    /// Ends the search for members, because the config file of each new member may name another.
    private static let maxKnownMembers = 64

    /// Running nodes from which the other nodes are discovered.
    package var seeds: [Endpoint] = []
    package var access = ClusterAccess()
    /// Whether to also examine this host if nodes run on it.
    package var examinesHost = true
    /// Whether to spend up to a second measuring rates if clients are active; off for rescans during a repair.
    package var measuresRates = false
    /// Whether `measuresRates` also waits for the commands per second, which the node table of a report shows.
    package var measuresCommandRate = true
    /// The last known file paths of servers, for those that no longer respond.
    package var knownServers = KnownServers()
    /// The replication groups of earlier scans.
    package var recordedGroups: GroupHistory.Scans = { [] }
    /// Where to look for nodes whose address the cluster has lost.
    package var lostNodes = LostNodeLocator()
    /// An earlier scan whose data on hosts, files and keys is reused, for callers that scan often.
    package var cachedSamples: CachedSamples?
    /// Results of earlier scans, for callers that scan repeatedly.
    package var watchState: WatchState?
    /// What recent scans have established; a watch has `watchState` instead.
    package var memory: ScanMemory?
    package var settling = Settling.awaited
    /// The addresses of the nodes that this process is measuring meanwhile.
    package var measuredNodes: Set<NodeName> = []
    /// Checks on behalf of one application, run once after the first pass.
    package var client: ClientProbe?
    /// Checks the tools installed on this host; nil to skip that.
    package var tools: ToolCollector?
    /// Config files of nodes, which need not be running.
    package var files: FileCollector?
    /// All given files and texts, classified; config files also appear in `files`, and captures in `traffic`.
    package var inputs: Inputs?
    /// The summary of captured traffic.
    package var traffic: TrafficSummary?
    /// The files or the interface that `traffic` was read from.
    package var captures: [String] = []
    /// The target version, when preparing an upgrade.
    package var upgrade: UpgradeTarget?
    /// A saved examination; if set, nothing is collected.
    package let snapshot: Snapshot?

    /// Set on creation, so that the duration of an examination includes reading a capture.
    let started = Date.now
    let startInstant: ContinuousClock.Instant

    package init(_ snapshot: Snapshot? = nil) {
        self.snapshot = snapshot
        startInstant = access.clock.now
    }

    package init(seeds: [Endpoint], access: ClusterAccess) {
        snapshot = nil
        startInstant = access.clock.now
        self.seeds = seeds
        self.access = access
    }

    var isLive: Bool { !seeds.isEmpty }

    /// Whether a container has less than one CPU, so that a shell in it slows its server down.
    private var hasSmallCPULimit: Bool {
        let limits = access.containers?.members.compactMap(\.cpuLimit) ?? []
        return limits.contains { $0 < 100 }
    }

    /// Returns a copy that reflects the current list of containers.
    func refreshed() async -> Sources {
        guard let containers = access.containers, isLive else { return self }
        await ContainerSurvey(access)?.refresh()
        var sources = self
        if !containers.seeds.isEmpty { sources.seeds = containers.seeds }
        if cachedSamples?.hosts.allContainers != containers.members { sources.cachedSamples = nil }
        // Container addresses from earlier scans may have been reassigned.
        sources.knownServers = KnownServers()
        sources.lostNodes = LostNodeLocator()
        sources.recordedGroups = { [] }
        return sources
    }

    /// Collects from all sources and stores the results.
    func scan(toolVersion: String, note: @Sendable (String) -> Void) async throws -> Scan {
        if let snapshot { return Scan(store: snapshot.store, sample: snapshot.sample) }
        func collect() async throws -> (scan: Scan, numbers: SampleOrdinals) {
            try await firstPass(toolVersion: toolVersion, note: note)
        }
        let pass = try await isLive ? PauseMonitor.repeatingIfPaused(collect) : collect()
        let store = pass.scan.store
        let second = pass.scan.second
        var sample = pass.scan.sample
        var hosts = pass.scan.hosts
        var numbers = pass.numbers
        let history = GroupHistory(of: sample, in: sample.hasUncertainRoles ? recordedGroups() : [])
        if let wider = widened(after: pass.scan, history: history) {
            return try await wider.scan(toolVersion: toolVersion, note: note)
        }
        let recordedLinks = hosts.linksOfStoppedSentinels + history.links
        try store.add(recordedLinks)
        if let client { sample.client = await client.run(sample.nodes, access: access, note: note) }
        if isLive || files?.mayRunHere != false { hosts.tools = tools?.collect() }
        sample.commandLine = access.commandLine
        if let earlier = watchState?.counters(before: started) { sample.setRates(since: earlier) }
        if let earlier = watchState?.oldestEventTotals(at: started) { sample.setWatchedDifferences(since: earlier) }
        sample.growth = watchState?.growth(with: sample) ?? []
        if kind == .files {
            for (index, servers) in hosts.offlineSamples.enumerated() {
                try servers.writeNodes(to: store, numbers: &numbers)
                try store.add(servers.probes)
                try store.assignServerGroup(index + 1)
            }
        }
        try sample.writeFollowUps(to: store)
        try hosts.write(to: store, numbers: &numbers)
        try traffic?.write(to: store, isAlone: kind == .capture)
        try inputs?.write(to: store, beside: sample, nodesWithLogs: hosts.nodesWithLogs, numbers: &numbers)
        return Scan(
            store: store,
            sample: sample,
            hosts: hosts,
            second: second,
            lostNodes: lostNodes,
            recordedLinks: recordedLinks,
            startedAt: pass.scan.startedAt
        )
    }

    /// The same sources with the nodes that only logs, config files or the last scan name; nil if there are none.
    private func widened(after scan: Scan, history: GroupHistory) -> Sources? {
        guard isLive, !Task.isCancelled else { return nil }
        var wider = self
        if lostNodes.extraCandidates.isEmpty {
            wider.lostNodes.extraCandidates = scan.hosts.addressesInLogs(missingFrom: scan.sample.nodes)
        }
        if scan.sample.mayLackMembers, lostNodes.knownMembers.count < Self.maxKnownMembers {
            let listed = history.missingMembers.union(scan.hosts.peersInConfigsOfStoppedServers)
            wider.lostNodes.knownMembers.formUnion(listed.filter { scan.sample.name(at: NodeName($0)) == nil })
        }
        let isWider =
            wider.lostNodes.extraCandidates != lostNodes.extraCandidates
            || wider.lostNodes.knownMembers != lostNodes.knownMembers
        return isWider ? wider : nil
    }

    /// Queries the nodes and their hosts, and stores the first replies.
    private func firstPass(toolVersion: String, note: @Sendable (String) -> Void) async throws -> (
        scan: Scan, numbers: SampleOrdinals
    ) {
        let collector = liveCollector
        async let empty = makeStore(toolVersion: toolVersion)
        let startedAt = access.clock.now
        let visit = await collector.visit(seeds)
        memory?.observe(visit.first, at: access.clock.now)
        visit.first.trimHeapIfLarge()
        // Run follow-up queries and examine the host while the first replies are being stored.
        let waitsForRates = needsRates(visit.first)
        if waitsForRates { note("measuring rates") }
        let shortMeasurement: RateMeasurement = measuresRates && measuresCommandRate ? .commands : .immediate
        async let answers = collector.complete(visit, measuring: waitsForRates ? .errors : shortMeasurement)
        if hasSmallCPULimit { _ = await answers }
        async let hosts = collectHosts(visit.first.nodes)
        let store = try await empty
        var numbers = SampleOrdinals()
        try visit.first.markingOwnConnections(on: measuredNodes).writeNodes(to: store, numbers: &numbers)
        let (sample, second) = await answers
        return (Scan(store: store, sample: sample, hosts: await hosts, second: second, startedAt: startedAt), numbers)
    }

    /// Whether to measure rates for a whole second; even a scan that does not leaves a baseline for the next one.
    private func needsRates(_ sample: LiveSample) -> Bool {
        guard measuresRates || memory != nil else { return false }
        let errors = sample.clientErrors
        let earlier = memory?.exchange(errors) ?? [:]
        return measuresRates && (hasSmallCPULimit || sample.needsRates(for: errors, since: earlier))
    }

    /// The findings of a scan that need a second scan.
    func rechecks(for diagnosis: Diagnosis, of scan: Scan) -> [Confirmation.Recheck] {
        let end = scan.sample.observedAt ?? access.clock.now
        let start = min(scan.startedAt ?? startInstant, end)
        let knowledge = memory?.knowledge ?? Confirmation.Knowledge()
        return knowledge.rechecks(for: diagnosis, observedIn: start...end, settling: settling)
    }

    /// Queries the nodes again when all rechecks are due; nil if interrupted.
    ///
    /// Files are reread because they are compared with the new replies; the other host data is reused. The caller
    /// populates the new store with `writeFacts(of:)`, so it can release the first store beforehand.
    ///
    /// - Parameter part: the members to query; nil for all.
    func rescan(
        after first: Scan,
        for rechecks: [Confirmation.Recheck],
        of part: Set<Endpoint>? = nil,
        toolVersion: String,
        note: @Sendable (String) -> Void
    ) async throws -> Scan? {
        if Task.isCancelled { return nil }
        first.sample.trimHeapIfLarge()
        var sample: LiveSample
        var baseline = first.sample
        if let second = first.second {
            sample = second
        } else {
            // Measuring rates and evaluating the rules have taken a part of the delay.
            var due = rechecks.map(\.time).max() ?? access.clock.now
            var collector = liveCollector
            collector.keys = first.sample.keys
            collector.subset = part
            collector.timedOutNodes = first.sample.nodes.filter { $0.state == .timedOut || $0.state == .unresponsive }
            if hasSmallCPULimit {
                // Rates must not cover the time in which the scan's shells caused CPU throttling of the servers.
                baseline = await collector.collect(from: seeds).first
                due = access.clock.now + (rechecks.map(\.finding.rule.confirmationDelay).max() ?? .zero)
            }
            let names = Set(rechecks.map(\.finding.rule.id)).sorted().joined(separator: ", ")
            let seconds = Int(((due - access.clock.now) / .seconds(1)).rounded())
            note(seconds > 0 ? "checking again in \(seconds) s: \(names)" : "checking again: \(names)")
            await access.clock.wait(until: due)
            // An interrupted recheck has less data than the first pass.
            if Task.isCancelled { return nil }
            // Outside a cluster, a replica that keeps reconnecting is listed only now and then.
            let replicas = first.sample.nodes.filter { $0.nodes == nil && $0.info?["master_link_status"] == "down" }
            collector.lostNodes = first.lostNodes
            collector.lostNodes.extraCandidates.formUnion(replicas.map(\.endpoint))
            sample = await collector.collect(from: seeds).first
            if part == nil { memory?.observe(sample, at: access.clock.now) }
        }
        let queried = Set(sample.nodes.map(\.name))
        baseline.nodes.removeAll { !queried.contains($0.name) }
        sample.setRates(since: baseline.counters)
        sample.client = first.sample.client
        sample.commandLine = access.commandLine
        let hosts = await hostCollector.collectAgain(sample.nodes, after: first.hosts)
        return Scan(
            store: try makeStore(toolVersion: toolVersion),
            sample: sample,
            hosts: hosts,
            lostNodes: first.lostNodes,
            recordedLinks: first.recordedLinks
        )
    }

    /// Collects and derives the facts of the seeds alone, including their files; no rule is evaluated.
    ///
    /// - Throws: if the fact store cannot be written.
    package func factsOfSeeds() async throws -> FactStore {
        var collector = liveCollector
        collector.subset = []
        var sample = await collector.survey(seeds, withDetails: true)
        // The caller looks the facts up by these addresses, even if a node announces another one.
        for index in sample.nodes.indices { sample.nodes[index].endpoint = sample.nodes[index].requestedEndpoint }
        let store = try makeStore(toolVersion: "")
        try writeFacts(of: Scan(store: store, sample: sample, hosts: await collectHosts(sample.nodes)))
        try Derivations.run(on: store)
        return store
    }

    /// Writes the facts of a rescan.
    func writeFacts(of scan: Scan) throws {
        var numbers = SampleOrdinals()
        try scan.sample.writeNodes(to: scan.store, numbers: &numbers)
        try scan.sample.writeFollowUps(to: scan.store)
        try scan.hosts.write(to: scan.store, numbers: &numbers)
        try scan.store.add(scan.recordedLinks)
        try traffic?.write(to: scan.store, isAlone: false)
        try inputs?.write(
            to: scan.store,
            beside: scan.sample,
            nodesWithLogs: scan.hosts.nodesWithLogs,
            numbers: &numbers
        )
    }

    private func collectHosts(_ nodes: [NodeSample]) async -> HostSample {
        if let cachedSamples { return cachedSamples.hosts }
        return await hostCollector.collect(nodes)
    }

    private var liveCollector: LiveCollector {
        var collector = LiveCollector(access: access)
        collector.lostNodes = lostNodes
        collector.keys = cachedSamples?.keys
        return collector
    }

    private var hostCollector: HostCollector {
        var collector = HostCollector()
        collector.givenFiles = files
        collector.examinesLocalHost = examinesHost
        collector.access = access.hosts
        collector.routes = access.routes
        collector.knownServers = knownServers.overriding(configs: access.serverConfigs)
        return collector
    }

    private func makeStore(toolVersion: String) throws -> FactStore {
        let run = RunFact(
            started: started.formatted(.iso8601),
            kind: kind.rawValue,
            targets: targets.joined(separator: " "),
            toolVersion: toolVersion,
            timeoutMilliseconds: seeds.isEmpty ? 0 : Int(access.timeout.milliseconds)
        )
        let store = try watchState?.stores.emptyStore() ?? FactStore()
        try store.add([run])
        return store
    }

    private var kind: Examination.Kind {
        if !seeds.isEmpty { return .live }
        if let inputs, files == nil ? inputs.hasPastes : inputs.supersedesFiles { return .pasted }
        return files == nil ? .capture : .files
    }

    /// The targets listed in reports.
    var targets: [String] {
        // One container is enough to identify its set.
        if !seeds.isEmpty { return seeds.prefix(access.containers == nil ? .max : 1).map(\.description) }
        return inputs?.targets ?? files?.targets ?? captures
    }
}

/// The part of an examination that is expensive to collect and changes slowly: hosts, files and keys.
package struct CachedSamples: Sendable {
    let hosts: HostSample
    let keys: KeySample

    package init(of examination: Examination) {
        hosts = examination.hosts
        keys = examination.sample.keys
    }
}

/// The data from one collection pass.
struct Scan: Sendable {
    let store: FactStore
    /// The raw data behind the facts, with passwords; empty for a snapshot or a capture.
    var sample = LiveSample()
    var hosts = HostSample()
    /// A second sample, taken while the first pass waited for an unresponsive node.
    var second: LiveSample?
    /// Includes the addresses that were tried because logs, config files or the last scan name them.
    var lostNodes = LostNodeLocator()
    var recordedLinks: [RecordedLinkFact] = []
    /// When the first query was sent.
    var startedAt: ContinuousClock.Instant?
}

extension LiveSample {
    /// Returns free memory to the system: each phase of a large scan leaves holes in the heap that the next can't use.
    func trimHeapIfLarge() {
        if nodes.count > 100 { malloc_trim(0) }
    }
}
