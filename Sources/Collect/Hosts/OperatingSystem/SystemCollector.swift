import ClusterModel
package import Facts
package import Platform
package import Samples

/// Examines a host for the nodes that run, or should run, on it.
package struct SystemCollector: Sendable {
    private let files: FileTree
    private let known: KnownServers

    /// - Parameter known: the last known paths and pids of servers.
    package init(files: FileTree = FileTree(), known: KnownServers = KnownServers()) {
        self.files = files
        self.known = known
    }

    /// Reads the host's settings, processes, disks and listeners; empty for a local host without nodes.
    package func collect(_ nodes: [NodeSample]) async -> SystemSample {
        let listeners = ListeningSocket.all(files)
        let byInode = Dictionary(listeners.map { ($0.inode, $0) }) { first, _ in first }
        let found = await nodes.concurrentMap { node in
            LocalProcess(
                node,
                files: files,
                listeners: byInode,
                formerPID: node.info == nil ? findPID(of: node, listeners: listeners) : nil
            )
        }.compactMap { $0 }
        let processes = ownProcesses(among: found)
        // A remote host is examined because nodes run on it; the local one may be unrelated.
        guard !processes.isEmpty || files.isRemote || isMissingHere(nodes) else { return SystemSample() }
        let host = files.line("/proc/sys/kernel/hostname") ?? "this host"
        let owners = Dictionary(
            processes.flatMap { process in process.sockets.map { ($0, process) } }
        ) { first, _ in first }
        let reader = ProcessReader(files: files)
        let disks = DiskReader(files: files)
        let inspected = await processes.concurrentMap { process in
            let status = files.fields("/proc/\(process.pid)/status")
            let permissions = files.permissions(of: process.pid)
            let disk = process.dataDirectory.flatMap {
                disks.fact(process.node, directory: $0, files: files.seen(by: process.pid), permissions: permissions)
            }
            return (process: reader.fact(process.node, pid: process.pid, host: host, status: status), disk: disk)
        }
        // Vulnerabilities are not reported for a practice cluster on loopback.
        let isExposed = nodes.contains { !$0.endpoint.isOnlyLocal }
        return SystemSample(
            hosts: [HostReader(files: files).fact(host, nodes: processes.count)],
            processes: inspected.map(\.process),
            packageFixes: isExposed ? PackageReader(files: files).fixes(of: inspected.map(\.process)) : [],
            disks: inspected.compactMap(\.disk),
            listeners: listeners.map { socket in
                let owner = owners[socket.inode]
                return ListenerFact(
                    host: host,
                    address: socket.address,
                    port: socket.port,
                    pid: owner?.pid,
                    executable: owner.map { $0.executable },
                    node: owner?.node,
                    waiting: socket.waiting
                )
            },
            holders: nodes.filter { node in
                node.state == .maxClients && listeners.contains { $0.port == node.endpoint.port }
            }.compactMap(ConnectionReader(files: files).holder)
        )
    }

    /// If several nodes match one process, keeps those with an address of this host.
    ///
    /// Servers on identical hosts share a port and often a pid; in containers they always do.
    private func ownProcesses(among found: [LocalProcess]) -> [LocalProcess] {
        // Identify a process by its sockets, because each of its threads has a separate ID in /proc.
        func identity(_ process: LocalProcess) -> Int { process.sockets.min() ?? -process.pid }
        let claims = Dictionary(grouping: found, by: identity)
        guard claims.contains(where: { $0.value.count > 1 }) else { return found }
        let own = files.ownAddresses
        return found.filter { process in
            guard claims[identity(process)]?.count != 1, let endpoint = process.node.endpoint else { return true }
            return endpoint.isOnlyLocal || own.contains(endpoint.host[...])
        }
    }

    /// Whether a server should run on this host, and does not.
    private func isMissingHere(_ nodes: [NodeSample]) -> Bool {
        let missing = nodes.filter { $0.state == .refused }
        guard !missing.isEmpty else { return false }
        let own = files.ownAddresses
        return missing.contains { $0.endpoint.isOnlyLocal || own.contains($0.endpoint.host[...]) }
    }

    /// Finds the process of a node that reports no pid: by process title, or else by its last known pid.
    private func findPID(of node: NodeSample, listeners: [ListeningSocket]) -> Int? {
        if files.isRemote {
            let title = "^[^ ]*(redis|valkey|server)[^ ]* [^ ]*:\(node.endpoint.port)( |$)"
            let found = files.output(of: "pgrep", arguments: ["-o", "-f", title])?.split(separator: "\n").first
            return found.flatMap { Int($0) } ?? known[node.name]?.pid
        }
        let endpoint = node.endpoint
        guard listeners.contains(where: { $0.port == endpoint.port }),
            endpoint.isOnlyLocal || files.ownAddresses.contains(endpoint.host[...])
        else { return known[node.name]?.pid }
        return LocalProcess.findPID(byTitle: endpoint, files: files) ?? known[node.name]?.pid
    }
}

