import ClusterModel
import ConfigFiles
import Facts
import Foundation
package import HostAccess
import Platform
package import Samples

/// What Kubernetes or Docker knows about the containers of nodes: their state, their last exit, and their output.
struct ContainerCollector {
    struct Sample {
        var listed: [ServerContainer] = []
        var containers: [NodeName: ServerContainer] = [:]
        var pods: [PodFact] = []
        var secrets: [PodSecretFact] = []
        var services: [PodServiceFact] = []
        var logs: [LogSample] = []
        var stopped: [StoppedServerFact] = []
        var refusals: [CollectionFact] = []
    }

    private typealias Log = Result<(text: String, clock: HostClock), ContainerError>

    let containers: ContainerSet

    func collect(_ nodes: [NodeSample]) async -> Sample {
        var sample = Sample(listed: containers.members)
        let placed = nodes.compactMap { node in containers.container(of: node).map { (node: node.name, container: $0) }
        }
        let unplaced = sample.listed.filter { container in
            !container.hasAddress && !placed.contains { $0.container == container }
        }
        let logs = await (placed.map(\.container) + unplaced).limitedMap(HostAccess.maxConcurrency, Self.log)
        let missing = nodes.filter { $0.info == nil && containers.container(of: $0) == nil }.map(\.name)
        let guessed = zip(unplaced, logs.dropFirst(placed.count)).map { container, log in
            let sole = unplaced.count == 1 && missing.count == 1 ? missing.first : nil
            let name = Self.member(startedIn: log, nodes: nodes).flatMap { missing.contains($0) ? $0 : nil } ?? sole
            return (node: name ?? NodeName(container.endpoint), container: container)
        }
        let secrets = nodes.flatMap { node in
            [
                containers.login(at: node.requestedEndpoint)?.password,
                containers.login(at: node.requestedEndpoint)?.stored?.value, node.config?["requirepass"]?.secret,
                node.config?["masterauth"]?.secret,
            ]
        }
        let answering = Set(nodes.filter { $0.info != nil }.map(\.name))
        for ((node, container), log) in zip(placed + guessed, logs) where sample.containers[node] == nil {
            sample.containers[node] = container
            sample.containers[node]?.clientOptions = containers.login(of: container)?.clientOptions ?? []
            sample.pods.append(container.fact(node: node, hiding: secrets.compactMap(\.self)))
            let source = "\(container.tool[0]) logs \(container.name)"
            switch log {
            case .success(let (text, clock)):
                let isComplete = text.utf8.count { $0 == UInt8(ascii: "\n") } < ContainerSet.logLines
                sample.logs.append(
                    LogSample(node: node, source: source, text: text, clock: clock, isComplete: isComplete)
                )
            case .failure(let error):
                sample.refusals.append(
                    CollectionFact(node: node, collector: .serverLog, status: .notAsked, detail: "\(error)")
                )
            case nil: break
            }
            if [.waiting, .exited].contains(container.state), !answering.contains(node) {
                sample.stopped.append(StoppedServerFact(node: node, host: container.name, logFile: source))
            }
        }
        for node in nodes {
            guard let container = sample.containers[node.name] else { continue }
            if let secret = secretFact(of: node, in: container) { sample.secrets.append(secret) }
            sample.services += serviceFacts(of: node, in: container)
        }
        return sample
    }

    private func secretFact(of node: NodeSample, in container: ServerContainer) -> PodSecretFact? {
        guard node.authRequired == true, let login = containers.login(of: container), let stored = login.stored else {
            return nil
        }
        // The Secret may belong to another user, such as a probe's.
        let accepted =
            node.hasUser(withPassword: stored.value) ?? (node.state != .wrongPassword && login.password == stored.value)
        let change = stored.place.changed.flatMap {
            let podStart = container.podStart ?? .distantFuture
            return $0 >= podStart ? $0 : nil
        }
        return PodSecretFact(
            node: node.name,
            secretName: stored.place.secret,
            secretKey: stored.place.key,
            accepted: accepted,
            changedSeconds: change.map { max(0, Int(-$0.timeIntervalSinceNow)) }
        )
    }

    /// A tunnel bypasses Services, so their descriptions have to show whether they lead to the node.
    private func serviceFacts(of node: NodeSample, in container: ServerContainer) -> [PodServiceFact] {
        func number(_ name: String) -> Int? {
            node.config?[name]?.text.flatMap { Int($0) }.flatMap { $0 > 0 ? $0 : nil }
        }
        let own = node.nodes?.myself
        let ports = [node.ports.plain, node.ports.tls, container.endpoint.port].compactMap(\.self)
        var announced: [(address: Endpoint, ports: [Int])] = []
        if let client = own?.endpoint, let bus = node.busEndpoint {
            announced = [
                (client, ports),
                (bus, node.listeningBusPort.map { [$0] } ?? ports.map { $0.plus(NodePorts.busOffset) }),
            ]
        } else if let host = node.config?["replica-announce-ip"]?.text, !host.isEmpty {
            announced = [
                (Endpoint(host: host, port: number("replica-announce-port") ?? container.endpoint.port), ports)
            ]
        }
        return announced.compactMap { address, ports in
            let service = containers.service(at: address)
            guard service != nil || containers.isInServiceRange(address.host) else { return nil }
            let fault: String? =
                switch service {
                case nil: "no_service"
                case let service? where service.pods.isEmpty: "no_pod"
                case let service? where service.pods != [container.name]: "other_pods"
                case let service? where service.target(of: address).map(ports.contains) != true: "no_port"
                case let service?: container.isReady == false && !service.includesUnready ? "not_ready" : nil
                }
            return PodServiceFact(
                node: node.name,
                address: address.description,
                serviceName: service?.name,
                fault: fault
            )
        }
    }

    /// Fetches a container's log; nil if it has never run.
    private static func log(of container: ServerContainer) async -> Log? {
        guard container.hasRun else { return nil }
        do {
            return .success(try await ContainerSet.log(of: container))
        } catch {
            return .failure(error)
        }
    }

    /// Returns the cluster address of the node whose ID appears in the log's last startup message.
    private static func member(startedIn log: Log?, nodes: [NodeSample]) -> NodeName? {
        guard case .success(let (text, _)) = log, let start = text.ranges(of: ", I'm ").last,
            let id = NodeID(String(text[start.upperBound...].prefix(40)))
        else { return nil }
        return nodes.lazy.compactMap { $0.nodes?[id]?.endpoint }.first.map(NodeName.init)
    }
}

extension ContainerSet {
    /// Returns a node's container, looked up by its requested address and then by its endpoint.
    package func container(of node: NodeSample) -> ServerContainer? {
        container(at: node.requestedEndpoint) ?? container(at: node.endpoint)
    }
}
