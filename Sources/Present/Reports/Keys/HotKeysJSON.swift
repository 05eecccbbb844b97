import ClusterModel
package import Foundation
import Keyspace
import Localization
package import Samples

/// A ``HotKeyReport`` as JSON, schema 1; see docs/guides/memory.md.
package enum HotKeysJSON {
    package static func data(_ report: HotKeyReport) throws -> Data {
        try JSONText.pretty(document(report))
    }

    private static func document(_ report: HotKeyReport) -> JSONValue {
        [
            "schema": 1,
            "kind": "hot",
            "complete": .bool(report.isComplete),
            "tracked_seconds": .number((report.trackedSeconds * 1000).rounded() / 1000),
            "nodes": .array(report.nodes.map { node($0, report: report) }),
            "by_cpu": ranking(by: .cpuMicroseconds, field: "cpu_microseconds", report: report),
            "by_network": ranking(by: .networkBytes, field: "network_bytes", report: report),
            "by_lfu_counter": ranking(by: .lfuCounter, field: "lfu_counter", report: report),
        ]
    }

    private static func node(_ node: HotKeyReport.Node, report: HotKeyReport) -> JSONValue {
        [
            "name": .string(node.endpoint.description),
            "role": KeysJSON.optional(node.isReplica.map { $0 ? "replica" : "master" }),
            "ops_per_second": KeysJSON.optional(node.commandsPerSecond),
            "method": KeysJSON.optional(node.method?.rawValue),
            "obstacles": .strings(node.obstacles.map(code)),
            "text": .string(HotKeyMessages(language: .english).outcome(of: node)),
            "capture_command": KeysJSON.optional(report.captureCommand(for: node)),
        ]
    }

    private static func ranking(by metric: HotKeyReport.Metric, field: String, report: HotKeyReport) -> JSONValue {
        let keys = report.ranking(by: metric).map { key, node -> JSONValue in
            [
                "name": report.showsNames ? .string(key.name.description) : .null,
                "source": .string(node.endpoint.description),
                "slot": .integer(key.slot),
                "database": KeysJSON.optional(key.database),
                field: .integer(key.amount),
                "node_total": KeysJSON.optional(key.nodeTotal),
            ]
        }
        return .array(keys)
    }

    private static func code(of obstacle: HotKeyReport.Obstacle) -> String {
        switch obstacle {
        case .noHotkeysCommand: "no_hotkeys_command"
        case .hotkeysDisabled: "hotkeys_disabled"
        case .hotkeysDenied: "hotkeys_denied"
        case .otherTrackingRuns: "other_tracking_runs"
        case .otherResultsKept: "other_results_kept"
        case .trackingLost: "tracking_lost"
        case .noLFUPolicy: "no_lfu_policy"
        case .failed: "failed"
        }
    }
}
