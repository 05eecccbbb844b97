package import ClusterModel
package import ConfigFiles
package import Facts
package import HostAccess
package import Nodes
import Platform
package import Samples

/// Examines a cluster's hosts: the local one, and any others that are accessible.
///
/// It reads `/proc`, `/sys` and the output of a few read-only commands through a ``FileTree``. Nothing throws: a host
/// that can't be reached becomes a `CollectionFact`.
package struct HostCollector: Sendable {
    /// Config files that the operator named besides the nodes.
    package var givenFiles: FileCollector?
    package var examinesLocalHost = true
    /// Access to other hosts.
    package var access: HostAccess?
    package var routes = Routes()
    package var knownServers = KnownServers()

    package init() {}

    package func collect(_ nodes: [NodeSample]) async -> HostSample {
        var sample = HostSample()
        guard !nodes.isEmpty || givenFiles != nil else { return sample }
        if let access, let containers = access.containers {
            let running = nodes.filter { containers.container(of: $0)?.state == .running }
            async let platform = ContainerCollector(containers: containers).collect(nodes)
            await visit(running, of: nodes, access: access, sample: &sample)
            await sample.add(platform)
            sample.files = await localFiles(nodes, sample: sample)
            return sample
        }
        let here = FileTree(at: sample.sampledAt)
        if examinesLocalHost { sample.system = await SystemCollector(files: here, known: knownServers).collect(nodes) }
        let local = Set(sample.system.processes.map(\.node))
        let own = sample.system.hosts.isEmpty ? [] : here.ownAddresses.map(String.init)
        let hosts = Set(nodes.filter { local.contains($0.name) }.map(\.endpoint.host) + own)
        let isNear = { (node: NodeSample) in
            local.contains(node.name) || node.endpoint.isOnlyLocal || hosts.contains(node.endpoint.host)
        }
        if !sample.system.hosts.isEmpty {
            let near = nodes.filter(isNear)
            sample.localNodes = Set(near.map(\.name))
            sample.addStopped(near, of: nodes, files: here, known: knownServers)
        }
        if let access { await visit(nodes.filter { !isNear($0) }, of: nodes, access: access, sample: &sample) }
        sample.files = await localFiles(nodes, sample: sample)
        return sample
    }

    /// Rereads the local files for comparison with new replies, and reuses the rest of `first`.
    package func collectAgain(_ nodes: [NodeSample], after first: HostSample) async -> HostSample {
        var sample = first
        let running = Set(nodes.filter { $0.state == .answered }.map(\.name))
        sample.system.stopped.removeAll { running.contains($0.node) }
        // Ages of files are compared with each other, and with the uptimes of servers.
        sample.sampledAt = .current
        sample.files = await localFiles(nodes, sample: sample)
        let seconds = sample.sampledAt.now - first.sampledAt.now
        for index in sample.cachedFiles.dataFiles.indices { sample.cachedFiles.dataFiles[index].age(by: seconds) }
        for (index, server) in sample.system.stopped.enumerated() {
            sample.system.stopped[index].silentSeconds = server.silentSeconds?.plus(seconds)
        }
        for index in sample.cachedFiles.logs.indices { sample.cachedFiles.logs[index].secondsSinceRead += seconds }
        return sample
    }

    private func localFiles(_ nodes: [NodeSample], sample: HostSample) async -> FileSample {
        guard examinesLocalHost || givenFiles != nil else { return FileSample() }
        let rest = nodes.filter { !sample.remoteNodes.contains($0.name) }
        return await RunningFiles(given: givenFiles, files: FileTree(at: sample.sampledAt)).collect(
            rest,
            host: sample.system
        )
    }

    private func visit(
        _ nodes: [NodeSample],
        of cluster: [NodeSample],
        access: HostAccess,
        sample: inout HostSample
    ) async {
        var visits: [[String]: RemoteHostScan] = [:]
        for node in nodes {
            do throws(ShellError) {
                let command = try access.command(
                    for: access.containers?.container(of: node)?.endpoint ?? node.endpoint,
                    routes: routes
                )
                visits[
                    command,
                    default: RemoteHostScan(command, name: node.endpoint.host, peers: cluster, timeout: access.timeout)
                ].nodes
                    .append(node)
            } catch {
                sample.system.refusals.append(.refused(node.name, failure: error))
            }
        }
        let results = await visits.values.sorted { $0.name < $1.name }
            .limitedMap(HostAccess.maxConcurrency) { await $0.run(knownServers) }
        var names: Set<String> = Set(sample.system.hosts.map(\.host))
        for (address, result) in results {
            var result = result
            // Clones of one image may all have the same name.
            for host in result.system.hosts where !names.insert(host.host).inserted {
                result.system.rename(host.host, to: "\(host.host) (\(address))")
            }
            sample.add(result)
        }
    }
}

