import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import RuleFormat

/// What a full sync does to the server that sends it, besides the fork.
struct SyncEffect {
    /// Whether it replaces the server's RDB file.
    let writesFile: Bool
    /// What may lose data, and so needs the operator's consent.
    private(set) var harms: [BackupObstacle] = []

    init(on node: Server, in examination: Examination) {
        let setting = node["repl-diskless-sync"]
        writesFile = setting != "yes"
        if node.evictsForBacklog { harms.append(.backlogEvicts(node.name)) }
        guard writesFile else { return }
        let copy = examination.deployment.copies[node.name]
        let isFlushed = node.keys == 0 && (copy.process?.flushes ?? 0) > 0
        // Syncs are diskless by default from 7.0 on.
        let probablyWritesFile = setting != nil || (node.version?.number ?? 0) < 70_000
        if let finding = examination.diagnosis.blockers.first(where: { $0.blocks(.save) }) {
            harms.append(.overwritesFile(node.name, rule: finding.rule.id))
        } else if copy.unloadedFile == .rdb || isFlushed && copy.files.rdbHasKeys {
            harms.append(.overwritesFile(node.name, rule: nil))
        } else if probablyWritesFile, Self.mayHaveSkippedFile(copy) {
            harms.append(.mayOverwriteFile(node.name))
        } else if node.hasAllSettings, !node.hasSavePoints, !node.writesAOF {
            let deletesFile = node["rdb-del-sync-files"] == "yes"
            let hasFile = Self.hasFile(node, copy: copy, deletesSyncFiles: deletesFile)
            if deletesFile, hasFile { harms.append(.deletesFile(node.name)) }
            if !deletesFile, !hasFile, !node.savesRDB { harms.append(.createsFile(node.name)) }
        }
    }

    /// Whether a master has started empty with an AOF, and so has ignored any RDB file, which nobody has looked for.
    private static func mayHaveSkippedFile(_ copy: DataCopy) -> Bool {
        guard let process = copy.process, copy.files.facts.isEmpty else { return false }
        return process.isMaster && process.writesAOF && process.loaded == .nothing && !process.mayHaveSaved
    }

    /// Without access to the host, INFO has to show whether the server has an RDB file.
    private static func hasFile(_ node: Server, copy: DataCopy, deletesSyncFiles: Bool) -> Bool {
        guard copy.files.facts.isEmpty else { return copy.files.rdb != nil }
        if deletesSyncFiles { return copy.process?.loaded == .rdb && node.fullSyncCount == 0 }
        // A replica stores the file of its own full sync.
        let hasReceivedFile = copy.process?.hasSynced == true && node["repl-diskless-load"] == "disabled"
        return copy.hasOwnRDB || hasReceivedFile
    }
}
