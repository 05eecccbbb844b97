import Derivations
import Facts
import Platform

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
            let name = FilePath.name(of: manifest.path).dropLast(".manifest".count)
            config = "appendonly yes\nappenddirname aof\nappendfilename \"\(name)\"\n"
        } else {
            guard let file = files.aofData.first else { return nil }
            parts = [file]
            config = "appendonly yes\nappendfilename \"\(FilePath.name(of: file.path))\"\n"
        }
    }
}
