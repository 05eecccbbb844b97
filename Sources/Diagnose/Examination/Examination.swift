package import ClusterModel
import ConfigFiles
package import Deployment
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

    /// Whether there is something to report: a node responded, returned an error, or logged why it can't serve.
    package var hasResult: Bool {
        let explainsStoppedServer = hosts.hasStoppedServerEvidence && !diagnosis.problems.isEmpty
        return explainsStoppedServer || sample.nodes.contains(where: \.isExamined)
    }

    /// The model that the derivations have built; nil if it has to be read from the store.
    private var derived: Deployment?
    private let model = Cached<Deployment>()

    /// Nil unless the derivations have built the model.
    package var listedServers: [Server]? { derived?.listed }

    /// The model of what was examined; if the store can't be read, it is empty, and so no dataset contains another.
    package var deployment: Deployment {
        var deployment = model.value {
            withWarningOnFailure("the servers and their datasets can't be compared", do: readDeployment) ?? Deployment()
        }
        if let lost { deployment.declareLost(lost) }
        deployment.scan.leasedNodes = leasedNodes
        deployment.scan.slotSizes = slotSizes
        return deployment
    }

    private func readDeployment() throws -> Deployment {
        var deployment = try store.read { db in
            var deployment = try derived ?? Deployment(db, samples: sample.nodes)
            try deployment.prepareForPlanning(db, sample: sample)
            return deployment
        }
        deployment.scan.isLive = kind == .live
        deployment.hosts.hasRemoteShell = commandLine.hasRemoteShell
        deployment.hosts.localNodes = hosts.localNodes
        deployment.hosts.containers = hosts.containers.mapValues {
            .init(host: $0.host, settingNames: $0.start.settingNames)
        }
        for node in sample.nodes where node.state != .answered {
            deployment.hosts.stopped[node.name] = hosts.stoppedServer(named: node.name)
            guard let config = hosts.config(ofStopped: node.name) else { continue }
            deployment.hosts.startableNodes.insert(node.name)
            if config.clusterEnabled == true { deployment.hosts.stoppedClusterNodes.insert(node.name) }
        }
        return deployment
    }

    /// The options with which printed commands reach the nodes.
    package var commandLine: ConnectionArguments { sample.commandLine }

    /// The datasets between which only the comparison of a repair can decide; empty once a repair has compared them.
    package var undecidedPairs: [DatasetPair] {
        hasComparedDatasets ? [] : deployment.copies.uncomparedPairs.filter(\.isUndecided)
    }

    package init(
        kind: Kind = .live,
        store: FactStore,
        diagnosis: Diagnosis,
        sample: LiveSample = LiveSample(),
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
    }

    init(_ sources: Sources, scan: Scan, diagnosis: Diagnosis, derived: Deployment?) throws {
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
        self.derived = derived
        if let hosts = sources.access.hosts, hosts.containers == nil { suggestedShell = hosts }
        if let inputs = sources.inputs { temporaryInputs = Set(inputs.copies.values) }
    }
}
