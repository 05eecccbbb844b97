import ClusterModel
import Derivations
import Examination
import Facts
import GRDB
import Hosts
import Platform
import Samples
import Synchronization

/// The part of ``ClusterState`` that no action changes.
///
/// Most plans need only some of these facts, so those that require a query are read on first use.
final class ScanFacts: Sendable {
    /// The file system of a server's data directory.
    struct Disk {
        /// The name of the host, which may have several addresses.
        let host: String?
        let path: String
        let isWritable: Bool
        let freeBytes: Int?

        /// False only if the disk is known to be unwritable or too full.
        func canStore(bytes: Int) -> Bool { isWritable && freeBytes.map { $0 >= bytes } != false }
    }

    /// The datasets and roles before any action.
    let copies: Copies
    let reachability: Reachability
    let unqueried: UnqueriedMembers
    let isCluster: Bool
    private let examination: Examination?
    private let cachedAuthentication = Mutex<AuthenticationModel?>(nil)
    private let cachedFiles = Mutex<ConfigEdits?>(nil)
    private let cachedDisks = Mutex<[NodeName: Disk]?>(nil)

    /// - Parameter examination: nil if nothing but the datasets is known.
    init(copies: Copies, examination: Examination?) {
        self.copies = copies
        self.examination = examination
        reachability = examination.map(Reachability.init) ?? Reachability()
        unqueried = examination.map(UnqueriedMembers.init) ?? UnqueriedMembers()
        isCluster = examination?.isOutsideCluster == false
    }

    /// See `Examination.lost`.
    var lost: Set<NodeName>? { examination?.lost }

    /// Why the scan has skipped a node, whose data is therefore unknown.
    var reasonForSkippedNode: String? { examination?.sample.unexamined.first?.detail }

    /// Whether some slots of a cluster are not served.
    var hasClusterOutage: Bool {
        guard let examination else { return false }
        return examination.claimedSlots.count < HashSlot.count
            || examination.clusterMembers.contains { $0.clusterInfo?.state == "fail" }
    }

    var authentication: AuthenticationModel? {
        cachedAuthentication.withLock { model in
            if model == nil { model = examination?.authentication }
            return model
        }
    }

    /// Nil unless running nodes were queried.
    var outlook: Outlook? { examination?.outlook }

    func objection(to differences: [ReceiverDifference]) -> ReceiverObjection {
        ReceiverObjection(differences: differences, examination: examination)
    }

    /// Why a running server lacks the memory to fork; nil unless that is known.
    func obstacle(toForking node: NodeName) -> BackupObstacle? {
        guard let examination, let server = examination.member(node) else { return nil }
        return withWarningOnFailure("the memory of the hosts can't be checked") {
            try HostMemory(examination).obstacle(toForking: server)
        }
    }

    var files: ConfigEdits? {
        cachedFiles.withLock { files in
            if files == nil, let examination { files = ConfigEdits(examination.store, language: examination.language) }
            return files
        }
    }

    /// The disks of the servers whose hosts were examined.
    var disks: [NodeName: Disk] {
        cachedDisks.withLock { cached in
            let disks = cached ?? withWarningOnFailure("the disks can't be checked", do: readDisks) ?? [:]
            cached = disks
            return disks
        }
    }

    private func readDisks() throws -> [NodeName: Disk]? {
        let sql = """
            SELECT node, machine, path, free_bytes, (read_only OR NOT writable) IS NOT TRUE AS writable
            FROM disk LEFT JOIN host_process USING (node)
            """
        return try examination?.store.read { db in
            try Row.fetchAll(db, sql: sql).reduce(into: [NodeName: Disk]()) { disks, row in
                disks[row["node"]] = Disk(
                    host: row["machine"],
                    path: row["path"],
                    isWritable: row["writable"],
                    freeBytes: row["free_bytes"]
                )
            }
        }
    }

    /// Whether two servers have the same address, or their examined hosts have the same name.
    func areOnSameHost(_ one: NodeName, _ other: NodeName) -> Bool {
        if let host = disks[one]?.host, host == disks[other]?.host { return true }
        return one.endpoint?.host == other.endpoint?.host
    }

    func isInContainer(_ node: NodeName) -> Bool { examination?.hosts.containers[node] != nil }

    /// The config file of a server that was stopped during the scan.
    func configFile(ofStopped node: NodeName) -> String? { examination?.hosts.stoppedServer(named: node)?.configFile }

    /// The version that a stopped server last ran, according to its log.
    func lastVersion(of node: NodeName) -> ServerVersion? {
        guard let examination, let server = examination.hosts.stoppedServer(named: node), let text = server.version
        else { return nil }
        let isNamedValkey = (server.executable ?? server.configFile)?.contains("valkey") == true
        let version = ServerVersion(isNamedValkey ? .valkey : .redis, text: text)
        // Valkey is often installed as redis-server, so a running server with the same number is better evidence.
        let running = examination.servers.compactMap(\.info).compactMap(ServerVersion.init(info:))
        return running.first { $0.number == version?.number } ?? version
    }

    /// The servers that a Sentinel lists under two addresses, or will as soon as it has queried their master.
    ///
    /// With resolve-hostnames and announce-hostnames, a Sentinel keeps a former master under its host name, and adds
    /// the IP address that the new master reports. The next failover promotes one entry, and makes the other entry
    /// replicate from it, which leaves no master. Seen on Redis 7.2.11 and 8.8.0, and on Valkey 9.1.0.
    func serversListedTwice(by sentinel: Copies.Sentinel) -> [NodeName] {
        guard let examination, let observer = examination.member(sentinel.node),
            let group = observer.sentinel?.masters.first(where: { $0.line.text("name") == sentinel.group })
        else { return [] }
        let comparesHostNames = ([group.line] + group.replicas).contains { $0.endpoint?.hostIsAddress == false }
        var listed: Set = [sentinel.master]
        var duplicates: Set<NodeName> = []
        for entry in group.replicas where !entry.hasFlag("s_down") && entry.integer("slave-priority") != 0 {
            guard let address = entry.endpoint else { continue }
            let server = copies.node(at: address.advertised(by: observer.endpoint))
            let announced = examination.member(server)?.config?["replica-announce-ip"]?.text
            let isListedAsAnnounced = announced.map { $0.isEmpty ? address.hostIsAddress : $0 == address.host }
            let willBeAdded = comparesHostNames && isListedAsAnnounced == false
            if !listed.insert(server).inserted || willBeAdded { duplicates.insert(server) }
        }
        return duplicates.sorted()
    }
}

extension Examination {
    /// Nil, with a warning, if the facts can't be read.
    var authentication: AuthenticationModel? {
        withWarningOnFailure("the credentials of the nodes can't be checked") {
            try store.read { try AuthenticationModel($0) }
        }
    }
}
