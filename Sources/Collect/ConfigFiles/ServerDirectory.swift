import ClusterModel

/// Finds the data servers of a deployment that an address may lead to, without comparing all of them.
struct ServerDirectory {
    /// The masters outside a cluster; empty if they run elsewhere.
    private(set) var masters: [ConfigSample] = []
    private let servers: [ConfigSample]
    /// These hold positions in `servers`, in ascending order.
    private var byName: [String: [Int]] = [:]
    private var mastersByPort: [Int: [Int]] = [:]
    private var boundMasters: [Int] = []

    init(_ all: [ConfigSample]) {
        servers = all.filter { !$0.isSentinel }
        for (index, server) in servers.enumerated() {
            let container = server.container.map { [$0.name] + $0.aliases.map(\.rendered) } ?? []
            for name in Set([server.host] + container + server.boundAddresses) {
                byName[name, default: []].append(index)
            }
            guard server.master == nil, server.clusterEnabled == false else { continue }
            masters.append(server)
            guard server.boundHost == nil else {
                boundMasters.append(index)
                continue
            }
            let published = server.container?.ports.map(\.outside) ?? []
            for case let port? in Set([server.port] + published) { mastersByPort[port, default: []].append(index) }
        }
    }

    /// The servers that have one of these names as their host, container name, alias or bind address.
    func servers(named names: [String]) -> [ConfigSample] {
        Set(names.flatMap { byName[$0] ?? [] }).sorted().map { servers[$0] }
    }

    /// The masters that the files would not contradict at an address which names no server.
    func masters(possiblyAt address: Endpoint) -> some Sequence<ConfigSample> {
        ((mastersByPort[address.port] ?? []) + (address.isOnlyLocal ? boundMasters : [])).lazy.map { servers[$0] }
    }
}
