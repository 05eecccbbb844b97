import Deployment
import Facts
import Platform
import RESP
import SavedData

/// The files from which a server can load one dataset.
struct DataFileSet {
    /// The RDB file, or the parts of the AOF in the order of loading.
    let parts: [DataFileFact]
    /// Nil for an RDB file, and for an AOF from before 7.0.
    let manifest: DataFileFact?
    /// The config file for a server that runs on a copy of these files.
    let config: String

    var all: [DataFileFact] { [manifest].compactMap(\.self) + parts }

    /// Nil if the files were not found.
    init?(rdbIn files: DataFiles) {
        guard let rdb = files.facts.first(where: { $0.kind == "rdb" }) else { return nil }
        parts = [rdb]
        manifest = nil
        config = "dbfilename \"\(FilePath.name(of: rdb.path))\"\n"
    }

    init?(aofIn files: DataFiles) {
        manifest = files.aof.first { $0.kind == "aof-manifest" }
        if let manifest {
            parts = files.aofData.filter { $0.kind != "aof" }
            config = Self.config(forAOFAt: manifest.path)
        } else {
            guard let file = files.aofData.first else { return nil }
            parts = [file]
            config = Self.config(forAOFAt: file.path)
        }
    }

    /// - Parameter path: the manifest of the AOF, or its only file.
    static func config(forAOFAt path: String) -> String {
        let hasManifest = path.hasSuffix(SavedAOF.manifestSuffix)
        let name = FilePath.name(of: path).dropLast(hasManifest ? SavedAOF.manifestSuffix.count : 0)
        let quoted = RESPCommand.Argument.text(String(name))
        return "appendonly yes\n" + (hasManifest ? "appenddirname aof\n" : "") + "appendfilename \(quoted)\n"
    }
}
