import ClusterModel
import Facts
import Platform

/// A directory that holds a partial copy of a host's root file system.
struct HostDirectory {
    private let files: FileTree
    private let name: String

    /// Returns the host directories at or inside a directory.
    static func all(in directory: String) -> [HostDirectory] {
        let here = FileTree()
        let inner = here.entries(in: directory).filter(\.isDirectory).map { "\(directory)/\($0.name)" }.sorted()
        return ([directory] + inner).filter { root in
            here.isDirectory(root + "/etc") && ["/var", "/proc", "/data"].contains { here.isDirectory(root + $0) }
        }.map(HostDirectory.init)
    }

    private init(_ root: String) {
        files = FileTree(root)
        name = files.line("/etc/hostname") ?? FilePath.name(of: root)
    }

    /// The config files of its servers, each with the address that the cluster knows it by.
    var configs: [ConfigSample] {
        ConfigFinder.usualConfigs(files).map { path in
            var config = ConfigSample(path, files: files)
            guard config.isReadable, let port = config.port else { return config }
            let own = NodesConfSample(config)?.members.first(where: \.isSelf)?.address
            let isKnown = own.flatMap { Endpoint($0) }.map { !$0.isOnlyLocal && !$0.host.isEmpty } ?? false
            config.runningNode = isKnown ? own.map(NodeName.init) : NodeName(Endpoint(host: name, port: port))
            return config
        }
    }
}
