import ClusterModel
import Foundation
import Lab

enum NodeFileFaults {
    /// Faults in the files of nodes that are stopped, or fail to start because of them.
    static let all: [LabFault] = [
        LabFault(
            "nodes-conf-corrupt",
            rule: "topology/nodes-conf-corrupt",
            summary: "a replica's nodes.conf is truncated to 60 bytes: the node does not start",
            at: .replica,
            ask: .files,
            steps: [
                .stop(.replica),
                .edit(.replica, file: "nodes.conf", what: "truncated to 60 bytes") { text, _ in String(text.prefix(60))
                },
                .start(.replica, mayFail: true),
            ]
        ),
        LabFault(
            "nodes-conf-shared",
            rule: "topology/nodes-conf-shared",
            summary: "two config files use the same nodes.conf: the second node does not start",
            at: .replica,
            ask: .files,
            steps: .restart(
                .replica,
                .appendConfig(.replica, "cluster-config-file {otherReplica.folder}/nodes.conf"),
                mayFail: true
            )
        ),
        LabFault(
            "nodes-conf-unwritable",
            rule: "topology/nodes-conf-unwritable",
            summary: "a directory has replaced a replica's nodes.conf: the node exits at the next change",
            at: .replica,
            steps: [
                .files(.replica, what: "nodes.conf replaced by a directory") { directory, _ in
                    try LabFile.remove(directory + "/nodes.conf")
                    try LabFile.makeDirectory(directory + "/nodes.conf")
                },
                .sendIgnoringError(.replica, "CLUSTER", "SAVECONFIG"),
            ]
        ),
        LabFault(
            "nodes-conf-stale",
            rule: "topology/nodes-conf-stale",
            summary: "a master's nodes.conf was restored from an old backup that lists fewer slots",
            at: .other,
            // A file written in the last five seconds counts as up to date.
            settles: 7,
            steps: [
                .edit(.other, file: "nodes.conf", what: "the myself line now has only one slot") { text, run in
                    text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
                        guard line.contains("myself") else { return String(line) }
                        let first = run.members(.other).first?.slots.min() ?? 0
                        return line.split(separator: " ").prefix(8).joined(separator: " ") + " \(first)"
                    }
                    .joined(separator: "\n")
                }
            ]
        ),
        LabFault(
            "config-epoch-collision",
            rule: "topology/config-epoch-collision",
            summary: "all nodes are stopped, and two masters have the same config epoch in their nodes.conf",
            at: .other,
            ask: .files,
            steps: [
                .stop(.all),
                .edit(.other, file: "nodes.conf", what: "config epoch set to that of another master") { text, run in
                    let own = run.members(.other).first?.id.text
                    let other = run.members(.master).first?.id.text
                    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
                    let epoch = lines.first { line in other.map { line.hasPrefix($0) } ?? false }
                        .map { $0.split(separator: " ")[6] }
                    return lines.map { line in
                        var fields = line.split(separator: " ").map(String.init)
                        guard let own, let epoch, line.hasPrefix(own), fields.count > 6 else { return String(line) }
                        fields[6] = String(epoch)
                        return fields.joined(separator: " ")
                    }
                    .joined(separator: "\n")
                },
            ]
        ),
        LabFault(
            "replica-follows-nobody",
            rule: "topology/replica-follows-dead-or-replica",
            summary:
                "a replica's nodes.conf lists a master that never existed: gossip spreads it as a failed node",
            at: .replica,
            settles: 12,
            steps: [
                .stop(.replica),
                .edit(.replica, file: "nodes.conf", what: "master ID changed in the myself line") { text, run in
                    let own = run.members(.replica).first?.id.text ?? ""
                    let foreignNode = String(repeating: "ab", count: 20)
                    return text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
                        var fields = line.split(separator: " ").map(String.init)
                        guard line.hasPrefix(own), fields.count > 3 else { return String(line) }
                        fields[3] = foreignNode
                        return fields.joined(separator: " ")
                    }
                    .joined(separator: "\n")
                },
                .start(.replica),
            ]
        ),
        LabFault(
            "unknown-directive",
            rule: "config/refused-by-server",
            summary: "a config file has a misspelled directive: the node does not start",
            at: .replica,
            ask: .files,
            steps: .restart(.replica, .appendConfig(.replica, "maxmemory-polcy allkeys-lru"), mayFail: true)
        ),
        LabFault(
            "command-renamed-twice",
            rule: "config/refused-by-server",
            summary: "a config file disables one command twice: the node does not start",
            at: .replica,
            ask: .files,
            steps: .restart(
                .replica,
                .appendConfig(.replica, "rename-command KEYS \"\"", "rename-command KEYS \"\""),
                mayFail: true
            )
        ),
        LabFault(
            "port-used-twice",
            rule: "config/port-used-twice",
            summary: "two config files use the same port: the second node does not start",
            at: .otherReplica,
            ask: .files,
            steps: .restart(.replica, .appendConfig(.replica, "port {otherReplica.port}"), mayFail: true)
        ),
        LabFault(
            "bus-port-out-of-range",
            rule: "config/bus-port-collision",
            summary: "a port above 55535 leaves no room for the bus port: the node does not start",
            at: nil,
            ask: .files,
            steps: .restart(.replica, .appendConfig(.replica, "port 60000"), mayFail: true)
        ),
        LabFault(
            "masterauth-missing-in-file",
            rule: "config/masterauth-missing-in-file",
            summary: "config files set requirepass but not masterauth: replication fails after the next restart",
            at: .masters,
            ask: .files,
            steps: [.appendConfig(.all, "requirepass tutorial")]
        ),
        LabFault(
            "cluster-mode-off-in-file",
            rule: "config/cluster-mode-off",
            summary: "the config file of a stopped node sets cluster-enabled no",
            at: .replica,
            ask: .files,
            steps: [.stop(.replica), .appendConfig(.replica, "cluster-enabled no")]
        ),
    ]
}
