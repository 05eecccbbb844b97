package import ClusterModel
import ConfigFiles
package import Derivations
package import Diagnosis
package import Facts
package import HostAccess
package import Hosts
import Nodes
import Platform
package import Samples
import Synchronization

/// The result of an examination: the facts, the diagnosis, and the passwords seen during it (in memory only).
package struct Examination: Sendable {
    /// The source examined; if several, the most informative.
    package enum Kind: String, Sendable {
        case live, files, pasted, capture
    }

    package let kind: Kind
    package let store: FactStore
    package let diagnosis: Diagnosis
    /// The nodes' replies; empty for a capture, and for a snapshot that was not opened for a repair.
    package let sample: LiveSample
    /// Data from the hosts, including the files of the nodes.
    package let hosts: HostSample
    package let vault: SecretVault
    /// The start time, as RFC 3339 in UTC.
    package let started: String
    /// The addresses or paths that were examined, as reports list them.
    package let targets: [String]
    /// The elapsed time, from the creation of the sources to the diagnosis.
    package let seconds: Double
    /// The snapshot that was re-evaluated instead of a live scan.
    package let snapshot: Snapshot?
    /// Whether some inputs were temporary copies, which a repair cannot edit.
    package var hasTemporaryInputs: Bool { !temporaryInputs.isEmpty }
    /// The names under which reports show those inputs; no file has such a path.
    package var temporaryInputs: Set<String> = []
    /// The index in `sample.nodes` of each node that responded, by name.
    package let nodeIndices: [NodeName: Int]
    /// Key counts by node name and slot, for the slots that were counted.
    package let slotKeys: [NodeName: [Int: Int]]
    /// The addresses of nodes that the operator has declared permanently lost; nil without `--gone`.
    package var lost: Set<NodeName>?
    /// The steps that have recently failed on these nodes, the newest first.
    package var failedSteps: [FailedStep] = []
    /// The recommendation to resume an interrupted change of these nodes; nil if there is no such change.
    package var unfinishedChange: NextStep?
    /// The backups that repairs on this host have made of writes which the masters lacked, the oldest first.
    package var backups: [KnownBackup] = []
    /// The nodes that a drain has cleared, and that may be stopped at any moment; a plain scan does not read them.
    package var leasedNodes: Set<NodeName> = []
    /// Those of `leasedNodes` for which a drain from another host or user has finished.
    package var nodesLeasedByOthers: Set<NodeName> = []
    /// The servers whose leases could not be read.
    package var nodesWithUnknownLease: Set<NodeName> = []
    /// Whether the datasets that replication IDs don't relate were compared; a plain scan does not compare them.
    package var hasComparedDatasets = false
    /// What the comparisons that were left out would have to do; a dry run only reads.
    package var unmetComparisonNeeds: [ComparisonNeed] = []
    /// Nil unless the slots were measured for a rebalance.
    package var slotSizes: SlotSizes?
    /// How suggested commands reach the host of a node.
    package var suggestedShell = HostAccess(.ssh(user: nil, config: nil))
    private let cache = Cache()

    private final class Cache: Sendable {
        let copies = Mutex<Copies?>(nil)
        let absentMembers = Mutex<[AbsentMemberFact]?>(nil)
        let outlook = Mutex<Outlook??>(nil)
    }

    /// Whether there is something to report: a node responded, returned an error, or logged why it can't serve.
    package var hasResult: Bool {
        let explainsStoppedServer = hosts.hasStoppedServerEvidence && !diagnosis.problems.isEmpty
        return explainsStoppedServer || sample.nodes.contains(where: \.isExamined)
    }

    /// The datasets of all nodes; those of `lost` nodes count as erased, unless their files were found.
    ///
    /// If the store can't be read, no dataset is known to contain another.
    package var copies: Copies {
        var copies = cache.copies.withLock { cached in
            if let cached { return cached }
            let stored = withWarningOnFailure("the datasets of the nodes can't be compared") {
                try store.read { database in try Copies(database, samples: sample.nodes) }
            }
            let loaded = stored ?? Copies()
            cached = loaded
            return loaded
        }
        guard let lost else { return copies }
        for node in lost where copies[node].place == .unknown { copies[node].erase() }
        return copies
    }

    /// Nil unless running nodes were queried; also nil, with a warning, if the store can't be read.
    package var outlook: Outlook? {
        cache.outlook.withLock { cached in
            if let cached { return cached }
            let loaded = withWarningOnFailure("the users and settings of the nodes can't be compared") {
                try store.read { database in try Outlook(database, authentication: AuthenticationModel(database)) }
            }
            cached = .some(loaded)
            return loaded
        }
    }

    /// The datasets between which only the comparison of a repair can decide; empty once a repair has compared them.
    package var undecidedPairs: [DatasetPair] {
        hasComparedDatasets ? [] : copies.uncomparedPairs.filter(\.isUndecided)
    }

    /// The rows of `absent_member`, sorted by host; empty, with a warning, if the store can't be read.
    package var absentMembers: [AbsentMemberFact] {
        cache.absentMembers.withLock { cached in
            if let cached { return cached }
            cached = withWarningOnFailure("the unresponsive nodes can't be classified") {
                try store.read { database in try AbsentMemberDerivation.derive(from: database) }
            }
            return cached ?? []
        }
    }

    package init(
        kind: Kind = .live,
        store: FactStore,
        diagnosis: Diagnosis,
        sample: LiveSample,
        hosts: HostSample = HostSample(),
        started: String,
        targets: [String],
        seconds: Double,
        snapshot: Snapshot? = nil
    ) {
        self.kind = kind
        self.store = store
        self.diagnosis = diagnosis
        self.sample = sample
        self.hosts = hosts
        vault = sample.vault
        self.started = started
        self.targets = targets
        self.seconds = seconds
        self.snapshot = snapshot
        slotKeys = sample.keyCountsByNodeAndSlot
        nodeIndices = sample.indicesOfAnsweredNodes
    }

    init(_ sources: Sources, scan: Scan, diagnosis: Diagnosis) throws {
        // For a snapshot, this row describes the original scan. A snapshot that was made in memory may lack it.
        let run = try scan.store.run()
        var targets = sources.targets(discoveredFrom: scan.seeds)
        if sources.snapshot != nil, let run { targets = run.targets.split(separator: " ").map(String.init) }
        self.init(
            kind: run.flatMap { Kind(rawValue: $0.kind) } ?? .live,
            store: scan.store,
            diagnosis: diagnosis,
            sample: scan.sample,
            hosts: scan.hosts,
            started: run?.started ?? "unknown",
            targets: targets,
            seconds: (sources.access.clock.now - sources.startInstant) / .seconds(1),
            snapshot: sources.snapshot
        )
        if let hosts = sources.access.hosts, hosts.containers == nil { suggestedShell = hosts }
        if let inputs = sources.inputs { temporaryInputs = Set(inputs.copies.values) }
    }
}

extension LiveSample {
    fileprivate var keyCountsByNodeAndSlot: [NodeName: [Int: Int]] {
        var counts: [NodeName: [Int: Int]] = [:]
        for count in slotKeys { counts[count.node, default: [:]][count.slot] = count.keys }
        return counts
    }

    fileprivate var indicesOfAnsweredNodes: [NodeName: Int] {
        var indices: [NodeName: Int] = [:]
        for (index, node) in nodes.enumerated() where node.state == .answered {
            let isFirstOfItsName = indices[node.name] == nil
            if isFirstOfItsName { indices[node.name] = index }
        }
        return indices
    }
}
