import ClusterModel
import Deployment
import Examination
import Foundation
import Gate
import RepairPlanning
import Samples

/// What is known about a backup of writes that the masters lacked, or of a dataset that awaits a decision; see ``BackupRecords``.
struct BackupRecord: Codable, Sendable {
    let backup: SavedBackup
    let cluster: ClusterIdentity
    var savedAt = Date.now
    /// The position of the dataset in its replication stream; nil if it has none.
    let replicationID: String?
    let offset: Int?
    /// Whether the dataset was that of a running server.
    let isFromMemory: Bool
    let wasMaster: Bool
    /// Set once a scan has seen that the node no longer has the dataset.
    var isOverwritten: Bool
    var isRestored = false
    /// Set once a restore has skipped keys whose values differ.
    var prefixForSkippedKeys: String?

    /// Whether the dataset is known to have had writes that the masters lacked.
    var hasLostWrites: Bool { backup.loss == .certain || backup.slots != nil }

    init(_ backup: SavedBackup, of copy: DataCopy, in cluster: ClusterIdentity) {
        self.backup = backup
        self.cluster = cluster
        replicationID = copy.position?.id
        offset = copy.position?.offset
        isFromMemory = copy.place == .memory
        wasMaster = copy.process?.isMaster == true
        // The keys of these slots had left the node's memory before the backup.
        isOverwritten = backup.slots != nil
    }

    /// Whether both are backups of one dataset, which has not changed in between.
    func hasSameData(as other: BackupRecord) -> Bool {
        let isSameSource = backup.node == other.backup.node && cluster.sharesMembers(with: other.cluster)
        let isSamePosition = replicationID == other.replicationID && offset == other.offset
        // The offset of a master without a backlog does not advance.
        return isSameSource && isSamePosition && !wasMaster && backup.bytes == other.backup.bytes
    }

    /// Whether this is a backup of a running replica that has received nothing since.
    func hasSameData(asReplica copy: DataCopy) -> Bool {
        guard isFromMemory, !wasMaster, copy.process?.isMaster == false, let position = copy.position else {
            return false
        }
        return position.id == replicationID && position.offset == offset
    }

    /// Whether this is a later backup of the same running dataset.
    func supersedes(_ older: BackupRecord) -> Bool {
        let isSameStream = replicationID != nil && replicationID == older.replicationID
        let isContinued = isFromMemory && older.isFromMemory && !older.isOverwritten && isSameStream
        return hasSameData(as: older) || backup.node == older.backup.node && isContinued
    }

    /// Whether the backup came from the examined deployment.
    func belongs(to examination: Examination) -> Bool {
        guard cluster.isReplaced(in: examination) else { return true }
        // Outside of a cluster, no ID survives a restart of all servers, so only the address is left.
        let servers = examination.sample.nodes.filter { $0.info != nil }
        return examination.sample.nodes.contains { $0.name == backup.node }
            && servers.allSatisfy { $0.nodes == nil && $0.info.map(hasStartedSinceBackup) == true }
    }

    /// Whether a master was promoted or started with this dataset, so that the backup was only a precaution.
    func isContinued(by info: InfoText) -> Bool {
        guard backup.slots == nil, info["role"] == "master", let replicationID, let offset else { return false }
        return info["master_replid2"] == replicationID && (info.integer("second_repl_offset") ?? -1) > offset
    }

    /// What has become of the dataset; nil if the examination does not show that.
    func original(in examination: Examination) -> KnownBackup.Original? {
        if isOverwritten { return .lost }
        guard let node = examination.sample.nodes.first(where: { $0.name == backup.node }) else { return nil }
        guard let info = node.info else { return isFromMemory ? nil : .intact }
        let copy = examination.deployment.copies[node.name]
        let isInSameStream = info["master_replid"] == replicationID
        if info["role"] == "master" {
            // A master changes its ID when it creates or frees its backlog, but has a second ID only after a promotion.
            let wasNeverDemoted = wasMaster && !copy.wasPromoted && !hasStartedSinceBackup(info)
            return isInSameStream || wasNeverDemoted ? .intact : .lost
        }
        if info["master_link_status"] == "up" {
            // A partial sync keeps the keys that clients have written to a replica.
            let hasOwnKeys = copy.master.map { examination.deployment.copies[$0].lacksWrites(of: copy) } == true
            return isInSameStream && hasOwnKeys ? .intact : .lost
        }
        guard isInSameStream || !isFromMemory else { return .lost }
        return examination.hasAcceptedSync(of: node.name) ? .awaitingSync : .intact
    }

    private func hasStartedSinceBackup(_ info: InfoText) -> Bool {
        info.integer("uptime_in_seconds").map { Double($0) + 1 < Date.now.timeIntervalSince(savedAt) } ?? false
    }
}

extension ClusterIdentity {
    fileprivate func sharesMembers(with other: ClusterIdentity) -> Bool {
        !Set(members).isDisjoint(with: other.members)
    }
}
