package import Capture
package import ClusterModel
package import ConfigFiles
package import Diagnosis
package import Facts
import Foundation
package import Hosts
package import Nodes
import Samples

/// Describes the inputs of an examination, alone or combined; `ScanCollector` reads them.
package struct Sources: Sendable {
    /// The rates for which a scan waits if clients are active.
    package enum AwaitedRates: Sendable {
        /// None, as in the scans during a repair; the few milliseconds of the scan still show heavy activity.
        case none
        /// The rates of errors, which take a second.
        case errors
        /// Also the commands per second, which the node table of a report shows.
        case errorsAndCommands
    }

    // MARK: Running nodes

    /// Running nodes from which the other nodes are discovered.
    package var seeds: [Endpoint] = []
    package var access = ClusterAccess()
    /// Whether to also examine this host if nodes run on it.
    package var examinesHost = true
    package var awaitedRates = AwaitedRates.none
    /// Checks on behalf of one application, run once after the first pass.
    package var client: ClientProbe?

    // MARK: Other inputs

    /// The error or symptom of an application, whose details become a fact.
    package var complaint: Complaint?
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

    // MARK: Earlier scans

    package var history = ServerHistory()
    /// What recent scans have established; a watch has `watch` instead.
    package var memory: ScanMemory?
    package var settling = Settling.awaited
    /// What this run has found by comparing datasets.
    package var comparisons: [DatasetComparisonFact] = []
    /// Set if the examination is one of the scans of a watch.
    package var watch: WatchContext?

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

    /// The history, or an empty one for containers, whose earlier addresses may have been reassigned.
    var applicableHistory: ServerHistory { access.containers == nil ? history : ServerHistory() }

    /// The most informative kind of input; not meaningful for a snapshot, which has its own.
    var kind: Examination.Kind {
        if isLive { return .live }
        if files != nil {
            if let inputs, inputs.supersedesFiles { return .pasted }
            return .files
        }
        if let inputs, inputs.hasPastes { return .pasted }
        return .capture
    }

    /// The targets that reports list.
    ///
    /// - Parameter seeds: the addresses from which the nodes were finally discovered.
    func targets(discoveredFrom seeds: [Endpoint]) -> [String] {
        guard let firstSeed = seeds.first else { return inputs?.targets ?? files?.targets ?? captures }
        // One container is enough to identify its set.
        return access.containers == nil ? seeds.map(\.description) : [firstSeed.description]
    }
}

/// What earlier scans have recorded about servers that may no longer respond.
package struct ServerHistory: Sendable {
    /// The last known file paths of servers.
    package var knownServers = KnownServers()
    /// The replication groups of earlier scans.
    package var recordedGroups: GroupHistory.Scans = { [] }
    /// Where to look for nodes whose address the cluster has lost.
    package var lostNodes = LostNodeLocator()
    /// Where to find other seeds if the targets are down; nil to examine only what the targets lead to.
    package var fallback: MemberSearch.Fallback?
    package var restores: [CompletedRestoreFact] = []

    /// Creates an empty history.
    package init() {}
}

/// What a watch contributes to one of its scans.
package struct WatchContext: Sendable {
    let state: WatchState
    /// An earlier scan whose data on hosts, files and keys is reused.
    package var cachedSamples: CachedSamples?
    /// The nodes whose load the watch is measuring meanwhile.
    package var measuredNodes: Set<NodeName> = []

    package init(state: WatchState) {
        self.state = state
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
