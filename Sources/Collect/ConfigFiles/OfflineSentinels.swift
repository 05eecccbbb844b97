import ClusterModel
import Facts
import Samples

/// Predicts the replies of Sentinels to SENTINEL MASTERS, REPLICAS and SENTINELS from their config files.
///
/// The number of Sentinels and the state of their links stay unknown. The table `sentinel_monitor` has what the files
/// state about those.
struct OfflineSentinels {
    /// A master that one Sentinel monitors.
    private struct Watch {
        let sentinel: ConfigSample
        let monitor: SentinelFile.Monitor
        var address: Endpoint
        var master: NodeName
    }

    private let group: ServerGroup
    private let watches: [Watch]
    private let watchesByName: [PartialText: [Watch]]
    private let replicas: [NodeName?: [ConfigSample]]
    /// The data servers of the deployment, if the role and the master of each one are known.
    private let knownServers: (all: [ConfigSample], names: Set<NodeName>)?

    init(of group: ServerGroup) {
        self.group = group
        let configured = group.members.flatMap { sentinel in
            (sentinel.sentinel?.monitors ?? []).compactMap { monitor -> Watch? in
                guard monitor.name.isKnown, let address = monitor.address else { return nil }
                let master = sentinel.name(ofServerAt: address, in: group.directory)
                return Watch(sentinel: sentinel, monitor: monitor, address: address, master: master)
            }
        }
        // A Sentinel that has missed a failover adopts the master with the highest config epoch.
        let configuredByName = Dictionary(grouping: configured, by: \.monitor.name)
        watches = configured.map { watch in
            let newer = configuredByName[watch.monitor.name, default: []].filter {
                $0.monitor.configEpoch > watch.monitor.configEpoch
            }
            guard let newest = newer.max(by: { $0.monitor.configEpoch < $1.monitor.configEpoch }) else { return watch }
            var watch = watch
            watch.address = newest.address
            watch.master = newest.master
            return watch
        }
        watchesByName = Dictionary(grouping: watches, by: \.monitor.name)
        replicas = Dictionary(grouping: group.members) { group.masters[$0.node] }
        let servers = watches.isEmpty ? [] : group.deployment.filter { !$0.isSentinel }
        let names = Set(servers.map(\.node))
        let areKnown = names.isSuperset(of: group.masters.values) && !servers.contains(where: \.hasUnknownRole)
        knownServers = areKnown ? (servers, names) : nil
    }

    var nodes: [NodeSample] {
        group.members.filter(\.isSentinel).compactMap { config in
            guard let endpoint = config.node.endpoint else { return nil }
            let masters = watches.filter { $0.sentinel.file == config.file }.map(view)
            let fields = [
                ("redis_mode", "sentinel"), ("config_file", config.file), ("uptime_in_seconds", "0"),
                ("sentinel_masters", "\(masters.count)"),
            ]
            var node = NodeSample(endpoint: endpoint, seed: false, state: .answered)
            node.origin = .predicted
            node.settingLocation = config.location
            node.info = InfoText(fields.map { InfoText.Entry(section: "Server", field: $0, value: $1) })
            node.sentinel = SentinelView(masters: masters)
            return node
        }
    }

    private func view(of watch: Watch) -> SentinelView.Master {
        let replicas = replicas(of: watch)
        var fields = watch.monitor.timeouts.mapValues { String($0) }
        fields["name"] = watch.monitor.name.known
        fields["flags"] = "master"
        fields["quorum"] = watch.monitor.quorum.map { String($0) }
        fields["config-epoch"] = String(watch.monitor.configEpoch)
        if group.masters[watch.master] != nil { fields["role-reported"] = "slave" }
        if hasAllReplicas(of: watch) { fields["num-slaves"] = String(replicas.count) }
        var master = SentinelView.Master(Self.entry(for: watch.master, at: watch.address, fields: fields))
        master.replicas = replicas.map {
            Self.entry(
                for: $0.node,
                at: $0.node.endpoint,
                fields: ["slave-priority": $0.text("replica-priority") ?? "100"]
            )
        }
        master.sentinels = peers(of: watch).map { Self.entry(for: $0.node, at: $0.node.endpoint, fields: [:]) }
        return master
    }

    private static func entry(for node: NodeName, at address: Endpoint?, fields: [String: String]) -> SentinelEntry {
        var fields = fields
        fields["ip"] = address?.host
        fields["port"] = address.map { String($0.port) }
        var entry = SentinelEntry(fields)
        entry.node = node
        return entry
    }

    private func replicas(of watch: Watch) -> [ConfigSample] { replicas[watch.master] ?? [] }

    /// Sentinels find each other through hello messages, which carry the master's name and reach all its replicas.
    private func peers(of watch: Watch) -> [ConfigSample] {
        watchesByName[watch.monitor.name, default: []].filter {
            $0.sentinel.file != watch.sentinel.file && group.root(of: $0.master) == group.root(of: watch.master)
        }.map(\.sentinel)
    }

    /// Whether the files appear to describe every replica of the monitored master.
    private func hasAllReplicas(of watch: Watch) -> Bool {
        guard let (servers, names) = knownServers else { return false }
        // The directory of a single host has only one of the servers.
        return (servers.count > 1 || servers.allSatisfy { $0.hasOwnNetwork && $0.matches(name: watch.address.host) })
            && names.contains(watch.master) && !watch.sentinel.hasUnexaminedDataServers
            && watch.monitor.knownReplicas.count <= replicas(of: watch).count
    }
}
