package import ClusterModel
import Deployment
import Diagnosis
package import Examination
import Hosts
import Platform
import Rules
import ServerConnection

/// The servers and Sentinels that the operator has named by address, node ID, host or pod.
package struct NodeSelection: Sendable, Hashable, Codable {
    /// The names as they were given.
    package let names: [String]
    /// The addresses of the matching nodes, sorted and never empty.
    package let nodes: [NodeName]

    /// Finds the nodes with these names; host names are also looked up in the DNS.
    ///
    /// - Throws: `PlanningError` if a name matches no node, and a database error if the facts can't be read.
    package init(_ names: [String], in examination: Examination) async throws {
        let local = examination.hosts.localNodes.isEmpty ? [] : Set(FileTree().ownAddresses.map(String.init))
        try await self.init(names, in: examination, localAddresses: local)
    }

    /// A name that resolves to one of the local addresses selects the nodes at all of them.
    fileprivate init(_ names: [String], in examination: Examination, localAddresses local: Set<String>) async throws {
        let known = try await Self.identities(in: examination)
        var selected: Set<NodeName> = []
        for name in names {
            let address = Endpoint(name) ?? Endpoint("127.0.0.1:\(name.trimmingPrefix(":"))")
            var hosts: Set = [(address?.host ?? name).lowercased()]
            if examination.hosts.containers.isEmpty {
                hosts.formUnion(await HostAddresses.lookUp(address?.host ?? name))
            }
            // On the local host, some nodes may be known by a loopback address and others by a public one.
            if address == nil, !hosts.isDisjoint(with: local) { hosts.formUnion(local) }
            let matches = known.filter { _, node in
                let hasPort = address.map { node.ports.contains($0.port) } ?? true
                return hasPort && !node.hosts.isDisjoint(with: hosts) || name.count >= 8 && node.id.hasPrefix(name)
            }
            guard !matches.isEmpty else {
                let examples = examination.diagnosis.labels[Array(known.keys.sorted().prefix(12))]
                throw PlanningError(RequestObstacle.unknownName(name, examples: examples))
            }
            selected.formUnion(matches.keys)
        }
        self.names = names
        nodes = selected.sorted()
    }

    package init(nodes: [NodeName]) {
        names = nodes.map(\.text)
        self.nodes = nodes
    }

    /// The selected nodes without Sentinels; throws unless there is one for each name.
    func servers(in examination: Examination) throws(PlanningError) -> [NodeName] {
        let servers = nodes.filter { examination.deployment.running($0)?.isSentinel != true }
        guard servers.count == Set(names).count else {
            throw PlanningError(HandoverObstacle.unclearReplica(names: names, serverCount: servers.count))
        }
        return servers
    }

    private struct Identity {
        var id = ""
        /// IP addresses, and the names of the pod and the host, in lower case.
        var hosts: Set<String> = []
        var ports: Set<Int> = []

        mutating func add(_ name: String) {
            let address = Endpoint(name) ?? Endpoint(host: name, port: 0)
            guard !address.host.isEmpty else { return }
            ports.insert(address.port)
            hosts.insert(address.host.lowercased())
            if !address.hostIsAddress { hosts.insert(address.host.prefix { $0 != "." }.lowercased()) }
        }
    }

    private static func identities(in examination: Examination) async throws -> [NodeName: Identity] {
        var known: [NodeName: Identity] = [:]
        for (node, name) in try examination.knownNames() { known[node, default: Identity()].add(name) }
        var addresses: [String: Set<String>] = [:]
        for node in examination.deployment.queried {
            known[node.name]?.id = node.id?.text ?? ""
            let host = node.endpoint.host
            if addresses[host] == nil, examination.hosts.containers.isEmpty {
                addresses[host] = await HostAddresses.lookUp(host)
            }
            for name in node.ownHosts + addresses[host, default: []] { known[node.name]?.add(name) }
        }
        return known
    }

}

extension RepairPlan.DeclaredLoss {
    /// Declares the members with these names lost; names have the same forms as in a ``NodeSelection``.
    ///
    /// Hosts and pods are replaced by addresses, so that a resumed request can't include further nodes. A name that
    /// matches nothing is kept, and the planner then lists the members that don't respond. Because data is given up,
    /// the host part of a node's address does not stand for the other addresses of that host.
    ///
    /// - Throws: a database error if the facts can't be read.
    package init(resolving names: [String], promoting replicas: [String]?, in examination: Examination) async throws {
        let members = Member.all(in: examination.deployment)
        func resolve(_ names: [String], isExact: (Member, String) -> Bool) async throws -> [String] {
            var resolved: [String] = []
            for name in names {
                var nodes: [NodeName] = []
                if !members.contains(where: { isExact($0, name) }) {
                    do {
                        nodes = try await NodeSelection([name], in: examination, localAddresses: []).nodes
                    } catch is PlanningError {}
                }
                if case let exact = nodes.filter({ $0.endpoint?.host == name }), !exact.isEmpty { nodes = exact }
                let addresses = nodes.filter { node in members.contains { $0.address == node } }.map(\.text)
                resolved += addresses.isEmpty ? [name] : addresses
            }
            return resolved.withoutDuplicates
        }
        let lost = try await resolve(names) { member, name in member.matches(name: name) }
        let promoted = try await resolve(replicas ?? []) { member, name in member.address?.text == name }
        self.init(names: lost, promoted: replicas == nil ? nil : promoted.map { NodeName($0) })
    }
}
