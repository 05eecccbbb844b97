import ClusterModel
import ConfigFiles
import Facts
import MachineAccess
import Nodes
import Platform

/// What Kubernetes or Docker knows about the containers of nodes: their state, their last exit, and their output.
struct ContainerCollector {
    struct Sample {
        var listed: [ServerContainer] = []
        var containers: [String: ServerContainer] = [:]
        var pods: [PodFact] = []
        var logs: [LogSample] = []
        var stopped: [StoppedServerFact] = []
        var refusals: [CollectionFact] = []
    }

    private typealias Log = Result<(text: String, clock: MachineClock), ContainerError>

    let containers: ContainerSet

    func collect(_ nodes: [NodeSample]) async -> Sample {
        var sample = Sample(listed: containers.members)
        let placed = nodes.compactMap { node in containers.container(of: node).map { (node: node.name, container: $0) }
        }
        let unplaced = sample.listed.filter { container in
            !container.hasAddress && !placed.contains { $0.container == container }
        }
        let logs = await (placed.map(\.container) + unplaced).limitedMap(MachineAccess.maxConcurrency, Self.log)
        let missing = nodes.filter { $0.info == nil && containers.container(of: $0) == nil }.map(\.name)
        let guessed = zip(unplaced, logs.dropFirst(placed.count)).map { container, log in
            let sole = unplaced.count == 1 && missing.count == 1 ? missing.first : nil
            let name = Self.member(startedIn: log, nodes: nodes).flatMap { missing.contains($0) ? $0 : nil } ?? sole
            return (node: name ?? container.endpoint.description, container: container)
        }
        let secrets = nodes.flatMap { node in
            [
                containers.password(for: node.requestedEndpoint), node.config?["requirepass"]?.secret,
                node.config?["masterauth"]?.secret,
            ]
        }
        let answering = Set(nodes.filter { $0.info != nil }.map(\.name))
        for ((node, container), log) in zip(placed + guessed, logs) where sample.containers[node] == nil {
            sample.containers[node] = container
            sample.pods.append(container.fact(node: node, hiding: secrets.compactMap(\.self)))
            let source = "\(container.tool[0]) logs \(container.name)"
            switch log {
            case .success(let (text, clock)):
                let isWhole = text.utf8.count { $0 == UInt8(ascii: "\n") } < ContainerSet.logLines
                sample.logs.append(LogSample(node: node, source: source, text: text, clock: clock, isWhole: isWhole))
            case .failure(let error):
                sample.refusals.append(
                    CollectionFact(node: node, collector: .serverLog, status: .notAsked, detail: "\(error)")
                )
            case nil: break
            }
            if [.waiting, .exited].contains(container.state), !answering.contains(node) {
                sample.stopped.append(StoppedServerFact(node: node, machine: container.name, logFile: source))
            }
        }
        return sample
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

    /// Returns the cluster address of the node whose id appears in the log's last startup message.
    private static func member(startedIn log: Log?, nodes: [NodeSample]) -> String? {
        guard case .success(let (text, _)) = log, let start = text.ranges(of: ", I'm ").last,
            let id = NodeID(String(text[start.upperBound...].prefix(40)))
        else { return nil }
        return nodes.lazy.compactMap { $0.nodes?[id]?.endpoint }.first?.description
    }
}

extension ContainerSet {
    /// Returns a node's container, looked up by its requested address and then by its endpoint.
    func container(of node: NodeSample) -> ServerContainer? {
        container(at: node.requestedEndpoint) ?? container(at: node.endpoint)
    }
}
