package import ClusterModel
package import Facts
import Foundation

/// Pods of a Kubernetes cluster, by their addresses.
package struct Pods: Sendable {
    private let pods: [String: Pod]

    /// Asks kubectl, with the operator's own configuration.
    ///
    /// - Parameters:
    ///   - namespace: nil for the one that kubectl is set to.
    ///   - selector: which pods, by their labels.
    package init(namespace: String?, selector: String?) async throws(ShellTrouble) {
        let options = (namespace.map { ["-n", $0] } ?? []) + (selector.map { ["-l", $0] } ?? [])
        let query = ShellQuery.output(["kubectl", "get", "pods", "-o", "json"] + options)
        let here = Endpoint(host: "localhost", port: 0)
        let answer = try await MachineAccess(.command([])).call([query], at: here, Routes(), within: .seconds(15))[0]
        if answer.status == 127 { throw ShellTrouble("kubectl was not found") }
        // Warnings may precede and follow the JSON.
        guard let start = answer.bytes.firstIndex(of: UInt8(ascii: "{")),
            let end = answer.bytes.lastIndex(of: UInt8(ascii: "}")), answer.status == 0,
            let list = try? Self.decoder.decode(PodList.self, from: Data(answer.bytes[start...end]))
        else {
            let words = answer.text.split(whereSeparator: \.isNewline).last.map { String($0.prefix(200)) }
            throw ShellTrouble("kubectl get pods: \(words ?? "no list of pods")")
        }
        let places = list.items.flatMap { pod in pod.addresses.map { ($0, pod) } }
        pods = Dictionary(places) { first, _ in first }
        guard !pods.isEmpty else { throw ShellTrouble("kubectl get pods: no pod with an address. Give -n or -l") }
    }

    private static var decoder: JSONDecoder {
        let decoder = JSONDecoder()
        decoder.dateDecodingStrategy = .iso8601
        return decoder
    }

    /// Their servers.
    var endpoints: [Endpoint] {
        pods.filter { $0.value.isServer }.sorted { $0.key < $1.key }
            .map { Endpoint(host: $0.key, port: $0.value.server.port) }
    }

    /// The command that runs a program in the pod with this address.
    func command(for host: String) throws(ShellTrouble) -> [String] {
        guard let pod = pods[host] else { throw ShellTrouble("no pod has its address") }
        return [
            "kubectl", "exec", "-i", "-n", pod.metadata.namespace, pod.metadata.name, "-c", pod.server.name, "--",
        ]
    }

    package func facts(of nodes: [Endpoint]) -> [PodFact] {
        nodes.compactMap { node in
            pods[node.host].map { pod in
                let status = pod.status.containerStatuses?.first { $0.name == pod.server.name }
                let ended = status?.lastState?.terminated ?? status?.state?.terminated
                return PodFact(
                    node: node.description,
                    pod: pod.metadata.name,
                    namespace: pod.metadata.namespace,
                    machine: pod.spec.nodeName,
                    container: pod.server.name,
                    restarts: status?.restartCount ?? 0,
                    reason: ended?.reason ?? status?.state?.waiting?.reason,
                    exitCode: ended?.exitCode,
                    ageSeconds: ended?.finishedAt.map { Int(Date.now.timeIntervalSince($0)) }
                )
            }
        }
    }
}

/// The relevant parts of `kubectl get pods -o json`.
private struct PodList: Decodable {
    let items: [Pod]
}

private struct Pod: Decodable, Sendable {
    struct Metadata: Decodable {
        let name, namespace: String
    }
    struct Spec: Decodable {
        let nodeName: String?
        let containers: [Container]
    }
    struct Container: Decodable {
        struct Port: Decodable {
            let containerPort: Int
        }
        let name: String
        let image: String?
        let ports: [Port]?

        var isServer: Bool {
            let image = image?.split(separator: "/").last ?? ""
            return !image.contains("exporter")
                && ["redis", "valkey"].contains { name.contains($0) || image.hasPrefix($0) }
        }

        /// The lowest port is the client port.
        var port: Int { ports?.map(\.containerPort).min() ?? 6379 }
    }
    struct Status: Decodable {
        struct Address: Decodable {
            let ip: String
        }
        let podIP: String?
        let podIPs: [Address]?
        let containerStatuses: [ContainerStatus]?
    }
    struct ContainerStatus: Decodable {
        let name: String
        let restartCount: Int
        let state, lastState: State?
    }
    struct State: Decodable {
        struct Waiting: Decodable {
            let reason: String?
        }
        struct Terminated: Decodable {
            let reason: String?
            let exitCode: Int?
            let finishedAt: Date?
        }
        let waiting: Waiting?
        let terminated: Terminated?
    }

    let metadata: Metadata
    let spec: Spec
    let status: Status

    var addresses: [String] { Set((status.podIPs ?? []).map(\.ip) + [status.podIP].compactMap { $0 }).sorted() }

    var isServer: Bool { spec.containers.contains(where: \.isServer) }

    /// Other containers export metrics or write backups.
    var server: Container {
        spec.containers.first(where: \.isServer) ?? spec.containers.first
            ?? Container(name: "redis", image: nil, ports: nil)
    }
}
