import ClusterModel
import Platform

/// Where a node keeps its data, according to its settings.
package struct DataDirectory: Sendable {
    /// The absolute path of the data directory.
    package var directory: String
    var rdbName = "dump.rdb"
    var aofName = "appendonly.aof"
    /// Directory of the AOF's parts from 7.0 on.
    var aofDirectoryName = "appendonlydir"
    /// Whether `appendonly` is on; nil if unknown.
    package var writesAOF: Bool?
    /// Whether the server keeps its AOF in a directory (7.0 on); nil if its version is not known.
    var hasAOFDirectory: Bool?

    init(directory: String) { self.directory = directory }

    /// Reads the locations from a config file, falling back to the server's defaults.
    package init(_ config: ConfigSample) {
        directory = config.dataDirectory
        rdbName = config.text("dbfilename") ?? rdbName
        aofName = config.text("appendfilename") ?? aofName
        aofDirectoryName = config.text("appenddirname") ?? aofDirectoryName
        writesAOF = config.text("appendonly").map { $0.lowercased() == "yes" } ?? (config.isComplete ? false : nil)
        if let release = config.release {
            hasAOFDirectory = release.version.number >= 70_000
        } else if config.text("appenddirname") != nil {
            // An older server would not start with this setting.
            hasAOFDirectory = true
        }
    }

    package var rdb: String { FilePath.absolute(rdbName, in: directory) }
    /// The AOF path before 7.0.
    var aof: String { FilePath.absolute(aofName, in: directory) }
    package var aofDirectory: String { FilePath.absolute(aofDirectoryName, in: directory) }
    var manifest: String { FilePath.absolute(aofName + ".manifest", in: aofDirectory) }
}