/// Data collected about hosts and the servers on them.
package struct HostSample: Sendable {
    var system = SystemSample()
    /// Files of this host, and those that the operator named.
    var files = FileSample()
    /// Files of other hosts and of stopped servers, which a recheck does not read again.
    var cachedFiles = FileSample()
    /// Nodes on remote hosts that were examined.
    var remoteNodes: Set<NodeName> = []
    /// Nodes on remote hosts where the user lacked permission for a file or directory.
    package internal(set) var nodesWithDeniedFiles: Set<NodeName> = []
    /// The names of the nodes on this host.
    package var localNodes: Set<NodeName> = []
    /// The containers of nodes, by the names of the nodes.
    package var containers: [NodeName: ServerContainer] = [:]
    /// All containers of the set when it was examined.
    package var allContainers: [ServerContainer] = []
    /// The tools installed on this host; nil if they were not collected.
    package var tools: ToolSample?
    /// The moment that the ages of data files refer to.
    var sampledAt = HostClock.current

    package init() {}

    /// Whether no remote host was examined.
    package var isLocalOnly: Bool { remoteNodes.isEmpty }

    /// Each cluster or replication group that the config files describe, simulated as if it had just started.
    package var offlineSamples: [LiveSample] { OfflineCluster.all(in: files).map(\.sample) }

    /// Whether a path is that of a config file itself, and not of a script or YAML file that holds settings.
    package func isConfigFile(_ path: String) -> Bool {
        files.inputs.contains { $0.path == path && $0.kind.hasSuffix("config") }
            || files.nodesConfs.contains { $0.fact.file == path && $0.fact.realPath.hasPrefix("/") }
                && !files.configs.contains { $0.container != nil && $0.nodesPath == path }
    }

    /// Whether the files only suggest which server a replica will sync from, so that their datasets can't be compared.
    package func hasAssumedMaster(_ replica: NodeName) -> Bool {
        guard let master = files.addresses.first(where: { $0.node == replica && $0.purpose == .replicaof }) else {
            return false
        }
        // A server of another deployment may have the same address.
        guard master.server != nil else { return files.configs.contains { $0.node.text == master.address } }
        return files.relations.contains { $0.relation == Assumption.address.rawValue && $0.source == master.address }
    }

    /// Whether the config file of a node was read, and sets no password.
    package func lacksPasswordInFile(_ node: NodeName) -> Bool {
        files.configs.contains { $0.node == node && !$0.hasPassword }
    }

    /// Whether containers, or a stopped server's config or log, are available to explain why a server is down.
    package var hasStoppedServerEvidence: Bool {
        !containers.isEmpty || system.stopped.contains { $0.configFile != nil || $0.logFile != nil }
    }

    /// Whether a Secret has a password that a pod will get only at its next start.
    package var hasChangedSecret: Bool { system.podSecrets.contains { !$0.accepted && $0.changedSeconds != nil } }

    /// Whether a node's host is accessible.
    package func canAccessHost(of node: NodeName) -> Bool { remoteNodes.contains(node) || localNodes.contains(node) }

    /// The error of the remote shell; nil if the node's host was examined, or was not tried.
    package func accessFailure(of node: NodeName) -> String? {
        canAccessHost(of: node) ? nil : system.refusals.first { $0.node == node }?.reasonForRefusedHost
    }

    /// Whether the host of a node shows its process, or a process that listens on its port.
    package func showsProcess(of node: NodeName) -> Bool {
        process(of: node) != nil || remoteNodes.contains(node) && stoppedServer(named: node) == nil
    }

    /// The process of a running node on an accessible host.
    package func process(of node: NodeName) -> HostProcessFact? { system.processes.first { $0.node == node } }

    /// What is known of a stopped node on an accessible host.
    package func stoppedServer(named node: NodeName) -> StoppedServerFact? {
        canAccessHost(of: node) ? system.stopped.first { $0.node == node } : nil
    }

    /// Returns the replication partners that appear in logs but not in `nodes`.
    ///
    /// The result is empty unless a cluster has lost a member's address, or a standalone server has stopped or has
    /// recently lost a replica.
    package func addressesInLogs(missingFrom nodes: [NodeSample]) -> Set<Endpoint> {
        let unknown = partners.subtracting(nodes.flatMap(\.clientEndpoints))
        if unknown.isEmpty { return [] }
        if nodes.allSatisfy({ $0.nodes == nil }) { return hasLostReplica || !system.stopped.isEmpty ? unknown : [] }
        let found = Set(nodes.compactMap(\.id))
        let isMissing = nodes.contains { node in
            node.nodes?.nodes.contains { $0.flags.contains(.noaddr) && !found.contains($0.id) } ?? false
        }
        guard isMissing else { return [] }
        return unknown.filter { !$0.isOnlyLocal }
    }

    /// The members that the nodes.conf files of stopped servers list.
    package var membersOfStoppedServers: Set<Endpoint> {
        let stopped = Set(system.stopped.filter { $0.startDirectory != nil }.map(\.node))
        return Set(cachedFiles.nodesConfs.filter { stopped.contains($0.fact.node) }.flatMap(\.otherMembers))
    }

    /// The server binary of a running or stopped node; nil if it is unknown.
    package func executable(of node: NodeName) -> String? {
        stoppedServer(named: node)?.executable
            ?? system.processes.first { $0.node == node }?.executable.map(StoppedServers.server)
    }

    /// The binary that a stopped server probably ran, if rcdoctor must not run that file.
    package func replaceableBinary(of node: NodeName) -> ReplaceableBinary? { system.replaceableBinaries[node] }

    /// The config file from which a stopped server would be started; nil if that file is unknown or only a guess.
    package func config(ofStopped node: NodeName) -> ConfigSample? { configsOfStoppedServers.first { $0.node == node } }

    /// The passwords in the files of a running node; nil if the files were not read.
    package func savedCredentials(of node: NodeName) -> SavedCredentials? {
        SavedCredentials(of: node, in: files) ?? SavedCredentials(of: node, in: cachedFiles)
    }

    /// The config file of a running or stopped server.
    package func config(of node: NodeName) -> ConfigSample? {
        (files.configs + cachedFiles.configs).first { $0.runningNode == node }
    }

    /// The user as which a server runs, or would be started; nil if that is unknown.
    package func user(of node: NodeName) -> String? { process(of: node)?.user ?? stoppedServer(named: node)?.user }

    /// The commands that the config file of a running or stopped server renames, in lower case.
    package func renamedCommands(of node: NodeName) -> [String] {
        (files.configs + cachedFiles.configs).filter { $0.node == node }.flatMap(\.renamedCommands)
    }

    /// The masters, replicas and Sentinels that the config files of stopped servers name.
    package var peersInConfigsOfStoppedServers: Set<Endpoint> { Set(configsOfStoppedServers.flatMap(\.listedPeers)) }

    /// The roles that stopped Sentinels have saved; for each master name, the highest config epoch wins.
    package var linksOfStoppedSentinels: [RecordedLinkFact] {
        let groups = Dictionary(grouping: configsOfStoppedServers.flatMap(\.monitoredLinks), by: \.group)
        return groups.keys.sorted().flatMap { groups[$0]?.max { $0.epoch < $1.epoch }?.links ?? [] }
    }

    private var configsOfStoppedServers: [ConfigSample] {
        let stopped = Set(system.stopped.filter { $0.startDirectory != nil }.map(\.node))
        return cachedFiles.configs.filter { stopped.contains($0.node) }
    }

    /// The nodes whose logs were read.
    package var nodesWithLogs: Set<NodeName> { Set((files.logs + cachedFiles.logs).map(\.node)) }

    /// Replication peers mentioned in the logs.
    var partners: Set<Endpoint> { Set((files.logs + cachedFiles.logs).flatMap(\.replicationPeers)) }

    /// Whether a log shows that a replica was disconnected within the last hour.
    var hasLostReplica: Bool {
        (files.logs + cachedFiles.logs).flatMap(\.events).contains {
            let ageSeconds = $0.ageSeconds ?? .max
            return $0.kind == LogEventKind.replicaLinkLost.rawValue && ageSeconds < 3600
        }
    }

    mutating func add(_ other: HostSample) {
        system.add(other.system)
        cachedFiles.add(other.files)
        cachedFiles.add(other.cachedFiles)
        remoteNodes.formUnion(other.remoteNodes)
        nodesWithDeniedFiles.formUnion(other.nodesWithDeniedFiles)
    }

    /// Adds the data from Kubernetes or Docker; a log file in a container takes precedence over its output.
    mutating func add(_ platform: ContainerCollector.Sample) {
        containers = platform.containers
        allContainers = platform.listed
        system.pods = platform.pods
        system.podSecrets = platform.secrets
        system.podServices = platform.services
        // Many images have no shell, and many users lack exec permission; the servers are still examined.
        cachedFiles.collections += system.refusals.map { refusal in
            let reason = ContainerError(ofShell: refusal.reasonForRefusedHost)
            return CollectionFact(
                node: refusal.node,
                collector: .configFile,
                status: .notAsked,
                detail: "files and limits were not read: \(reason)"
            )
        }
        system.refusals = []
        system.stopped += platform.stopped.filter { new in !system.stopped.contains { $0.node == new.node } }
        let logs = platform.logs.filter { !nodesWithLogs.contains($0.node) }
        cachedFiles.logs += logs
        cachedFiles.collections += logs.map(\.collection) + platform.refusals
    }

    /// Looks for the files of stopped nodes.
    mutating func addStopped(_ nodes: [NodeSample], of cluster: [NodeSample], files: FileTree, known: KnownServers) {
        let running = Set(system.processes.map(\.node))
        let ports = Set(system.listeners.map(\.port))
        let dead = nodes.filter { node in
            // Without permission to see the process, assume that the listener may be the server, unless it speaks
            // another protocol.
            node.info == nil && !running.contains(node.name)
                && (node.state == .notRedis || !ports.contains(node.endpoint.port))
        }
        guard !dead.isEmpty, let host = system.hosts.first?.host else { return }
        var servers = StoppedServers(files: files, known: known, peers: cluster)
        servers.hasSingleNode = nodes.count == 1
        let stopped = servers.scan(for: dead, on: host)
        system.add(stopped.system)
        cachedFiles.add(stopped.files)
    }

    /// Writes the facts to a store, replacing passwords with ordinals.
    package func write(to store: FactStore, numbers: inout SampleOrdinals) throws {
        var all = files
        all.add(cachedFiles)
        try store.add { writer in
            try tools?.write(to: writer)
            try system.write(to: writer)
            try all.write(to: writer, numbers: &numbers.passwords, ruleOrdinals: &numbers.aclRules)
        }
    }
}
