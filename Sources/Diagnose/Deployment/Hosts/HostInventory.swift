package import ClusterModel
package import Facts
import GRDB

/// What is known about the hosts and containers of the servers; sizes are in bytes.
package struct HostInventory: Sendable {
    /// The file system of a server's data directory.
    package struct Disk: Sendable {
        /// The name of the host, which may have several addresses.
        package let host: String?
        package let path: String
        package let isWritable: Bool
        package let freeBytes: Int?

        /// False only if the disk is known to be unwritable or too full.
        package func canStore(bytes: Int) -> Bool { isWritable && freeBytes.map { $0 >= bytes } != false }
    }

    package struct Container: Sendable {
        /// The Kubernetes node of a pod.
        let host: String?
        /// The settings in its arguments; nil if they are unknown, as with a start script.
        package let settingNames: [String]?

        package init(host: String?, settingNames: [String]?) {
            self.host = host
            self.settingNames = settingNames
        }
    }

    /// The memory that a server can get from its host.
    struct Memory {
        let host: String
        let available: Int?
        let overcommits: Bool
        let containerLimit: Int?
    }

    /// The disks of the servers whose hosts were examined.
    package private(set) var disks: [NodeName: Disk] = [:]
    /// The availability zone of each member, or else its host, which may have several addresses.
    package private(set) var zones: [NodeName: String] = [:]
    private(set) var memory: [NodeName: Memory] = [:]

    package var containers: [NodeName: Container] = [:]
    /// The servers that their hosts show to be stopped.
    package var stopped: [NodeName: StoppedServerFact] = [:]
    /// The stopped servers whose config files enable cluster mode.
    package var stoppedClusterNodes: Set<NodeName> = []
    /// The stopped servers whose config files were found.
    package var startableNodes: Set<NodeName> = []
    /// The nodes on the host that runs rcdoctor.
    package var localNodes: Set<NodeName> = []
    /// Whether the operator has given rcdoctor a shell on the other hosts.
    package var hasRemoteShell = false

    init() {}

    init(_ db: Database) throws {
        for row in try db.rows(Self.diskQuery) {
            disks[row["node"]] = Disk(
                host: row["machine"],
                path: row["path"],
                isWritable: row["writable"],
                freeBytes: row["free_bytes"]
            )
        }
        for row in try db.rows("SELECT node, coalesce(zone, machine) AS zone FROM placement") {
            zones[row["node"]] = row.text("zone")
        }
        for row in try db.rows(Self.memoryQuery) {
            memory[row["node"]] = Memory(
                host: row["machine"],
                available: row["memory_available_bytes"],
                overcommits: row.number("overcommit_memory") ?? 1 == 1,
                containerLimit: row["cgroup_limit_bytes"]
            )
        }
    }

    /// Whether two servers have the same address, or their examined hosts have the same name.
    package func areOnSameHost(_ one: NodeName, _ other: NodeName) -> Bool {
        if let host = disks[one]?.host, host == disks[other]?.host { return true }
        return one.endpoint?.host == other.endpoint?.host
    }

    private static let diskQuery = """
        SELECT node, machine, path, free_bytes, (read_only OR NOT writable) IS NOT TRUE AS writable
        FROM disk LEFT JOIN host_process USING (node)
        """

    private static let memoryQuery = """
        SELECT node, machine, memory_available_bytes, overcommit_memory, cgroup_limit_bytes
        FROM host_process LEFT JOIN host USING (machine)
        """
}
