import ClusterModel
package import Facts

extension SentinelMonitorFact {
    /// What the Sentinels among these servers would monitor.
    package static func all(_ configs: [ConfigSample]) -> [SentinelMonitorFact] {
        Dictionary(grouping: configs) { $0.deployment ?? "" }.sorted { $0.key < $1.key }
            .flatMap { MonitoredDeployment(name: $0.key, servers: $0.value).facts }
    }
}

/// The servers of one deployment, and the masters that its Sentinels monitor.
private struct MonitoredDeployment {
    private let name: String
    private let servers: [ConfigSample]
    private let directory: ServerDirectory
    private let sentinels: [(config: ConfigSample, file: SentinelFile)]
    /// The Sentinels whose monitor lines could not be read.
    private let unread: [ConfigSample]
    /// How many monitor lines have each name; nil stands for a name that is not known.
    private var monitorCounts: [String?: Int] = [:]
    private let areAllExamined: Bool

    init(name: String, servers: [ConfigSample]) {
        self.name = name
        self.servers = servers
        directory = ServerDirectory(servers)
        sentinels = servers.compactMap { config in config.sentinel.map { (config, $0) } }
        unread = sentinels.filter { !$0.config.isComplete && $0.file.monitors.isEmpty }.map(\.config)
        areAllExamined = !servers.contains { $0.unexaminedPeers.contains(.sentinel) }
        for monitor in sentinels.flatMap(\.file.monitors) { monitorCounts[monitor.name.known, default: 0] += 1 }
    }

    var facts: [SentinelMonitorFact] { unread.compactMap(unnamedMonitor) + sentinels.flatMap(monitors) }

    private func unnamedMonitor(of config: ConfigSample) -> SentinelMonitorFact? {
        guard areAllExamined, let container = config.container, container.isDescribed, !container.isScalable else {
            return nil
        }
        return SentinelMonitorFact(
            node: NodeName(container.name),
            deployment: name,
            name: StatedFault.unnamedMaster,
            master: StatedFault.unnamedMaster,
            source: container.place.description,
            sentinels: sentinels.count,
            allKnown: false,
            looksAtItself: false
        )
    }

    private func monitors(of config: ConfigSample, file: SentinelFile) -> [SentinelMonitorFact] {
        let announced = config.announced
        let isAddressClosed = announced.map { config.isUnreachable(at: $0, among: servers) }
        let admitsAll = config.remoteAccess.map { $0 == .open }
        let (isFileMountedAlone, realPath) = (config.isFileMountedAlone, config.rewrittenFile)
        return file.monitors.compactMap { monitor in
            guard let masterName = monitor.name.known else { return nil }
            let master = monitor.address.flatMap { config.server(at: $0, in: directory)?.config }
            let count = monitorCounts[masterName, default: 0] + monitorCounts[nil, default: 0] + unread.count
            let isLoopback = monitor.address?.isOnlyLocal == true && config.hasOwnNetwork
            // A single Sentinel service may be scaled on the command line, unless the quorum is 1. If the master is
            // external, the same file may be deployed on several hosts.
            let isSingle =
                monitor.quorum == 1
                || config.container?.isScalable == false
                    && master?.matches(name: String(monitor.host.rendered.prefix { $0 != "." })) == true
            return SentinelMonitorFact(
                node: config.node,
                deployment: name,
                name: masterName,
                master: master?.node.text ?? monitor.address?.description ?? masterName,
                source: monitor.place,
                // The quorum can be compared only with a complete count of the Sentinels.
                quorum: areAllExamined ? monitor.quorum : nil,
                sentinels: max(count, monitor.peers.count + 1),
                allKnown: (count > 1 || isSingle) && master?.container?.isDescribed == true && config.container != nil
                    && areAllExamined,
                looksAtItself: isLoopback && !config.hasUnexaminedDataServers && master == nil
                    && config.container?.isDescribed == true
                    && !servers.contains { $0.host == config.host && !$0.isSentinel && $0.port == nil },
                fileMountedAlone: isFileMountedAlone,
                publishedAt: master.flatMap { config.publication(of: file, for: $0, at: monitor.host.rendered) },
                obstacle: monitor.address.flatMap { address in
                    master.flatMap { (config.networkObstacle(to: $0, at: address) ?? config.tlsObstacle(to: $0))?.why }
                },
                address: announced?.description,
                isAddressClosed: isAddressClosed,
                myID: file.settings["myid"]?.known.flatMap { NodeID($0) }?.text,
                admitsAll: admitsAll,
                realPath: realPath
            )
        }
    }
}
