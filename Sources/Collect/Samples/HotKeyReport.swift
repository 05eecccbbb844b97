package import ClusterModel
package import Keyspace

/// The result of `rcdoctor keys --hot`: how each node was measured, and its busiest keys.
package struct HotKeyReport: Sendable {
    /// What keys are ranked by.
    package enum Metric: Sendable, CaseIterable {
        case cpuMicroseconds, networkBytes, lfuCounter
    }

    package enum Method: String, Sendable {
        case hotkeys, lfu
    }

    /// Why a method gave no result for a node; no text holds a key name.
    package enum Obstacle: Error, Hashable, Sendable {
        /// The server is too old for HOTKEYS, or is not Redis.
        case noHotkeysCommand(server: String)
        case hotkeysDisabled
        case hotkeysDenied
        case otherTrackingRuns
        /// HOTKEYS START would discard the results of another client.
        case otherResultsKept
        /// Another client has reset or replaced the tracking, or the server has restarted.
        case trackingLost
        case noLFUPolicy
        case failed(reason: String)
    }

    package struct Key: Sendable {
        package let name: KeyName
        package let slot: Int
        package let amount: Int
        /// The amount of all commands with keys on the node; nil for an LFU counter.
        package var nodeTotal: Int?
        /// Nil with HOTKEYS, which does not distinguish databases.
        package var database: Int?

        package init(name: KeyName, slot: Int, amount: Int, nodeTotal: Int? = nil, database: Int? = nil) {
            self.name = name
            self.slot = slot
            self.amount = amount
            self.nodeTotal = nodeTotal
            self.database = database
        }
    }

    package struct Node: Sendable {
        package let endpoint: Endpoint
        /// Nil if the node did not respond.
        package let isReplica: Bool?
        package let commandsPerSecond: Int?
        /// The port on which a capture can read requests; nil if the node has none, or did not respond.
        package let plainPort: Int?
        package let acceptsTLS: Bool
        /// Nil if the node was not measured.
        package var method: Method?
        /// One for each method that was tried without success.
        package var obstacles: [Obstacle] = []
        package var keys: [Metric: [Key]] = [:]

        package init(_ sample: NodeSample) {
            endpoint = sample.endpoint
            isReplica = sample.info?["role"].map { $0 != "master" }
            commandsPerSecond = sample.info?.integer("instantaneous_ops_per_sec")
            acceptsTLS = sample.ports.tls != nil || sample.usesTLS
            let reportedPort = acceptsTLS ? nil : sample.info?.integer("tcp_port")
            plainPort = (sample.ports.plain ?? reportedPort).flatMap { Endpoint.validPorts.contains($0) ? $0 : nil }
        }
    }

    /// The busiest first.
    package var nodes: [Node]
    /// The length of each ranking.
    package let top: Int
    /// How long HOTKEYS tracked the keys; 0 if it was not used.
    package var trackedSeconds = 0.0
    package var wasInterrupted = false
    /// The name of each node's pod or container, keyed by address.
    package var pods: [String: String] = [:]
    /// Whether the output may show key names.
    package var showsNames = true

    package init(nodes: [Node], top: Int) {
        self.nodes = nodes
        self.top = top
    }

    package var isComplete: Bool { !wasInterrupted && nodes.allSatisfy { $0.method != nil } }

    /// The keys of all nodes with the highest amounts.
    package func ranking(by metric: Metric) -> [(key: Key, node: Node)] {
        let all = nodes.flatMap { node in node.keys[metric, default: []].map { (key: $0, node: node) } }
        return Array(all.sorted { $0.key.amount > $1.key.amount }.prefix(top))
    }

    /// The command that captures the traffic of the unmeasured nodes on a node's host; nil if the node needs none.
    package func captureCommand(for node: Node) -> String? {
        guard node.method == nil, node.plainPort != nil else { return nil }
        let ports = nodes.filter { $0.method == nil && $0.endpoint.host == node.endpoint.host }.compactMap(\.plainPort)
        let filter = Set(ports).sorted().map { "port \($0)" }.joined(separator: " or ")
        let arguments = ["--interface any --duration 5s --include-user-data --filter", ShellWord.quoted(filter)]
        return ConnectionArguments().command("pcap", arguments: arguments)
    }
}
