import ClusterModel
import Examination
import Facts
import GRDB
import Samples

/// What a scan knows about the memory that servers can get from their hosts and containers; sizes are in bytes.
struct HostMemory {
    private struct Process {
        let host: String
        let available: Int?
        let overcommits: Bool
        let containerLimit: Int?
    }

    private let processes: [NodeName: Process]
    /// The hosts on which the servers can't all fork at once.
    private let crowdedHosts: Set<String>

    /// - Throws: a database error if the facts can't be read.
    init(_ examination: Examination) throws {
        let sql = """
            SELECT node, machine, memory_available_bytes, overcommit_memory, cgroup_limit_bytes
            FROM host_process LEFT JOIN host USING (machine)
            """
        processes = try examination.store.read { try Row.fetchAll($0, sql: sql) }.reduce(into: [:]) { all, row in
            all[row["node"] as NodeName] = Process(
                host: row["machine"],
                available: row["memory_available_bytes"],
                overcommits: row["overcommit_memory"] as Int? ?? 1 == 1,
                containerLimit: row["cgroup_limit_bytes"]
            )
        }
        let hosts = Dictionary(grouping: processes, by: \.value.host).filter { _, servers in
            let needed = servers.reduce(0) { $0.plus(examination.member($1.key)?.residentBytes ?? 0) }
            return needed > servers.first?.value.available ?? .max
        }
        crowdedHosts = Set(hosts.keys)
    }

    /// The host of a node, if its servers must fork one after the other even where their addresses differ.
    func crowdedHost(of node: NodeName) -> String? {
        processes[node].flatMap { crowdedHosts.contains($0.host) ? $0.host : nil }
    }

    /// How much a server can grow at most, by the size of its container or host; nil if neither is known.
    func headroom(of node: NodeSample) -> Int? {
        let limits = [processes[node.name]?.containerLimit, node.info?.integer("total_system_memory")]
        return limits.compactMap(\.self).filter { $0 > 0 }.min().map { max(0, $0.minus(node.residentBytes)) }
    }

    /// Nil unless the memory for a fork is known to be lacking.
    func obstacle(toForking node: NodeSample) -> BackupObstacle? {
        let process = processes[node.name]
        if let process, !process.overcommits, let available = process.available, node.residentBytes > available {
            return .noOvercommit(node.name, needed: node.residentBytes, free: available)
        }
        // A child costs the pages that clients change meanwhile. Its predecessors show how many those are.
        let copied = ["rdb_last_cow_size", "aof_last_cow_size"].compactMap { node.info?.integer($0) }
        let needed = copied.reduce(node.residentBytes / 10, max)
        guard let free = [headroom(of: node), process?.available].compactMap(\.self).min(), free < needed else {
            return nil
        }
        return .noMemory(node.name, needed: needed, free: free)
    }
}

extension NodeSample {
    fileprivate var residentBytes: Int { info?.integer("used_memory_rss") ?? 0 }
}
