import ClusterModel
import Diagnosis
import Examination
import Facts
import Localization
import Nodes
import RepairExecution
import Samples

/// What earlier scans, watches and repairs on this host contribute to an examination, and what it leaves for later ones.
struct EarlierRuns {
    private let repairs = RepairHistory()

    /// What the saved scans and the histories of watches have recorded about servers.
    static func serverHistory(examinesHost: Bool) -> ServerHistory {
        var history = ServerHistory()
        history.knownServers = ScanStore.knownServers
        history.recordedGroups = ScanStore.recordedGroups
        history.restores = RepairHistory().completedRestores
        history.lostNodes = ScanStore.lostNodes(alsoOnThisHost: examinesHost, watched: HistoryCommand.addresses)
        return history
    }

    /// Adds the members of interrupted handovers, and the nodes of the last scan in case the targets are down.
    ///
    /// - Parameter keepsTargets: whether targets that are down remain seeds when those nodes are tried.
    func completing(_ given: Sources, keepsTargets: Bool) -> Sources {
        var sources = given
        if sources.memory == nil { sources.memory = .persistent() }
        sources.history.lostNodes.knownMembers.formUnion(repairs.handoverMembers(near: sources.seeds))
        sources.history.fallback = .lastScan(
            neighbors: ScanStore.neighbours(of:),
            keepsTargets: keepsTargets,
            announce: Self.announceFallback
        )
        return sources
    }

    /// The servers that a recent repair has declared lost.
    func lostNodes(near sources: Sources) -> Set<Endpoint> {
        // The addresses of containers are reassigned.
        sources.access.containers == nil ? repairs.recentlyLost(near: sources.seeds) : []
    }

    /// Records the visit to running nodes, and adds their unfinished repairs and their backups to the examination.
    func exchangeRecords(with examination: inout Examination, of sources: Sources) async {
        RecentClusters.record(sources.seeds, nodes: examination.sample.nodes)
        repairs.add(to: &examination)
        await BackupRecords().add(to: &examination, access: sources.access)
    }

    /// Records the visit if config files were examined.
    static func recordFiles(of examination: Examination) {
        guard examination.kind == .files, examination.snapshot == nil else { return }
        // The configured addresses connect the files with a later scan of their running servers.
        let configFiles = examination.diagnosis.collection.filter { $0.collector == .configFile }
        RecentClusters.record(examination.targets + configFiles.map(\.node.text))
    }

    private static func announceFallback(failed: [NodeSample], others: [Endpoint]) {
        let addresses = others.map(\.description).joined(separator: " ")
        let fallback = Language.current.localized("Trying other nodes from the last scan: ") + addresses
        Output.error("rcdoctor: " + FailedTargets.reasons(failed) + FailedTargets.newLine + fallback)
    }
}
