package import ClusterModel
import Facts
package import Samples

/// The commands that scans and measurements send, named as in CLIENT LIST and INFO commandstats.
enum OwnCommands {
    private static let monitoring: Set<Substring> = [
        "acl", "auth", "client", "cluster", "command", "commandlog", "config", "function", "hello", "info", "latency",
        "memory", "module", "ping", "slowlog", "time", "dbsize", "role", "replconf", "reset", "pubsub", "xinfo",
        "sentinel",
    ]
    private static let keySampling: Set = ["scan", "select", "type", "pttl"]
    /// Sent once for each slot or each sampled key; before 7.0, subcommands are counted under their command.
    static let bulk = ["cluster|countkeysinslot", "cluster", "memory|usage", "memory"]

    /// Sent at most once for each MEMORY USAGE of a sampled key.
    static let perSampledKey = ["type", "pttl", "scan", "select", "xlen", "xpending"]

    /// Whether the command asks about the server, and not about its data.
    static func isMonitoring(_ command: String) -> Bool { monitoring.contains(command.prefix { $0 != "|" }) }

    /// The calls per second that scans, measurements and other monitors can account for, besides the bulk commands.
    static func maxRate(of command: String) -> Double {
        switch command {
        // `PauseProbe` sends one in each scan.
        case "pfcount": 2
        // `SampledCensus` sends one in each scan.
        case "scan": 5
        // A measurement sends 100 PINGs and 20 CLIENT LISTs a second.
        case "ping": 300
        default: isMonitoring(command) ? 60 : 0
        }
    }

    /// Whether a measurement's connection can have this as its last command; `null` is that of a new connection.
    fileprivate static func contains(_ command: String) -> Bool {
        isMonitoring(command) || keySampling.contains(command) || command == "null"
    }
}

extension LiveSample {
    /// Returns a copy in which the connections of a running measurement count as our own, and not as clients.
    ///
    /// They are recent, and have the host and the user of the scan's connection, also behind NAT.
    ///
    /// - Parameter measured: the addresses of the nodes that are being measured.
    package func markingOwnConnections(on measured: Set<NodeName>) -> LiveSample {
        var sample = self
        for (index, node) in nodes.enumerated() where measured.contains(node.name) {
            guard let clients = node.details?.clients, let scan = clients.last(where: { $0.own == true }) else {
                continue
            }
            sample.nodes[index].details?.clients = clients.map { client in
                var client = client
                let ageSeconds = client.ageSeconds ?? 0
                if client.kind == "normal", client.host == scan.host, client.user == scan.user,
                    ageSeconds < 30, OwnCommands.contains(client.command ?? "null")
                {
                    client.own = true
                }
                return client
            }
        }
        return sample
    }
}
