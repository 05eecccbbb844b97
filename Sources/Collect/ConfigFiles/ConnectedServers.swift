import ClusterModel
import Facts

/// Splits neighboring config files into the sets that belong together, because a common directory proves nothing.
///
/// Two servers are connected by an address, by the members in their nodes.conf files, by the name of a master that both
/// monitor, or because their config files are near copies.
enum ConnectedServers {
    /// Something that connected servers have in common.
    private enum Link: Hashable {
        case file(String)
        case address(NodeName)
        case nodeID(String)
        case masterName(String)
    }

    /// What the copies of one config file have in common.
    private struct Template: Hashable {
        /// Copies are usually numbered, as in `7000/redis.conf` and `7001/redis.conf`.
        let pathWithoutDigits: String
        let isCluster: Bool
        let isSentinel: Bool
        let directives: Set<String>

        /// The directives that are set for each server separately.
        private static let individualDirectives: Set = ["requirepass", "masterauth", "replicaof"]

        init(_ config: ConfigSample) {
            pathWithoutDigits = (config.ownFile ?? config.file).withoutDigits
            isCluster = config.clusterEnabled == true
            isSentinel = config.isSentinel
            directives = Set(config.lines.effectiveLines.keys).subtracting(Self.individualDirectives)
        }

        /// Whether the files are numbered alike, or configure one kind of server with mostly the same directives.
        func isNearCopy(of other: Template) -> Bool {
            if pathWithoutDigits == other.pathWithoutDigits { return true }
            let isSameKind = isCluster == other.isCluster && isSentinel == other.isSentinel
            let sharedCount = directives.intersection(other.directives).count
            return isSameKind && sharedCount * 3 >= directives.union(other.directives).count * 2
        }
    }

    /// Returns the sets of connected servers, in the order of their first members.
    static func sets(in configs: [ConfigSample]) -> [[ConfigSample]] {
        var sets = DisjointSets<Link>()
        let directory = ServerDirectory(configs)
        let clusterNodes = Dictionary(grouping: configs.filter { $0.clusterEnabled == true }, by: \.node)
            .mapValues { $0.map(\.file) }
        for config in configs { sets.join(statedLinks(of: config, in: directory, clusterNodes: clusterNodes)) }
        // A nodes.conf without a config file is not a copy of anything.
        let copies = Dictionary(grouping: configs.filter { !$0.isOnlyNodesConf }, by: Template.init)
            .mapValues { $0.map { Link.file($0.file) } }
        for (template, files) in copies {
            sets.join(files + copies.compactMap { template.isNearCopy(of: $0.key) ? $0.value.first : nil })
        }
        return configs.grouped { sets.set(containing: .file($0.file)) }
    }

    /// - Parameter clusterNodes: the config files of the servers in cluster mode, by address.
    private static func statedLinks(
        of config: ConfigSample,
        in directory: ServerDirectory,
        clusterNodes: [NodeName: [String]]
    ) -> [Link] {
        var links = [Link.file(config.file)]
        for address in config.masterAddresses {
            let master = config.server(at: address, in: directory)?.config
            links.append(master.map { .file($0.file) } ?? .address(NodeName(address)))
        }
        links += (config.sentinel?.monitors ?? []).map { .masterName($0.name.rendered) }
        guard let view = NodesConfSample(config) else { return links }
        links += view.members.map { .nodeID($0.id) }
        // A member that has lost its nodes.conf is known only by its address.
        return links + view.otherMembers.flatMap { clusterNodes[NodeName($0)] ?? [] }.map(Link.file)
    }
}
