import Capture
import ClusterModel
import ConfigFiles
import Facts
import Hosts
import Nodes
import Platform
import Samples

/// The samples of one pass, and the store for their facts.
struct Scan: Sendable {
    let store: FactStore
    /// The raw data behind the facts, with passwords; empty for a capture, and for most snapshots.
    var sample = LiveSample()
    var hosts = HostSample()
    /// The nodes' replies after `LiveCollector.recheckDelay`; nil unless the first pass waited that long for a node.
    var secondSample: LiveSample?
    /// The addresses from which the nodes were discovered.
    var seeds: [Endpoint] = []
    /// Includes the addresses that were tried because logs, config files or the last scan name them.
    var lostNodes = LostNodeLocator()
    /// The replication links that stopped Sentinels and earlier scans have recorded.
    var recordedLinks: [RecordedLinkFact] = []
    /// When the first query was sent.
    var startedAt: ContinuousClock.Instant?
    /// Whether the store has the facts of the nodes already; the first pass writes them while it waits.
    var hasNodeFacts = false
    /// The numbers that replace passwords in the facts that the store has already.
    var ordinals = SampleOrdinals()

    /// Writes the samples and the other inputs to the store; a snapshot has its facts already.
    func writeFacts(of sources: Sources) throws {
        if let target = sources.upgrade { try store.add([UpgradeFact(target)]) }
        guard sources.snapshot == nil else { return }

        var ordinals = self.ordinals
        if !hasNodeFacts { try sample.writeNodes(to: store, numbers: &ordinals) }
        try store.add(recordedLinks)
        try store.add(sources.comparisons)
        if sources.isLive { try store.add(sources.history.restores) }
        if sources.kind == .files {
            // No server was queried, so each cluster or replication group in the files is simulated as just started.
            for (index, servers) in hosts.offlineSamples.enumerated() {
                try servers.writeNodes(to: store, numbers: &ordinals)
                try store.add(servers.probes)
                try store.assignServerGroup(index + 1)
            }
        }
        try sample.writeFollowUps(to: store)
        try hosts.write(to: store, numbers: &ordinals)
        try sources.traffic?.write(to: store, isAlone: sources.kind == .capture)
        try sources.inputs?.write(to: store, beside: sample, nodesWithLogs: hosts.nodesWithLogs, numbers: &ordinals)
    }
}

extension LiveSample {
    private static let largeNodeCount = 100

    /// Returns free memory to the system: each phase of a large scan leaves holes in the heap that the next can't use.
    func releaseFreeMemoryIfLarge() {
        if nodes.count > Self.largeNodeCount { Heap.releaseFreeMemory() }
    }
}
