package import ClusterModel
import Facts

/// What the hosts mean for the servers on them; sizes are in bytes.
extension Deployment {
    /// The memory that a fork lacks.
    package enum ForkShortage {
        /// The kernel wants to reserve a complete copy of the process.
        case noOvercommit(needed: Int, free: Int)
        case noMemory(needed: Int, free: Int)
    }

    /// The host that a node runs on: the Kubernetes node of a pod, or else the host that the node announces.
    package func host(of node: Server) -> String { hosts.containers[node.name]?.host ?? node.announcedHost }

    /// The host of a node, if its servers must fork one after the other even where their addresses differ.
    package func crowdedHost(of node: NodeName) -> String? {
        guard let own = hosts.memory[node], let available = own.available else { return nil }
        let needed = hosts.memory.filter { $0.value.host == own.host }.reduce(0) {
            $0.plus(running($1.key)?.residentMemory ?? 0)
        }
        return needed > available ? own.host : nil
    }

    /// How much a server can grow at most, by the size of its container or host; nil if neither is known.
    package func headroom(of node: Server) -> Int? {
        let limits = [hosts.memory[node.name]?.containerLimit ?? 0, node.systemMemory]
        return limits.filter { $0 > 0 }.min().map { max(0, $0.minus(node.residentMemory)) }
    }

    /// Nil unless the memory for a fork is known to be lacking.
    package func forkShortage(of node: Server) -> ForkShortage? {
        let memory = hosts.memory[node.name]
        if let memory, !memory.overcommits, let available = memory.available, node.residentMemory > available {
            return .noOvercommit(needed: node.residentMemory, free: available)
        }
        // A child costs the pages that clients change meanwhile. Its predecessors show how many those are.
        let needed = ["rdb_last_cow_size", "aof_last_cow_size"].compactMap(node.figure).reduce(
            node.residentMemory / 10,
            max
        )
        guard let free = [headroom(of: node), memory?.available].compactMap(\.self).min(), free < needed else {
            return nil
        }
        return .noMemory(needed: needed, free: free)
    }

    /// Another running server that writes the RDB file or the AOF of this one.
    package func server(sharingAOF isAOF: Bool, with node: NodeName) -> NodeName? {
        guard let own = self[node] else { return nil }
        let settings = isAOF ? ["appendfilename", "appenddirname"] : ["dbfilename"]
        return responders.filter { other in
            other.name != node && hosts.areOnSameHost(node, other.name) && own.mayShareDirectory(with: other)
                && settings.allSatisfy { own[$0] == other[$0] } && (isAOF ? other.writesAOF : other.savesRDB)
        }.map(\.name).min()
    }

    /// False in a container, whose arguments or start script may override the file.
    package func startsFromFile(_ node: NodeName) -> Bool {
        hosts.containers[node] == nil && running(node)?.configFile?.isEmpty == false
    }

    /// Whether the node's host has confirmed that the server is not running.
    package func isStopped(_ node: NodeName) -> Bool {
        scan.absentMembers.contains { $0.node == node && [.stopped, .removed].contains($0.reason) }
            && running(node) == nil
    }

    /// The version that a server runs; for a stopped one, the last version in its log.
    package func version(of node: NodeName) -> ServerVersion? {
        if let version = self[node]?.version { return version }
        guard let server = hosts.stopped[node], let text = server.version else { return nil }
        let isNamedValkey = (server.executable ?? server.configFile)?.contains("valkey") == true
        let version = ServerVersion(isNamedValkey ? .valkey : .redis, text: text)
        // Valkey is often installed as redis-server, so a running server with the same number is better evidence.
        return servers.compactMap(\.version).first { $0.number == version?.number } ?? version
    }
}
