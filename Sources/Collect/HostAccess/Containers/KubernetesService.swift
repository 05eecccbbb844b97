package import ClusterModel

/// A Service with an address, and the pods that it selects.
package struct KubernetesService: Sendable, Equatable {
    package let name: String
    /// The names of the selected pods, ready or not.
    package let pods: [String]
    /// Whether it also leads to pods that are not ready.
    package let includesUnready: Bool
    /// The port of the pod for each address of the Service: cluster IP, DNS name, load balancer and node port.
    let targets: [Endpoint: Int]
    let clusterIP: String
    /// The Service's own addresses, excluding the hosts that expose its node ports.
    private let hosts: Set<String>

    /// Nil for a headless Service, and for one whose endpoints are managed by hand.
    init?(_ service: KubernetesObject, pods all: [KubernetesObject]) {
        guard let spec = service.spec, let address = spec.clusterIP, address != "None",
            spec.selector?.labels.isEmpty == false
        else { return nil }
        let selected = all.filter { service.selects($0) }
        name = service.metadata.name
        pods = selected.map(\.metadata.name)
        clusterIP = address
        includesUnready = spec.publishNotReadyAddresses == true
        let balancers = (service.status?.loadBalancer?.ingress ?? []).compactMap { $0.ip ?? $0.hostname }
        let names = [name, "\(name).\(service.metadata.namespace ?? "default")"]
        let hosts = (spec.clusterIPs ?? [address]) + names + (spec.externalIPs ?? []) + balancers
        let declared = (selected.first?.spec?.containers ?? []).flatMap { $0.ports ?? [] }
        var targets: [Endpoint: Int] = [:]
        for port in spec.ports ?? [] {
            let target = port.targetPort?.text ?? "\(port.port)"
            let number = Int(target) ?? declared.first { $0.name == target }?.containerPort ?? 0
            for host in hosts { targets[Endpoint(host: host, port: port.port)] = number }
            guard let nodePort = port.nodePort else { continue }
            for host in all.compactMap(\.status?.hostIP) { targets[Endpoint(host: host, port: nodePort)] = number }
        }
        self.targets = targets
        self.hosts = Set(hosts)
    }

    /// The port of the pod to which it forwards an address; nil if it has no such address.
    package func target(of address: Endpoint) -> Int? { targets[address.withoutClusterDomain] }

    /// Whether an address belongs to this Service, ignoring the port.
    func hasHost(of address: Endpoint) -> Bool { hosts.contains(address.withoutClusterDomain.host) }
}

extension KubernetesObject {
    /// Whether this Service selects a pod that has not terminated.
    func selects(_ pod: KubernetesObject) -> Bool {
        guard let labels = spec?.selector?.labels, !labels.isEmpty else { return false }
        return labels.allSatisfy { pod.metadata.labels?[$0] == $1 }
            && !["Failed", "Succeeded"].contains(pod.status?.phase)
    }
}

extension Endpoint {
    /// `redis.cache` for `redis.cache.svc.cluster.local`; a name of a ClusterSet stays, as it may lead to any cluster.
    var withoutClusterDomain: Endpoint {
        let labels = host.split(separator: ".")
        let end = labels.contains("clusterset") ? nil : labels.dropFirst(2).firstIndex(of: "svc")
        return Endpoint(host: labels[..<(end ?? labels.endIndex)].joined(separator: "."), port: port)
    }
}