/// Data collected about hosts and the nodes on them.
package struct SystemSample: Sendable {
    var hosts: [HostFact] = []
    var processes: [HostProcessFact] = []
    var packageFixes: [PackageFixFact] = []
    var disks: [DiskFact] = []
    var listeners: [ListenerFact] = []
    var holders: [ConnectionHolderFact] = []
    var stopped: [StoppedServerFact] = []
    /// By the name of the stopped server that would need the binary.
    var replaceableBinaries: [NodeName: ReplaceableBinary] = [:]
    var kills: [KernelKillFact] = []
    var firewall: [FirewallRuleFact] = []
    var kernelErrors: [KernelTroubleFact] = []
    var missingPermissions: [MissingPermissionFact] = []
    var cards: [NetworkCardFact] = []
    var paths: [NetworkPathFact] = []
    var settings: [HostSettingFact] = []
    var pods: [PodFact] = []
    var podSecrets: [PodSecretFact] = []
    var podServices: [PodServiceFact] = []
    /// Results of probes between hosts.
    var probes: [ProbeFact] = []
    /// Hosts that could not be examined, by the nodes on them.
    var refusals: [CollectionFact] = []

    mutating func add(_ other: SystemSample) {
        hosts += other.hosts
        processes += other.processes
        packageFixes += other.packageFixes
        disks += other.disks
        listeners += other.listeners
        holders += other.holders
        stopped += other.stopped
        replaceableBinaries.merge(other.replaceableBinaries) { first, _ in first }
        kills += other.kills
        firewall += other.firewall
        kernelErrors += other.kernelErrors
        missingPermissions += other.missingPermissions
        cards += other.cards
        paths += other.paths
        settings += other.settings
        pods += other.pods
        probes += other.probes
        refusals += other.refusals
    }

    /// Renames a host in all its facts.
    mutating func rename(_ host: String, to name: String) {
        for index in hosts.indices where hosts[index].host == host { hosts[index].host = name }
        for index in processes.indices where processes[index].host == host { processes[index].host = name }
        for index in listeners.indices where listeners[index].host == host { listeners[index].host = name }
        for index in stopped.indices where stopped[index].host == host { stopped[index].host = name }
        for index in kills.indices where kills[index].host == host { kills[index].host = name }
        for index in firewall.indices where firewall[index].host == host { firewall[index].host = name }
        for index in kernelErrors.indices where kernelErrors[index].host == host {
            kernelErrors[index].host = name
        }
    }

    func write(to writer: borrowing FactWriter) throws {
        try writer.add(hosts)
        try writer.add(processes)
        try writer.add(packageFixes)
        try writer.add(disks)
        try writer.add(listeners)
        try writer.add(holders)
        try writer.add(stopped)
        try writer.add(kills)
        try writer.add(firewall)
        try writer.add(kernelErrors)
        try writer.add(missingPermissions)
        try writer.add(cards)
        try writer.add(paths)
        try writer.add(settings)
        try writer.add(pods)
        try writer.add(podSecrets)
        try writer.add(podServices)
        try writer.add(probes)
        let seen = Set(processes.map(\.node) + stopped.map(\.node))
        try writer.add(seen.sorted().map { CollectionFact(node: $0, collector: .host, status: .ok) } + refusals)
    }
}

/// Looks up a server's paths and pid in earlier scans; used only for nodes that do not respond.
package struct KnownServers: Sendable {
    private let find: @Sendable (String) -> NodeLocations?

    package init(_ find: @escaping @Sendable (String) -> NodeLocations? = { _ in nil }) { self.find = find }

    subscript(node: NodeName) -> NodeLocations? { find(node.text) }

    /// Returns a copy with the config files that the operator has given for some nodes.
    package func overriding(configs: [String: String]) -> KnownServers {
        KnownServers { node in
            var locations = find(node)
            guard let path = configs[node], path != locations?.config else { return locations }
            locations = NodeLocations()
            locations?.config = path
            return locations
        }
    }
}
