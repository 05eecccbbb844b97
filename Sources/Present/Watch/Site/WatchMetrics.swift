import Foundation
import History
import Reports
import RuleFormat

/// The Prometheus metrics of the watched clusters.
struct WatchMetrics {
    private static let maxClusterNameLength = 256

    private var page = MetricPage(common: [])

    var text: String { page.text }

    init(of clusters: [ScannedCluster]) {
        for cluster in clusters {
            page.common = [("cluster", String(cluster.name.prefix(Self.maxClusterNameLength)))]
            addScans(of: cluster)
            addOpenProblems(cluster.round.open)
            // Without access to any server, the figures of a report would look like those of an outage.
            if let report = cluster.renderedReport, !cluster.round.isBlind {
                page.add(contentsOf: report.metrics(labels: page.common))
            }
            addNodes(cluster.round.metrics[...])
        }
    }

    private mutating func addScans(of cluster: ScannedCluster) {
        page.addGauge(
            "rcdoctor_up",
            help: "1 if any node responded to the last scan.",
            samples: [(labels: [], value: cluster.round.hasAnswer ? 1 : 0)]
        )
        page.addGauge(
            "rcdoctor_blind",
            help: "1 if all running servers denied the last scan access, so that their state is unknown.",
            samples: [(labels: [], value: cluster.round.isBlind ? 1 : 0)]
        )
        page.addCounter(
            "rcdoctor_scans_total",
            help: "Scans of the cluster since the watch began.",
            samples: [(labels: [], value: Double(cluster.scanCount))]
        )
        page.addCounter(
            "rcdoctor_failed_scans_total",
            help: "Scans in which no node responded.",
            samples: [(labels: [], value: Double(cluster.failedScanCount))]
        )
        page.addGauge(
            "rcdoctor_last_scan_timestamp_seconds",
            help: "When the last scan began.",
            samples: [(labels: [], value: cluster.round.time.timeIntervalSince1970.rounded(.down))]
        )
    }

    /// Adds the number of problems for each rule and severity.
    private mutating func addOpenProblems(_ problems: [Episode]) {
        let groups = Dictionary(grouping: problems) { problem in "\(problem.rule) \(problem.severity)" }
        var samples: [MetricPage.Sample] = []
        for (_, group) in groups.sorted(by: { $0.key < $1.key }) {
            let problem = group[0]
            let labels = [("rule", problem.rule), ("severity", problem.severity.rawValue)]
            samples.append((labels: labels, value: Double(group.count)))
        }
        page.addGauge(
            "rcdoctor_open_problems",
            help: "Findings that two scans have confirmed, excluding consequences.",
            samples: samples
        )
    }

    private mutating func addNodes(_ nodes: ArraySlice<NodeMetrics>) {
        func addGauge(_ name: String, help: String, value valueOf: (NodeMetrics) -> Double?) {
            var samples: [MetricPage.Sample] = []
            for metrics in nodes {
                if let value = valueOf(metrics) { samples.append((labels: [("node", metrics.node)], value: value)) }
            }
            page.addGauge(name, help: help, samples: samples)
        }

        addGauge("rcdoctor_node_memory_bytes", help: "Memory that the node uses.") { $0.memory.map(Double.init) }
        addGauge("rcdoctor_node_clients", help: "Clients that are connected.") { $0.clients.map(Double.init) }
        addGauge("rcdoctor_node_replication_lag_bytes", help: "How far a replica is behind its master.") {
            $0.lag.map(Double.init)
        }
        addGauge("rcdoctor_node_commands_per_second", help: "Application commands.") { $0.operations }
        addGauge("rcdoctor_node_answer_seconds", help: "Time the node took to reply to all queries.") { metrics in
            metrics.latency.map { milliseconds in milliseconds / 1000 }
        }
    }
}
