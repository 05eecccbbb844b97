import ClusterModel
import Derivations
import Diagnosis
import Examination
import RuleFormat
import Samples

/// What a full sync does to the server that sends it, besides the fork.
struct SyncEffect {
    /// Whether it replaces the server's RDB file.
    let writesFile: Bool
    /// What may lose data, and so needs the operator's consent.
    private(set) var harms: [BackupObstacle] = []

    init(on node: NodeSample, in examination: Examination) {
        let setting = node.config?["repl-diskless-sync"]?.text
        writesFile = setting != "yes"
        guard let server = ServerState(node) else { return }
        if server.evictsForBacklog { harms.append(.backlogEvicts(node.name)) }
        guard writesFile else { return }
        let copy = examination.copies[node.name]
        let isFlushed = server.keys == 0 && (copy.process?.flushes ?? 0) > 0
        // Syncs are diskless by default from 7.0 on.
        let probablyWritesFile = setting != nil || (server.version?.number ?? 0) < 70_000
        if let finding = examination.diagnosis.blockers.first(where: { $0.blocks(.save) }) {
            harms.append(.overwritesFile(node.name, rule: finding.rule.id))
        } else if copy.unloadedFile == .rdb || isFlushed && copy.files.rdbHasKeys {
            harms.append(.overwritesFile(node.name, rule: nil))
        } else if probablyWritesFile, Self.mayHaveSkippedFile(copy) {
            harms.append(.mayOverwriteFile(node.name))
        } else if server.hasSettings, !server.hasSavePoints, !server.writesAOF {
            let deletesFile = server.value(of: "rdb-del-sync-files") == "yes"
            let hasFile = Self.hasFile(server, copy: copy, deletesSyncFiles: deletesFile)
            if deletesFile, hasFile { harms.append(.deletesFile(node.name)) }
            if !deletesFile, !hasFile, !server.savesRDB { harms.append(.createsFile(node.name)) }
        }
    }

    /// Whether a master has started empty with an AOF, and so has ignored any RDB file, which nobody has looked for.
    private static func mayHaveSkippedFile(_ copy: DataCopy) -> Bool {
        guard let process = copy.process, copy.files.facts.isEmpty else { return false }
        return process.isMaster && process.writesAOF && process.loaded == .nothing && !process.mayHaveSaved
    }

    /// Without access to the host, INFO has to show whether the server has an RDB file.
    private static func hasFile(_ server: ServerState, copy: DataCopy, deletesSyncFiles: Bool) -> Bool {
        guard copy.files.facts.isEmpty else { return copy.files.rdb != nil }
        if deletesSyncFiles { return copy.process?.loaded == .rdb && !server.info.isPositive("sync_full") }
        // A replica stores the file of its own full sync.
        let hasReceivedFile = copy.process?.hasSynced == true && server.value(of: "repl-diskless-load") == "disabled"
        return copy.hasOwnRDB || hasReceivedFile
    }
}
