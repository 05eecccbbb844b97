import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import HostAccess
import Hosts
import Localization
import RuleFormat

/// What advice needs to know about the nodes.
struct AdviceFacts {
    let examination: Examination
    let language: Language
    let deployment: Deployment
    /// The addresses of all nodes, the seeds first.
    private(set) var nodes: [NodeName] = []
    /// The addresses of the nodes that responded.
    private(set) var running: [NodeName] = []
    private var rows: [NodeName: [String: String]] = [:]
    let details: NodeDetails

    init(_ examination: Examination, language: Language? = nil) {
        self.examination = examination
        self.language = language ?? examination.language
        deployment = examination.deployment
        details = examination.nodeDetails
        for (node, values) in details.nodes where ShellLine.accepts(node.text) {
            nodes.append(node)
            rows[node] = values
            if values["state"] == "answered", values["origin"] != "predicted" { running.append(node) }
        }
    }

    /// A value of `NodeDetails.nodes`; nil if it is unknown, or unfit for a command.
    subscript(node: NodeName?, column: String) -> String? {
        node.flatMap { rows[$0]?[column] }.flatMap { ShellLine.accepts($0) ? $0 : nil }
    }

    func role(of node: NodeName?) -> Role? { self[node, "role"].flatMap(Role.init(rawValue:)) }
    private func master(of node: NodeName?) -> NodeName? { self[node, "master"].map(NodeName.init) }

    var isCluster: Bool { examination.diagnosis.cluster.topology == .cluster }
    var servers: [NodeName] { running.filter { self.role(of: $0) != .sentinel } }

    /// A representative container, preferably a running one; nil unless Kubernetes or Docker was queried.
    var anyContainer: ServerContainer? {
        let all = examination.hosts.allContainers
        return all.first { $0.state == .running } ?? all.first
    }

    func container(of node: NodeName?) -> ServerContainer? { node.flatMap { examination.hosts.containers[$0] } }

    func origin(of node: NodeName?) -> SettingOrigin? {
        (container(of: node) ?? anyContainer).map {
            SettingOrigin(of: $0, server: deployment.running(node), language: language)
        }
    }

    /// Whether only files or pasted text were examined.
    var isOffline: Bool { [.files, .pasted].contains(examination.kind) && !examination.targets.isEmpty }

    /// Whether the name of a node only identifies it within the report, so that no command may use it as an address.
    func lacksAddress(_ node: NodeName) -> Bool {
        if examination.kind == .live, rows[node] != nil { return false }
        guard let endpoint = node.endpoint else {
            return !node.isShellVariable && (isOffline || PlaceholderHost.matches(node.text))
        }
        // Servers with the same address in different deployments have a suffix such as #2.
        return PlaceholderHost.matches(endpoint.host) || endpoint.host.contains("#")
            || isOffline && Endpoint.unmaskedHost(endpoint.host) == nil
            || !endpoint.hostIsAddress && details.namedAfterFiles.contains(node.text)
    }

    /// Whether a path refers to pasted text or into an archive, so that no command can open it.
    func isTemporary(path: String) -> Bool {
        path.hasPrefix(InputFact.standardInput)
            || examination.temporaryInputs.contains { path == $0 || path.hasPrefix($0 + "/") }
    }

    /// The address of a node; nil if commands can't use its name.
    func endpoint(of node: NodeName?) -> Endpoint? { node.flatMap { lacksAddress($0) ? nil : $0.endpoint } }

    /// The host to which a remote shell connects for a node or a host name; nil if it is not known.
    func shellHost(of node: NodeName?) -> Endpoint? {
        guard let node, !lacksAddress(node) else { return nil }
        let host = node.endpoint ?? (node.text.contains(":") ? nil : Endpoint(host: node.text, port: 0))
        // In pasted text, a name usually is that of a pod or a container.
        return isOffline && host?.hostIsAddress == false && host?.isOnlyLocal == false ? nil : host
    }

    /// `valkey` or `redis`; an unreachable node is assumed to match the others.
    func flavour(of node: NodeName?) -> String {
        let flavour = self[node, "flavour"] ?? self[running.first, "flavour"]
        return flavour == "valkey" ? "valkey" : "redis"
    }

    /// The value of a property, with spaces between the items of a list; nil or empty if it is not known.
    ///
    /// - Parameter node: nil if the finding is about no particular node.
    func value(_ property: AdviceReference.Property, of node: NodeName?) -> String? {
        func having(role: Role) -> [NodeName] { running.filter { self.role(of: $0) == role } }
        func replicas(of master: NodeName?) -> [NodeName] {
            running.filter { master != nil && self.master(of: $0) == master }
        }
        switch property {
        case .host: return endpoint(of: node)?.host
        case .port: return node?.endpoint.map { String($0.port) }
        case .busPort: return self[node, "bus_port"] ?? node?.endpoint.map { String($0.port + NodePorts.busOffset) }
        case .group where examination.kind == .files: return details.monitors.first { $0.server == node }?.group
        case .sentinels where examination.kind == .files:
            return details.monitors.filter { node == nil || $0.server == node }.map(\.sentinel)
                .withoutDuplicates.joined(separator: " ")
        case .group: return deployment.copies.sentinels.first { node.map($0.members.contains) == true }?.group
        case .id, .pid, .dir, .configFile, .master: return self[node, property.rawValue]
        case .flavour: return flavour(of: node)
        case .cli: return CommandRenderer(facts: self).client(for: node)
        case .volumeAdvice: return origin(of: node)?.volumeAdvice
        case .replica: return deployment.copies.successors(among: replicas(of: node)).first?.node.text
        case .peer:
            let onOtherHost = running.first { self[$0, "host"] != node?.endpoint?.host }
            return (onOtherHost ?? running.first { $0 != node })?.text
        case .shard:
            guard let master = master(of: node) ?? node else { return nil }
            let members = replicas(of: master) + (running.contains(master) ? [master] : [])
            return members.isEmpty ? node?.text : members.joined(separator: " ")
        case .servers:
            guard !isCluster, let node else { return servers.joined(separator: " ") }
            return deployment.copies.shard(of: node).map(\.node).filter(servers.contains).joined(separator: " ")
        case .masters: return having(role: .master).joined(separator: " ")
        case .sentinels: return having(role: .sentinel).joined(separator: " ")
        case .seed: return running.first?.text ?? (examination.kind == .capture ? nodes.first?.text : nil)
        }
    }

}
