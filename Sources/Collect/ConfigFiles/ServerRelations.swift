import ClusterModel
package import Facts

/// Finds the relations that the files of one deployment state: by a launch command, an address or a nodes.conf entry.
///
/// Sharing a directory does not imply a relation.
package struct ServerRelations {
    package private(set) var facts: [ServerRelationFact] = []
    /// Each cluster as a set of config files, and of the node IDs, addresses and launch files that connect them.
    private var clusters = DisjointSets<String>()

    package init(of servers: [ConfigSample]) {
        let servers = servers.filter(\.isReadable)
        let byAddress = Dictionary(grouping: servers, by: \.node)
        let directory = ServerDirectory(servers)
        for server in servers {
            addLaunch(of: server)
            // Of two files for one address, either may be unused.
            if byAddress[server.node]?.count == 1 { addMasters(of: server, in: directory) }
        }
        let hosts = addNodesConfs(of: servers, byAddress: byAddress)
        let connected = servers.map(\.file).filter { clusters.set(containing: $0) != nil }
        for files in connected.grouped(by: clusters.set(containing:)) {
            add(.sameCluster, of: files)
            for (host, neighbors) in Dictionary(grouping: files, by: { hosts[$0] }) where host != nil {
                add(.sameHost, of: neighbors)
            }
        }
    }

    private mutating func add(_ relation: Assumption, of files: [String], source: String? = nil) {
        facts += files.map { ServerRelationFact(file: $0, relation: relation.rawValue, source: source ?? files[0]) }
    }

    private mutating func addLaunch(of server: ConfigSample) {
        guard let start = server.start, start.isCertain, server.container?.mayRunSeparately != true else { return }
        add(.sameHost, of: [server.file], source: start.place.file)
        if server.clusterEnabled == true { clusters.join([server.file, start.place.file]) }
    }

    private mutating func addMasters(of server: ConfigSample, in directory: ServerDirectory) {
        for address in server.masterAddresses {
            if !address.isOnlyLocal { clusters.join([server.file, address.description]) }
            guard let (master, isAssumed) = server.server(at: address, in: directory) else { continue }
            guard !isAssumed else {
                add(.address, of: [master.file], source: address.description)
                continue
            }
            clusters.join([server.file, master.file])
            if address.isOnlyLocal || server.matches(name: address.host) {
                add(.sameHost, of: [server.file, master.file])
            }
        }
    }

    /// Returns the host under which the cluster lists each server, by config file.
    private mutating func addNodesConfs(of servers: [ConfigSample], byAddress: [NodeName: [ConfigSample]]) -> [String:
        String]
    {
        let views = servers.compactMap { NodesConfSample($0) }
        let byFile = Dictionary(grouping: views, by: \.fact.realPath)
        // The same ID at the same address is a backup of one node, not a second node.
        let byIdentity = Dictionary(grouping: views) { [$0.myID, $0.fact.node.text] }
        let owned = views.filter {
            byFile[$0.fact.realPath]?.count == 1 && byIdentity[[$0.myID, $0.fact.node.text]]?.count == 1
        }
        let owners = Dictionary(grouping: owned, by: \.myID)
        var hosts: [String: String] = [:]
        for view in owned where !view.members.isEmpty {
            var keys = [view.fact.origin] + view.members.map(\.id)
            for member in view.members {
                guard let address = member.address.flatMap({ Endpoint($0) }) else { continue }
                let files = owners[member.id]?.map(\.fact.origin) ?? byAddress[NodeName(address)]?.map(\.file)
                guard let file = files?.only else { continue }
                keys.append(file)
                hosts[file] = address.host
            }
            clusters.join(keys)
        }
        return hosts
    }
}

extension Array {
    /// The element of an array that has exactly one.
    var only: Element? { count == 1 ? first : nil }
}
