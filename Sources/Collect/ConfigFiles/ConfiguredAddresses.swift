import ClusterModel
package import Facts

/// Follows the addresses in the files of one server to the servers and ports of its deployment.
package struct ConfiguredAddresses {
    private let config: ConfigSample
    private let deployment: [ConfigSample]
    private let directory: ServerDirectory
    /// The servers of all deployments.
    private let allServers: [ConfigSample]

    /// - Parameters:
    ///   - configs: the servers whose addresses are listed.
    ///   - servers: the servers of all deployments.
    package static func facts(of configs: [ConfigSample], among servers: [ConfigSample]) -> [ConfiguredAddressFact] {
        let deployments = Dictionary(grouping: servers, by: \.deployment)
        let directories = deployments.mapValues(ServerDirectory.init)
        return configs.flatMap { config in
            let addresses = Self(
                config: config,
                deployment: deployments[config.deployment] ?? [],
                directory: directories[config.deployment] ?? ServerDirectory([]),
                allServers: servers
            )
            return addresses.masters + addresses.announcements + addresses.publications
        }
    }

    private func fact(_ purpose: AddressPurpose, address: Endpoint, at source: String, meant: String?)
        -> ConfiguredAddressFact
    {
        ConfiguredAddressFact(
            node: config.node,
            file: config.file,
            purpose: purpose,
            address: address.description,
            source: source,
            isDangling: meant != nil,
            target: meant
        )
    }

    // MARK: Masters

    private var masters: [ConfiguredAddressFact] {
        let lines =
            config.sentinel?.monitors.map { ($0.address, $0.place) } ?? [(config.master, config.place("replicaof"))]
        return lines.compactMap { address, place in
            guard let address else { return nil }
            let match = config.server(at: address, in: directory)
            let isDangling =
                match.map { $0.isAssumed && isUnassignedContainerAddress(address) } ?? !mayLeadToServer(address)
            let meant = isDangling ? likelyMaster(at: address) : nil
            var fact = fact(config.isSentinel ? .monitor : .replicaof, address: address, at: place, meant: meant?.text)
            fact.isDangling = isDangling && !directory.masters.isEmpty
            fact.server = match?.config.node
            return fact
        }
    }

    /// Nil if several masters fit equally well.
    private func likelyMaster(at address: Endpoint) -> NodeName? {
        let onSamePort = directory.masters.lazy.filter { $0.port == address.port }.prefix(2)
        return (Array(onSamePort).only ?? directory.masters.only)?.node
    }

    /// Docker gives containers addresses from 172.17.0.0/16 upward, in start order; the first one is the host's.
    private func isUnassignedContainerAddress(_ address: Endpoint) -> Bool {
        config.container?.declaredNames?.contains(PartialText(address.host)) == false && !address.host.hasSuffix(".1")
            && address.host.starts(with: #/172\.(1[7-9]|2\d|3[01])\.0\./#)
    }

    private func mayLeadToServer(_ address: Endpoint) -> Bool {
        // On a host, another script may start the master.
        let servers = (config.hasOwnNetwork ? deployment : allServers).filter { !$0.isSentinel }
        if config.hasUnexaminedDataServers || servers.contains(where: { $0.port == nil }) { return true }
        if config.hasOwnNetwork {
            guard let names = config.container?.declaredNames, !names.contains(PartialText(address.host)) else {
                return true
            }
            if address.isOnlyLocal { return config.listens(on: address.port) }
            guard address.hostIsAddress else { return mayResolve(address.host, among: names) }
        }
        return servers.contains { server in
            guard let container = server.container, server.hasOwnNetwork else {
                return address.hostIsAddress && server.boundHost != nil
                    ? server.listens(at: address) : server.listens(on: address.port)
            }
            return !container.arePortsKnown || container.ports.contains { $0.outside == address.port }
        }
    }

    /// - Parameter names: the services and aliases of a compose file, or the Services of manifests.
    private func mayResolve(_ host: String, among names: Set<PartialText>) -> Bool {
        let labels = host.lowercased().split(separator: ".").map(String.init)
        // A name with another domain than that of Kubernetes may exist outside.
        if labels.count > 1, !labels.contains("svc") { return true }
        // Compose names a container PROJECT-SERVICE-NUMBER, or with underscores before version 2.
        let service = host.wholeMatch(of: #/(.+)[-_]\d+/#)?.output.1
        return names.contains { name in
            guard let name = name.known else { return true }
            return labels.prefix(2).contains(name.lowercased())
                || ["-", "_"].contains { service?.hasSuffix($0 + name) == true }
        }
    }

    // MARK: Announced addresses and published ports

    private var announcements: [ConfiguredAddressFact] {
        guard let address = config.announced else { return [] }
        let place = config.isSentinel ? config.file : config.place(config.announceDirective)
        var facts = [fact(.announced, address: address, at: place, meant: correction(of: address, to: config.port))]
        if let busPort = config.busPort {
            // cluster-announce-port alone does not change the announced bus port.
            let port = config.number("cluster-announce-bus-port").flatMap { $0 == 0 ? nil : $0 } ?? busPort
            let bus = Endpoint(host: address.host, port: port)
            facts.append(fact(.announcedBus, address: bus, at: place, meant: correction(of: bus, to: busPort)))
        }
        return facts
    }

    /// The address at which a container's port is really reached, if the announced one has another port.
    private func correction(of address: Endpoint, to port: Int?) -> String? {
        guard let container = config.container, let port, config.hasOwnLoopback, container.isDescribed,
            container.arePortsKnown, !container.isPod, !address.isOnlyLocal
        else { return nil }
        let reachable: [Int]
        if config.matches(name: address.host) {
            reachable = [port]
        } else if address.port == port, !isSharedHost(address.host) {
            // The address may be one that the container gets at startup.
            return nil
        } else {
            reachable = container.ports.filter { $0.inside == port }.compactMap(\.outside)
        }
        guard let meant = reachable.first, !reachable.contains(address.port) else { return nil }
        return Endpoint(host: address.host, port: meant).description
    }

    /// Whether several containers announce a host that is not a container, which therefore is the Docker host.
    private func isSharedHost(_ host: String) -> Bool {
        !deployment.contains { $0.matches(name: host) } && deployment.count { $0.announced?.host == host } > 1
    }

    /// The first published port, if the container publishes no port on which one of its servers listens.
    private var publications: [ConfiguredAddressFact] {
        guard let container = config.container, config.hasOwnLoopback, container.arePortsKnown,
            [.official, .bitnami].contains(container.image.family), !container.hasSidecar,
            // Some releases of Bitnami's images read this variable instead of REDIS_PORT_NUMBER.
            container.image.family == .official || container.variables["REDIS_PORT"] == nil,
            let first = container.ports.first
        else { return [] }
        let servers = deployment.filter { $0.host == config.host }
        let isUnused = servers.allSatisfy { server in
            server.isComplete && !container.ports.contains { server.listens(on: $0.inside) }
        }
        guard isUnused, !config.hasUnexaminedPeers else { return [] }
        let address = Endpoint(host: config.host, port: first.inside)
        return [fact(.published, address: address, at: first.place.description, meant: config.node.text)]
    }
}
