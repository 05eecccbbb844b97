import ClusterModel
import ConfigFiles
import Derivations
package import Facts
import Foundation
import HostAccess
import Hosts
import Nodes
import Platform
import Samples

/// Runs the collectors for the inputs that `Sources` describes.
package struct ScanCollector: Sendable {
    /// One CPU, in the percent of `ServerContainer.cpuLimit`.
    private static let oneCPU = 100

    private let sources: Sources
    private let history: ServerHistory
    private let toolVersion: String
    private var access: ClusterAccess { sources.access }
    private var clock: any MonotonicClock { sources.access.clock }

    init(_ sources: Sources, toolVersion: String) {
        self.sources = sources
        self.toolVersion = toolVersion
        history = sources.applicableHistory
    }

    /// Collects and derives the facts of the seeds, including their files; no rule is evaluated.
    ///
    /// The other members that a cluster node lists are not queried.
    ///
    /// - Throws: if the fact store cannot be written.
    package static func factsOfSeeds(of sources: Sources) async throws -> FactStore {
        // These facts are not reported or saved, so they need no version.
        let collector = ScanCollector(sources, toolVersion: "")
        var seedCollector = collector.liveCollector(lostNodes: collector.history.lostNodes)
        seedCollector.subset = LiveCollector.onlySeeds
        var sample = await seedCollector.survey(sources.seeds, withDetails: true)
        // The caller looks the facts up by these addresses, even if a node announces another one.
        for index in sample.nodes.indices { sample.nodes[index].endpoint = sample.nodes[index].requestedEndpoint }

        let store = try collector.makeStore(seeds: sources.seeds)
        let hosts = await collector.collectHosts(of: sample.nodes)
        try Scan(store: store, sample: sample, hosts: hosts).writeFacts(of: sources)
        try Derivations.run(on: store)
        return store
    }

    // MARK: The first pass

    /// Collects from all sources, and makes another attempt whenever `MemberSearch` finds further addresses.
    ///
    /// - Parameter note: called with a label for each slow step.
    func collect(note: @Sendable (String) -> Void) async throws -> Scan {
        if let snapshot = sources.snapshot { return Scan(store: snapshot.store, sample: snapshot.sample) }
        var search = await MemberSearch(
            targets: sources.seeds,
            access: access,
            lostNodes: history.lostNodes,
            fallback: history.fallback
        )
        while true {
            var scan = try await collectWithoutPause(from: search, note: note)
            let earlierGroups = scan.sample.hasUncertainRoles ? history.recordedGroups() : []
            let groups = GroupHistory(of: scan.sample, in: earlierGroups)
            let needsAnotherAttempt = await search.widen(after: scan.sample, clues: clues(in: scan, and: groups))
            if needsAnotherAttempt { continue }

            scan.recordedLinks = scan.hosts.linksOfStoppedSentinels + groups.links
            await runRemainingChecks(for: &scan, note: note)
            return scan
        }
    }

    private func clues(in scan: Scan, and groups: GroupHistory) -> MemberSearch.Clues {
        var clues = MemberSearch.Clues()
        clues.loggedPeers = scan.hosts.addressesInLogs(missingFrom: scan.sample.nodes)
        clues.listedPeers = groups.missingMembers.union(scan.hosts.peersInConfigsOfStoppedServers)
        clues.membersOfStoppedNodes = scan.hosts.membersOfStoppedServers
        return clues
    }

    /// Repeats the queries if this process was paused meanwhile, because the nodes would look slow or frozen.
    private func collectWithoutPause(from search: MemberSearch, note: @Sendable (String) -> Void) async throws -> Scan {
        guard sources.isLive else { return try await collectNodesAndHosts(from: search, note: note) }
        return try await PauseMonitor.repeatingIfPaused { try await collectNodesAndHosts(from: search, note: note) }
    }

    /// Queries the nodes, and writes their facts while the follow-up queries run and the hosts are examined.
    private func collectNodesAndHosts(from search: MemberSearch, note: @Sendable (String) -> Void) async throws -> Scan
    {
        let collector = liveCollector(lostNodes: search.lostNodes)
        async let emptyStore = makeStore(seeds: search.seeds)
        let startedAt = clock.now
        let visit = await collector.visit(search.seeds)
        let firstReplies = visit.first
        sources.memory?.observe(firstReplies, at: clock.now)
        firstReplies.releaseFreeMemoryIfLarge()

        let measurement = chooseRateMeasurement(for: firstReplies)
        if measurement == .errors { note("measuring rates") }
        async let samples = collector.complete(visit, measuring: measurement)
        // The shell that examines a container would distort the rates of its server, so the rates come first.
        if hasSmallCPULimit { _ = await samples }
        async let hosts = collectHosts(of: firstReplies.nodes)

        let store = try await emptyStore
        var ordinals = SampleOrdinals()
        let nodesMeasuredByWatch = sources.watch?.measuredNodes ?? []
        try firstReplies.markingOwnConnections(on: nodesMeasuredByWatch).writeNodes(to: store, numbers: &ordinals)
        return await Scan(
            store: store,
            sample: samples.first,
            hosts: hosts,
            secondSample: samples.second,
            seeds: search.seeds,
            lostNodes: search.lostNodes,
            startedAt: startedAt,
            hasNodeFacts: true,
            ordinals: ordinals
        )
    }

    /// Chooses how long rates are measured, and leaves the error totals in the memory as a baseline for the next scan.
    private func chooseRateMeasurement(for sample: LiveSample) -> RateMeasurement {
        guard sources.awaitedRates != .none else {
            if let memory = sources.memory { _ = memory.exchange(sample.clientErrors) }
            return .immediate
        }
        let errors = sample.clientErrors
        let earlierErrors = sources.memory?.exchange(errors) ?? [:]
        if hasSmallCPULimit || sample.needsRates(for: errors, since: earlierErrors) { return .errors }
        return sources.awaitedRates == .errorsAndCommands ? .commands : .immediate
    }

    /// Adds what is needed only once all nodes are found: the checks of a client and of tools, and a watch's rates.
    private func runRemainingChecks(for scan: inout Scan, note: @Sendable (String) -> Void) async {
        if let client = sources.client {
            scan.sample.client = await client.run(scan.sample.nodes, access: access, note: note)
        }
        let serversRunElsewhere = !sources.isLive && sources.files?.mayRunHere == false
        if !serversRunElsewhere { scan.hosts.tools = sources.tools?.collect() }
        scan.sample.commandLine = access.commandLine
        guard let watch = sources.watch?.state else { return }
        if let counters = watch.counters(before: sources.started) { scan.sample.setRates(since: counters) }
        scan.sample.setWatchedDifferences(since: watch.oldestEventTotals(at: sources.started))
        scan.sample.growth = watch.growth(with: scan.sample)
    }

    // MARK: Later passes

    /// Waits until a pass is due, and queries its nodes again; nil if interrupted.
    ///
    /// Local files are read again, because they are compared with the new replies. Other data on hosts is reused.
    func collectAgain(for pass: NextPass, after earlier: Scan, note: @Sendable (String) -> Void) async throws -> Scan? {
        if Task.isCancelled { return nil }
        if pass.reason == .startOver { return try await collect(note: note) }
        earlier.sample.releaseFreeMemoryIfLarge()
        guard let replies = await queryAgain(for: pass, after: earlier, note: note) else { return nil }
        var sample = replies.sample
        let queriedNodes = Set(sample.nodes.map(\.name))
        var baseline = replies.baseline
        baseline.nodes.removeAll { node in !queriedNodes.contains(node.name) }
        sample.setRates(since: baseline.counters)
        sample.client = earlier.sample.client
        sample.commandLine = access.commandLine
        return Scan(
            store: try makeStore(seeds: earlier.seeds),
            sample: sample,
            hosts: await hostCollector.collectAgain(sample.nodes, after: earlier.hosts),
            seeds: earlier.seeds,
            lostNodes: earlier.lostNodes,
            recordedLinks: earlier.recordedLinks
        )
    }

    /// Returns the new replies and the baseline for their rates; nil if interrupted before the pass is due.
    private func queryAgain(for pass: NextPass, after earlier: Scan, note: @Sendable (String) -> Void) async
        -> (sample: LiveSample, baseline: LiveSample)?
    {
        // While the earlier pass waited for a slow node, it queried the others again, `LiveCollector.recheckDelay`
        // after its start. That sample is used regardless of `pass.due`, even if a rule's `confirm` time is longer.
        if let secondSample = earlier.secondSample { return (secondSample, earlier.sample) }

        var collector = liveCollector(lostNodes: earlier.lostNodes)
        collector.keys = earlier.sample.keys
        collector.subset = pass.nodes
        collector.timedOutNodes = earlier.sample.nodes.filter { $0.state == .timedOut || $0.state == .unresponsive }
        // Outside a cluster, a replica that keeps reconnecting is listed only now and then.
        collector.lostNodes.extraCandidates.formUnion(earlier.sample.disconnectedReplicas.map(\.endpoint))

        var baseline = earlier.sample
        var due = pass.due
        if hasSmallCPULimit {
            // Rates must not cover the time in which the scan's shells caused CPU throttling of the servers, so the
            // wait starts again from a new baseline.
            baseline = await collector.collect(from: earlier.seeds).first
            due = clock.now + pass.longestDelay
        }
        note(pass.progressLabel(wait: due - clock.now))
        await clock.wait(until: due)
        if Task.isCancelled { return nil }

        let sample = await collector.collect(from: earlier.seeds).first
        let coversAllNodes = pass.nodes == nil
        if coversAllNodes { sources.memory?.observe(sample, at: clock.now) }
        return (sample, baseline)
    }

    // MARK: The collectors

    /// Whether a container has less than one CPU, so that a shell in it slows its server down.
    private var hasSmallCPULimit: Bool {
        guard let containers = access.containers else { return false }
        return containers.members.compactMap(\.cpuLimit).contains { limit in limit < Self.oneCPU }
    }

    /// The data that a watch has kept from an earlier scan; nil if the containers have changed since.
    private var cachedSamples: CachedSamples? {
        guard let cached = sources.watch?.cachedSamples else { return nil }
        if let containers = access.containers, containers.members != cached.hosts.allContainers { return nil }
        return cached
    }

    private func liveCollector(lostNodes: LostNodeLocator) -> LiveCollector {
        var collector = LiveCollector(access: access)
        collector.lostNodes = lostNodes
        collector.keys = cachedSamples?.keys
        return collector
    }

    private var hostCollector: HostCollector {
        var collector = HostCollector()
        collector.givenFiles = sources.files
        collector.examinesLocalHost = sources.examinesHost
        collector.access = access.hosts
        collector.routes = access.routes
        collector.knownServers = history.knownServers.overriding(configs: access.serverConfigs)
        return collector
    }

    private func collectHosts(of nodes: [NodeSample]) async -> HostSample {
        if let cachedSamples { return cachedSamples.hosts }
        return await hostCollector.collect(nodes)
    }

    /// Returns a store that has only the row of the table `run`.
    private func makeStore(seeds: [Endpoint]) throws -> FactStore {
        let run = RunFact(
            started: sources.started.formatted(.iso8601),
            kind: sources.kind.rawValue,
            targets: sources.targets(discoveredFrom: seeds).joined(separator: " "),
            toolVersion: toolVersion,
            timeoutMilliseconds: sources.isLive ? Int(access.timeout.milliseconds) : 0,
            translated: !access.routes.isEmpty || access.containers != nil
        )
        let store = try sources.watch?.state.stores.emptyStore() ?? FactStore()
        try store.add([run])
        return store
    }
}
