import ClusterModel
import Diagnosis
import Facts
import Foundation
import RuleFormat
import Rules

/// The report as a text file for Prometheus (exposition format 0.0.4), as node_exporter's textfile collector reads it.
package struct PrometheusReport {
    private let report: Report

    package init(_ report: Report) {
        self.report = report
    }

    package var text: String {
        var page = MetricPage(common: [("targets", String(report.source.targets.joined(separator: " ").prefix(1024)))])
        write(to: &page)
        return page.text
    }

    /// Adds its metrics to a page that may have those of other clusters.
    package func write(to page: inout MetricPage) {
        let diagnosis = report.diagnosis
        let cluster = diagnosis.cluster
        page.addGauge(
            "rcdoctor_info",
            help: "Version of rcdoctor that made the scan.",
            samples: [([("version", report.toolVersion)], 1)]
        )
        if let started = try? Date(report.source.started, strategy: .iso8601) {
            page.addGauge(
                "rcdoctor_scan_timestamp_seconds",
                help: "Start of the scan, as a Unix timestamp.",
                samples: [([], started.timeIntervalSince1970.rounded(.down))]
            )
        }
        page.addGauge("rcdoctor_scan_seconds", help: "Duration of the scan.", samples: [([], report.source.seconds)])
        page.addGauge(
            "rcdoctor_cluster_nodes",
            help: "Known nodes.",
            samples: [([], Double(cluster.nodes))]
        )
        page.addGauge(
            "rcdoctor_cluster_nodes_answered",
            help: "Nodes that responded.",
            samples: [([], Double(cluster.reachable))]
        )
        page.addGauge("rcdoctor_cluster_masters", help: "Masters with slots.", samples: [([], Double(cluster.masters))])
        page.addGauge("rcdoctor_cluster_replicas", help: "Replicas.", samples: [([], Double(cluster.replicas))])
        if cluster.topology == .cluster {
            page.addGauge(
                "rcdoctor_cluster_slots_served",
                help: "Slots with a live owner.",
                samples: [([], Double(cluster.slotsServed))]
            )
        }
        page.addGauge(
            "rcdoctor_cluster_ok",
            help: "1 if every node that responded reports cluster_state:ok.",
            samples: [([], cluster.state == "ok" || cluster.isOutageUnnoticed ? 1 : 0)]
        )
        page.addGauge(
            "rcdoctor_problems",
            help: "Problems by severity, excluding consequences.",
            samples: Severity.allCases.map { ([("severity", $0.rawValue)], Double(diagnosis.count($0))) }
        )
        page.addGauge(
            "rcdoctor_answer",
            help: "1 for the answer to each question: are clients served now, after a failover, and after a restart?",
            samples: diagnosis.answers.flatMap { answer in
                QuestionAnswer.Value.allCases.map { value in
                    (
                        [("question", answer.question.rawValue), ("answer", value.rawValue)],
                        value == answer.value ? 1 : 0
                    )
                }
            }
        )
        page.addGauge("rcdoctor_finding", help: "Findings of a rule on a node.", samples: findings)
        if !secondsLeft.isEmpty {
            page.addGauge(
                "rcdoctor_seconds_left",
                help: "Time until steadily growing memory or connections reach their limit.",
                samples: secondsLeft
            )
        }
        page.addGauge("rcdoctor_rules", help: "Rules by outcome.", samples: rules)
        page.addGauge(
            "rcdoctor_rule_status",
            help: "1 for each rule's outcome.",
            samples: diagnosis.outcomes.map { ([("rule", $0.rule.id), ("status", Self.status($0))], 1) }
        )
    }

    /// One sample for each finding that has the columns `seconds_left` and `resource`.
    private var secondsLeft: [MetricPage.Sample] {
        report.diagnosis.unmutedFindings.compactMap { finding in
            guard let seconds = finding.row["seconds_left"]?.integer, let resource = finding.row["resource"]?.text
            else { return nil }
            return (
                [
                    ("node", String((finding.nodes.first?.text ?? "").prefix(Self.longestLabel))),
                    ("resource", resource),
                ],
                Double(seconds)
            )
        }
    }

    /// Caps label length, to protect the metrics store.
    private static let longestLabel = 256

    /// Root causes only: alerting on each consequence would cause the alert storm that rcdoctor should prevent.
    private var findings: [MetricPage.Sample] {
        var counts: [(labels: [MetricPage.Label], value: Double)] = []
        for finding in report.diagnosis.unmutedFindings where finding.causedBy == nil {
            let labels = [
                ("rule", finding.rule.id), ("severity", finding.severity.rawValue),
                ("node", String((finding.nodes.first?.text ?? "").prefix(Self.longestLabel))),
            ]
            if let place = counts.firstIndex(where: { $0.labels.map(\.1) == labels.map(\.1) }) {
                counts[place].value += 1
            } else {
                counts.append((labels, 1))
            }
        }
        return counts
    }

    private static func status(_ outcome: RuleOutcome) -> String {
        switch outcome.status {
        case .fired: "fired"
        case .clean: "clean"
        case .notEvaluated: "not_evaluated"
        case .broken: "broken"
        }
    }

    private var rules: [MetricPage.Sample] {
        var counts = ["fired": 0, "clean": 0, "not_evaluated": 0, "broken": 0]
        for outcome in report.diagnosis.outcomes { counts[Self.status(outcome), default: 0] += 1 }
        return counts.sorted { $0.key < $1.key }.map { ([("status", $0.key)], Double($0.value)) }
    }
}
