import Deployment
import Examination
import Gate

/// The files from which a restart could bring old keys back to a node that joins or leaves a cluster.
///
/// CLUSTER RESET empties only the memory of a replica, and FLUSHALL leaves the RDB file unless there are save points.
/// A file that the server has neither loaded nor written is not counted: it may be the last one with some keys.
struct OldDataFiles {
    private let node: Server
    private let dataset: DataCopy

    init(of node: Server, in examination: Examination) {
        self.node = node
        dataset = examination.deployment.copies[node.name]
    }

    /// The files that the node must write again before it gets keys.
    ///
    /// An RDB file that it would load at its next start is included even if it is foreign, so that the gate objects.
    var harmful: [DataFile] {
        let wouldLoadForeignFile = !writesAOF && dataset.unloadedFile == .rdb
        return wouldLoadForeignFile ? [.rdb] : removable
    }

    /// The node's own files that may have keys.
    var removable: [DataFile] {
        let mayAOFHaveKeys = writesAOF && node.aofSize ?? .max > DataFiles.emptyBytes
        return (mayAOFHaveKeys ? [.aof] : []) + (mayOwnRDBHaveKeys ? [.rdb] : [])
    }

    /// Whether a client has made this process write the file, and nothing shows that keys were removed later.
    func hasWrittenOnRequest(_ file: DataFile) -> Bool {
        let isOutdated = file == .rdb && node.hasUnsavedWrites
        return !isOutdated && node.calls(of: [file.command.lowercased()]) > 0
    }

    private var writesAOF: Bool { dataset.process?.writesAOF == true }

    private var mayOwnRDBHaveKeys: Bool {
        guard let process = dataset.process, dataset.unloadedFile != .rdb else { return false }
        // A node with keys may reach a save point before it has left.
        if node["save"]?.isEmpty == false, !dataset.isEmpty, !writesAOF { return true }
        let wasDirectoryRead = !dataset.files.facts.isEmpty
        if wasDirectoryRead, !dataset.files.rdbHasKeys { return false }
        let mayHaveLoadedFile = !writesAOF && (wasDirectoryRead || process.loaded == .unknown && hasBeenFlushed)
        return dataset.hasOwnRDB || hasFileFromSync || mayHaveLoadedFile
    }

    private var hasBeenFlushed: Bool { node.calls(of: ["flushall", "flushdb"]) > 0 }

    private var hasFileFromSync: Bool {
        guard dataset.process?.hasSynced == true || dataset.wasPromoted else { return false }
        // With on-empty-db, only the first sync is certain to be diskless.
        let isDiskless = ["swapdb", "flushdb", "flush-before-load"].contains(node["repl-diskless-load"])
        return !isDiskless
    }
}
