package import Capture
package import ClusterModel
package import Collectors
import Facts
import Foundation
import RuleFormat

/// What an examination looks at, alone or together.
package struct Sources: Sendable {
    /// Running nodes to start from; the others are found by asking these.
    package var seeds: [Endpoint] = []
    package var access = ClusterAccess()
    /// Whether this machine is looked at, too, where nodes run on it.
    package var examinesHost = true
    /// Where servers had their files when they last answered.
    package var known = KnownServers()
    /// Where to look for nodes whose address the cluster has lost.
    package var lostNodes = LostNodes()
    /// An earlier scan whose machines and files still count, for one who scans the nodes often.
    package var surroundings: LiveSample?
    /// What the looks before this one found, for one who looks again anyway.
    package var earlierLooks: EarlierLooks?
    /// Looks at the programs of this machine, too.
    package var tools: ToolCollector?
    /// Config files of nodes, which need not run.
    package var files: FileCollector?
    /// Captured traffic, and the files or the interface that it comes from.
    package var traffic: TrafficSummary?
    package var captures: [String] = []
    /// The version that the servers are to get, where an upgrade is being prepared.
    package var upgrade: UpgradeTarget?
    /// A saved examination; with one, nothing else is looked at.
    package let snapshot: Snapshot?

    /// The time of an examination counts from here, so that reading a capture is part of it.
    let started = Date.now
    let clock = ContinuousClock.now

    package init(_ snapshot: Snapshot? = nil) {
        self.snapshot = snapshot
    }

    package init(seeds: [Endpoint], access: ClusterAccess) {
        self.init()
        self.seeds = seeds
        self.access = access
    }

    var canLookAgain: Bool { !seeds.isEmpty && earlierLooks == nil }

    /// Asks and reads everything, and stores what came of it.
    func look(_ toolVersion: String) async throws -> Look {
        if let snapshot { return Look(store: snapshot.store, sample: snapshot.sample) }
        let collector = liveCollector
        let visit = await collector.visit(seeds)
        // While the first answers are stored, follow-up questions are asked and the machine is looked at.
        async let answers = collector.complete(visit)
        async let around = collectMachines(visit.first.nodes)
        let store = try FactStore()
        try store.add([run(toolVersion)])
        var numbers = SampleNumbers()
        try visit.first.writeNodes(to: store, &numbers)
        var (sample, second) = await answers
        sample.machines = await around
        sample.tools = tools?.collect()
        if let earlier = earlierLooks?.sample(before: started) { sample.setRates(since: earlier) }
        if kind == .files {
            let servers = sample.machines.atRest
            try servers.writeNodes(to: store, &numbers)
            try store.add(servers.probes)
        }
        try sample.writeRest(to: store, &numbers)
        try traffic?.write(to: store, isAlone: seeds.isEmpty && files == nil)
        return Look(store: store, sample: sample, second: second)
    }

    /// Asks the nodes once more, after the time that the doubtful rules want; nil if that was interrupted.
    ///
    /// Files are read again, as what they are compared with changes, too; the machine is not looked at again.
    func lookAgain(
        after first: Look,
        for doubtful: [Rule],
        _ toolVersion: String,
        _ note: @Sendable (String) -> Void
    ) async throws -> Look? {
        if Task.isCancelled { return nil }
        var sample: LiveSample
        if let second = first.second {
            sample = second
        } else {
            let wait = doubtful.compactMap(\.confirmMilliseconds).max() ?? 0
            note("checking again in \(wait) ms: \(Set(doubtful.map(\.id)).sorted().joined(separator: ", "))")
            try? await Task.sleep(for: .milliseconds(wait))
            // A look that was interrupted knows less than the first one.
            if Task.isCancelled { return nil }
            sample = await liveCollector.collect(from: seeds).first
        }
        sample.setRates(since: first.sample)
        sample.tools = first.sample.tools
        sample.machines = await machineCollector.collectAgain(sample.nodes, after: first.sample.machines)
        let store = try FactStore()
        try store.add([run(toolVersion)])
        try sample.write(to: store)
        try traffic?.write(to: store, isAlone: false)
        return Look(store: store, sample: sample)
    }

    private func collectMachines(_ nodes: [NodeSample]) async -> MachineSample {
        if let surroundings { return surroundings.machines }
        return await machineCollector.collect(nodes)
    }

    private var liveCollector: LiveCollector {
        var collector = LiveCollector(access: access)
        collector.lostNodes = lostNodes
        return collector
    }

    private var machineCollector: MachineCollector {
        var collector = MachineCollector()
        collector.given = files
        collector.examinesThisOne = examinesHost
        collector.access = access.machines
        collector.routes = access.routes
        collector.known = known
        return collector
    }

    private func run(_ toolVersion: String) -> RunFact {
        RunFact(
            started: started.formatted(.iso8601),
            kind: kind.rawValue,
            targets: targets.joined(separator: " "),
            toolVersion: toolVersion,
            timeoutMilliseconds: seeds.isEmpty ? 0 : Int(access.timeout.milliseconds)
        )
    }

    private var kind: Examination.Kind {
        if !seeds.isEmpty { return .live }
        return files == nil ? .capture : .files
    }

    /// What reports name as examined.
    var targets: [String] {
        if !seeds.isEmpty { return seeds.map(\.description) }
        return files?.targets ?? captures
    }
}

/// What the sources said at one time.
struct Look: Sendable {
    let store: FactStore
    /// The same before it became facts, with passwords; empty where a snapshot or a capture was looked at.
    var sample = LiveSample()
    /// A second look at the nodes, taken while a silent one kept the first waiting.
    var second: LiveSample?
}
