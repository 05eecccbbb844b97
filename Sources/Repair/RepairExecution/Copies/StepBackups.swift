import ClusterModel
import Deployment
import Examination
import Gate
import Hosts
import Platform
import RESP
import RepairPlanning

/// Saves the datasets that the steps of a repair endanger, and records the backups.
struct StepBackups: Sendable {
    let records: BackupRecords
    private let connections: RepairConnections
    private let journal: Journal
    private let hosts: HostSample
    private let cluster: ClusterIdentity

    init(connections: RepairConnections, examination: Examination, journal: Journal) {
        self.connections = connections
        self.journal = journal
        records = BackupRecords(in: journal.backupDirectory)
        hosts = examination.hosts
        cluster = ClusterIdentity(examination)
    }

    /// - Parameter number: that of the step in the journal.
    func save(
        _ copy: DataCopy,
        under verdict: Gate.Verdict,
        for step: RepairStep,
        number: Int,
        during pause: WritePause?
    )
        async throws(RepairError) -> SavedBackup
    {
        var backup: SavedBackup
        do throws(RepairError) {
            if copy.place == .memory {
                backup = try await saveKeys(of: copy, number: number, during: pause)
            } else {
                backup = try await saveFiles(of: copy, number: number)
            }
            if step.parameters.backsUpDataFiles { backup.slots = try await migratedSlots(of: copy.node) }
        } catch {
            throw .backup(.failed(copy.node, cause: error))
        }
        // What the node has in memory says nothing about its file.
        backup.loss = backup.slots == nil ? verdict.loss(of: copy) : .unknown
        let record = BackupRecord(backup, of: copy, in: cluster)
        if record.hasLostWrites || verdict.undecidedNodes.contains(copy.node) { records.add(record) }
        // If the failure persists, the next write to the journal stops the repair.
        withWarningOnFailure("the backup \(backup.path) could not be recorded in the journal") {
            try journal.append(journal.entry(saved: backup, step: number))
        }
        return backup
    }

    private func saveKeys(of copy: DataCopy, number: Int, during pause: WritePause?) async throws(RepairError)
        -> SavedBackup
    {
        let origin = BackupFile.Origin(node: copy.node, cluster: cluster)
        let writer = BackupWriter(connections: connections, origin: origin, pause: pause)
        do {
            return try await writer.save(to: journal.copyPath(step: number, node: copy.node), estimate: copy.bytes ?? 0)
        } catch {
            // A replica of Redis does not know which slots its master imports, so no command reads their keys.
            guard error.isAboutForeignSlots, copy.process?.isMaster == false, hosts.canAccessHost(of: copy.node) else {
                throw error
            }
            try await DataFileWriter(node: copy.node, connections: connections).write(.rdb)
            return try await saveFiles(of: copy, number: number)
        }
    }

    private func saveFiles(of copy: DataCopy, number: Int) async throws(RepairError) -> SavedBackup {
        let name = journal.copyName(step: number, node: copy.node)
        return try await connections.save(copy, as: name, executable: hosts.executable(of: copy.node))
    }

    /// The slots whose keys may have left the node's shard: those of other shards, and those that it is migrating.
    private func migratedSlots(of node: NodeName) async throws(RepairError) -> SlotSet {
        let view = try await connections.view(of: node)
        let master = view.nodes.first { $0.id == view.myself?.masterID } ?? view.myself
        let open = SlotSet(slots: view.myself?.openSlots.map(\.slot) ?? [])
        return SlotSet.all.subtracting(master?.slots ?? SlotSet()).union(open)
    }
}

extension RepairError {
    fileprivate var isAboutForeignSlots: Bool {
        switch self {
        case .backup(.keysInForeignSlot), .backup(.hiddenKeys): true
        default: false
        }
    }
}
