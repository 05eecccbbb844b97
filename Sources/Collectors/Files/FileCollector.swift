import ClusterModel
import Facts

/// Reads the config files and related files of nodes, running or not.
///
/// The formats are those of `redis.conf`, `nodes.conf`, ACL, RDB and AOF files and server logs, parsed in
/// `ClusterModel`. It throws ``FileExaminationError`` if the arguments lead to no config file; trouble with a single
/// file becomes a fact.
package struct FileCollector: Sendable {
    let configs: [ConfigSample]
    /// The folders and files that were named.
    package let targets: [String]

    /// Takes config files, and folders in which to look for them.
    ///
    /// Throws `FileExaminationError` if no config file could be read.
    package init(files: [String], folders: [String]) throws(FileExaminationError) {
        targets = folders + files
        let tree = FileTree(at: .own)
        var seen: Set<String> = []
        let machines = folders.map(MachineFolder.all)
        let plain = zip(folders, machines).filter { $1.isEmpty }.map(\.0)
        let paths = files + plain.flatMap { ConfigFinder.files(below: $0, in: tree) }
        let found =
            Self.placed(paths.filter { seen.insert(tree.identity($0)).inserted }.map { ConfigSample($0, files: tree) })
            + machines.joined().flatMap(\.configs)
        let foreign = found.filter { $0.isReadable && Kvrocks.owns($0) }.map(\.file)
        configs = found.filter { !foreign.contains($0.file) }
        guard !configs.contains(where: \.isReadable) else { return }
        let reasons =
            foreign.prefix(1).map { "\($0) belongs to Kvrocks. \(Kvrocks.reason)" }
            + configs.compactMap { $0.lines.trouble?.description }
        throw FileExaminationError(
            description: reasons.isEmpty
                ? "no config file under \(targets.joined(separator: " ")). A node's file is called redis.conf or "
                    + "valkey.conf, or has a port or cluster-enabled directive; name it with --conf FILE."
                : reasons.joined(separator: "\n          ")
        )
    }

    /// Tells machines apart where the files themselves do not: by the address in nodes.conf, or by their folders if
    /// most use the same port and so can't share a machine.
    private static func placed(_ configs: [ConfigSample]) -> [ConfigSample] {
        let ports = configs.reduce(into: [Int: Int]()) { if let port = $1.port { $0[port, default: 0] += 1 } }
        let folders = configs.map { $0.file.split(separator: "/").map(String.init) }
        let shared = folders.first.map { first in
            first.indices.first { place in folders.contains { $0.count <= place || $0[place] != first[place] } } ?? 0
        }
        return zip(configs, folders).map { config, path in
            guard config.isReadable, config.boundHost == nil else { return config }
            var config = config
            let own = NodesConfSample(config)?.members.first(where: \.isSelf)?.address.flatMap { Endpoint($0) }
            if let own, !own.isOnlyLocal, !own.host.isEmpty {
                config.machine = own.host
            } else if !config.isOnlyLocal, config.text("cluster-announce-ip") == nil, configs.count > 2,
                config.port.flatMap({ ports[$0] }) ?? 0 > configs.count / 2, let shared
            {
                config.machine = path[shared].replacing(".conf", with: "")
            }
            return config
        }
    }

    /// Records the collectors that need a running node.
    ///
    /// - Parameter answered: those that its files replace.
    static func unasked(_ config: ConfigSample, but answered: [CollectorName] = []) -> [CollectionFact] {
        CollectorName.live.filter { !answered.contains($0) }.map {
            CollectionFact(node: config.node, collector: $0, status: .notAsked)
        }
    }
}

/// Config files that could not be examined at all.
package struct FileExaminationError: Error, CustomStringConvertible {
    package let description: String
}
