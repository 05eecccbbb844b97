package import ClusterModel
import Foundation
import Platform

/// Where a lab lives: `lab.json` and one directory per node, named by its port as in the tutorial.
package struct LabDirectory: Sendable, Hashable {
    /// Absolute, without symbolic links, because `/proc/PID/cwd` is compared with it.
    package let path: String

    package init(_ path: String) {
        let expanded = (path as NSString).expandingTildeInPath
        self.path = URL(fileURLWithPath: expanded).resolvingSymlinksInPath().standardizedFileURL.path
    }

    /// `$XDG_STATE_HOME/rcdoctor/lab`, or the same below `~/.local/state`.
    package static func standard(environment: [String: String]? = nil) -> LabDirectory {
        let environment = environment ?? Environment.variables
        let state = environment["XDG_STATE_HOME"].flatMap { $0.hasPrefix("/") ? $0 : nil }
        let home = environment["HOME"] ?? NSHomeDirectory()
        return LabDirectory((state ?? home + "/.local/state") + "/rcdoctor/lab")
    }

    package var record: String { path + "/lab.json" }
    package func node(_ port: Int) -> String { "\(path)/\(port)" }
    package func config(_ port: Int) -> String { node(port) + "/redis.conf" }
    package func log(_ port: Int) -> String { node(port) + "/redis.log" }

    /// The tasks of the development tool's background processes, which exit when this directory is removed.
    package var helpers: String { path + "/helpers" }

    var exists: Bool { FileManager.default.fileExists(atPath: path) }
    package var hasRecord: Bool { FileManager.default.fileExists(atPath: record) }

    /// Makes the directories and writes the configuration of nodes that have none yet.
    func prepare(_ ports: LabPorts, kind: LabKind = .cluster, server: String) throws(LabError) {
        for port in ports.all {
            try LabFile.makeDirectory(node(port))
            if !FileManager.default.fileExists(atPath: config(port)) {
                try LabFile.write(kind.config(port: port, of: ports, server: server), to: config(port))
            }
        }
    }

    /// Throws if a node directory already exists and does not belong to the lab.
    func checkUnclaimed(_ ports: LabPorts) throws(LabError) {
        guard !hasRecord else { return }
        if let foreign = ports.all.map(node).first(where: { FileManager.default.fileExists(atPath: $0) }) {
            throw LabError.notALab(path: foreign)
        }
    }

    /// Removes only the lab's own files, and then the directory if it is empty.
    func remove(_ ports: LabPorts) throws(LabError) {
        for port in ports.all { try LabFile.remove(node(port)) }
        try LabFile.remove(helpers)
        try LabFile.remove(path + "/undo.json")
        try LabFile.remove(record)
        rmdir(path)
        if self == LabDirectory.standard() { rmdir((path as NSString).deletingLastPathComponent) }
    }

    /// The password that a node will have after a restart.
    package func password(_ port: Int) -> Secret? { secret("requirepass", port: port) }

    /// A password from a node's config file; nil if it is missing or empty.
    func secret(_ name: String, port: Int) -> Secret? {
        guard let data = FileManager.default.contents(atPath: config(port)) else { return nil }
        guard let secret = ConfigFile(bytes: data).value(of: name)?.secret else { return nil }
        return secret.isEmpty ? nil : secret
    }
}
