import ClusterModel
import Diagnosis
import Examination
import History
import Nodes
import Rules
import Samples

/// Reads the metrics of the nodes in each round.
///
/// Command rates are computed from the counters of two rounds, because the server's own `instantaneous_ops_per_sec`
/// includes the commands of rcdoctor.
struct MetricsReader {
    private var lastCounters: [NodeName: Counters] = [:]

    /// The metrics of the nodes that responded to an examination.
    mutating func read(_ examination: Examination) throws -> [NodeMetrics] {
        var metrics = try NodeMetrics.all(examination.store, pod: examination.diagnosis.labels.pod)
        setCommandRates(in: &metrics, from: examination.sample.counters)
        return metrics
    }

    /// The metrics of the last round, with the values that a poll has read.
    mutating func update(
        _ lastMetrics: [NodeMetrics],
        with sample: LiveSample,
        counters: [NodeName: Counters]
    ) -> [NodeMetrics] {
        let nodesByName = Dictionary(sample.nodes.map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })
        var lagsByAddress: [String: Int] = [:]
        // Each master reports the lags of its replicas; if two report the same address, the greater lag counts.
        for node in sample.nodes { lagsByAddress.merge(node.lags, uniquingKeysWith: max) }

        var metrics = lastMetrics.map { last in
            var current = NodeMetrics(node: last.node, pod: last.pod, lag: last.lag)
            guard let node = nodesByName[NodeName(last.node)] else { return current }
            if let lag = lagsByAddress[node.addressAsReplica.description] { current.lag = lag }
            current.latency = node.replyMilliseconds
            if let info = node.info {
                current.memory = info.integer("used_memory")
                current.clients = info.clientCount(ownConnections: 1)
                current.counters = NodeMetrics.counterFields.compactMapValues { field in info.integer(field) }
            }
            return current
        }
        setCommandRates(in: &metrics, from: counters)
        return metrics
    }

    /// Sets the rates since the last round, and keeps the counters for the next round.
    private mutating func setCommandRates(in metrics: inout [NodeMetrics], from counters: [NodeName: Counters]) {
        for index in metrics.indices {
            let node = NodeName(metrics[index].node)
            guard let earlier = lastCounters[node], let current = counters[node] else { continue }
            metrics[index].operations = current.commandsPerSecond(since: earlier)?.rounded()
        }
        lastCounters = counters
    }
}
