package import ClusterModel
import Deployment
package import Examination
package import Foundation
import Gate
import HostAccess
package import Nodes
import Platform
import RESP
import RepairPlanning
import Samples

/// Remembers the backups of writes that the masters lacked, so that later commands can recommend their restore.
///
/// Each such backup has a JSON file in the directory of the backups. A scan reads only these files, and no keys.
package struct BackupRecords: Sendable {
    private static let suffix = ".json"
    private static let format = StoredFormat(version: 1)

    private let directory: URL?

    /// - Parameter directory: without one, nothing is remembered.
    package init(in directory: URL? = StateDirectory.url()?.appending(path: "copies")) { self.directory = directory }

    /// Sets `Examination.backups`, and updates the records with what the examination shows.
    package func add(to examination: inout Examination, access: ClusterAccess) async {
        var backups: [KnownBackup] = []
        for (path, var record) in all where record.belongs(to: examination) {
            let wasPrecaution = examination.sample.nodes.compactMap(\.info).contains(where: record.isContinued)
            // Asking a remote host takes time, and a restored backup is not recommended anyway.
            let shell = record.isRestored ? nil : access.hosts
            if await isDeleted(record.backup, shell: shell, routes: access.routes) || wasPrecaution {
                unlink(path)
                continue
            }
            let original = record.original(in: examination)
            // The operator has decided against a dataset that is not known to have lost writes.
            if original != .intact, !record.hasLostWrites {
                if original == .lost { unlink(path) }
                continue
            }
            if original == .lost, !record.isOverwritten {
                record.isOverwritten = true
                write(record, to: path)
            }
            let needsShell = record.backup.isRemote && access.hosts == nil
            let prefixOption = record.prefixForSkippedKeys.map { ["--prefix", ShellWord.quoted($0)] } ?? []
            var backup = KnownBackup(
                node: record.backup.node,
                location: record.backup.location,
                options: record.backup.restoreOptions + prefixOption + (needsShell ? ["--ssh"] : []),
                original: original ?? .lost,
                isCurrent: original == .intact
                    && record.hasSameData(asReplica: examination.deployment.copies[record.backup.node]),
                isRestored: record.isRestored
            )
            backup.prefixForSkippedKeys = record.prefixForSkippedKeys
            backups.append(backup)
        }
        examination.backups = backups
    }

    /// Records that the examined deployment has all keys of a backup.
    ///
    /// - Parameter slots: the slots that were restored; nil for all.
    package func markRestored(_ location: String, slots: SlotSet?, in examination: Examination) {
        update(location, slots: slots, in: examination) { $0.isRestored = true }
    }

    /// Records that a restore has skipped keys whose values differ, so that the next step restores them under a prefix.
    package func markSkippedKeys(in location: String, slots: SlotSet?, prefix: String, in examination: Examination) {
        update(location, slots: slots, in: examination) { $0.prefixForSkippedKeys = prefix }
    }

    /// Whether a repair has made this backup, and its keys have not been restored yet.
    package func awaitsRestore(_ location: String, in examination: Examination) -> Bool {
        records(of: location, in: examination).contains { !$0.record.isRestored }
    }

    private func records(of location: String, in examination: Examination) -> [(path: String, record: BackupRecord)] {
        let files = FileTree()
        return all.filter { _, record in
            let backup = record.backup
            // The operator may have named the backup by another path, or on its own host.
            let isNamed = backup.location == location || files.identity(backup.path) == files.identity(location)
            return isNamed && record.belongs(to: examination)
        }
    }

    private func update(
        _ location: String,
        slots: SlotSet?,
        in examination: Examination,
        change: (inout BackupRecord) -> Void
    ) {
        for (path, var record) in records(of: location, in: examination) {
            guard (record.backup.slots ?? .all).subtracting(slots ?? .all).isEmpty else { continue }
            change(&record)
            write(record, to: path)
        }
    }

    /// Adds a record, which replaces those of earlier backups of the same dataset.
    func add(_ record: BackupRecord) {
        guard let directory else { return }
        let older = all.filter { record.supersedes($0.record) }
        var record = record
        record.isRestored = older.contains { $0.record.isRestored && record.hasSameData(as: $0.record) }
        let name = URL(fileURLWithPath: record.backup.path).lastPathComponent
        guard write(record, to: directory.appending(path: name + Self.suffix).path) else { return }
        for (path, _) in older { unlink(path) }
    }

    /// Forgets the backups whose data a step has promoted; a later failover would remove the evidence for that.
    func forgetPromoted(by step: RepairStep, connections: RepairConnections) async {
        guard step.action.replacesMaster, case let records = all, !records.isEmpty else { return }
        for condition in step.postconditions where condition.kind == .isMaster {
            // If the query fails, the next scan decides.
            let reply = try? await connections.send(RESPCommand("INFO", "replication"), to: condition.node)
            let info = InfoText(reply?.string ?? "")
            for (path, record) in records where record.isContinued(by: info) { unlink(path) }
        }
    }

    /// The records, the oldest first.
    private var all: [(path: String, record: BackupRecord)] {
        guard let directory else { return [] }
        let records = StateDirectory.stems(in: directory, suffix: Self.suffix).compactMap { stem in
            let path = directory.appending(path: stem + Self.suffix).path
            return withWarningOnFailure("the record of a backup, \(path), can't be read") {
                (path, try Self.format.read(BackupRecord.self, from: path))
            }
        }
        return records.sorted { $0.1.savedAt < $1.1.savedAt }
    }

    /// - Returns: false, after a warning, if the record can't be written.
    @discardableResult
    private func write(_ record: BackupRecord, to path: String) -> Bool {
        let isWritten = withWarningOnFailure("the state of the backup \(record.backup.location) can't be saved") {
            try StateDirectory.create(URL(fileURLWithPath: path).deletingLastPathComponent())
            try SafeFile.write(try Self.format.encode(record), to: path, mode: 0o600)
            return true
        }
        return isWritten ?? false
    }

    /// Whether the backup is known not to exist; a host that can't be asked may still have it.
    private func isDeleted(_ backup: SavedBackup, shell: HostAccess?, routes: Routes) async -> Bool {
        guard backup.isRemote else { return access(backup.path, F_OK) != 0 && errno == ENOENT }
        guard let shell, let node = backup.node.endpoint else { return false }
        let query = ShellQuery.end(of: backup.path, count: 1)
        let replies = try? await shell.call([query], at: node, routes: routes, within: shell.timeout)
        return replies?.first?.text.contains("No such file or directory") == true
    }
}
