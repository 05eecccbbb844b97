import ClusterModel
import Facts
import Localization
import Nodes
import Rules
import SampleCluster
import Samples
import Testing

@testable import Deployment
@testable import Derivations
@testable import Reports

@Suite struct NodeTableTests {
    private func table(_ cluster: SampleCluster) -> NodeTable {
        NodeTable(LiveSample(nodes: cluster.samples), labels: NodeLabels())
    }

    private func text(_ table: NodeTable, width: Int = 120, language: Language = .english) -> String {
        let style = TerminalStyle(color: false, unicode: true, width: width, language: language)
        return table.statusText(style: style, scanCommand: "rcdoctor scan")
    }

    private func busyCluster() throws -> SampleCluster {
        var cluster = try SampleCluster()
        for index in cluster.members.indices {
            cluster.members[index].keys = 12_345_678
            cluster.members[index].infoLines = [
                "used_memory:\(12 << 30)", "maxmemory:\(16 << 30)", "connected_clients:1200", "maxclients:10000",
                "instantaneous_ops_per_sec:54321", "uptime_in_seconds:9000000", "master_repl_offset:14",
            ]
        }
        return cluster
    }

    @Test("a single busy server is unavailable, and its unknown role is not counted")
    func busyServer() {
        let server = NodeSample(endpoint: Endpoint(host: "10.0.0.1", port: 6379), seed: true, state: .busy)
        let text = text(NodeTable(LiveSample(nodes: [server]), labels: NodeLabels()))
        #expect(text.contains("10.0.0.1:6379 unavailable"), "\(text)")
        #expect(!text.contains("0 servers"), "\(text)")
    }

    @Test("the table fits 80 columns and has more columns at 120", arguments: Language.allCases)
    func width(language: Language) throws {
        for width in [80, 120] {
            let text = text(table(try busyCluster()), width: width, language: language)
            #expect(text.split(separator: "\n").allSatisfy { TextWidth.of($0) <= width }, "\(text)")
            #expect(text.contains("12.3M  12.0G/16.0G") && !text.contains("!"), "\(text)")
            #expect(text.contains("7.2.6") == (width == 120))
        }
    }

    @Test(
        "an abnormal value is marked, and its column is kept at 80 columns",
        arguments: [
            ("used_memory:\(15 << 30)", "!15.0G/16.0G"), ("connected_clients:9500", "!9499"),
            ("uptime_in_seconds:30", "!30 s"), ("valkey_version:9.1.0", "9.1.0"), ("loading:1", "!loading"),
            ("loading:1", "slots unavailable"),
            ("rdb_last_bgsave_status:err", "!MISCONF"), ("rdb_last_bgsave_status:err", "!5,461 slots read-only"),
            ("min_slaves_good_slaves:0", "!NOREPLICAS"), ("paused_reason:client_pause", "!writes paused"),
            ("master_repl_offset:\(5 << 20)", "!5.0M"),
            ("used_memory:\(Int.max)", "!8.0E"), ("master_repl_offset:\(Int.max)", "!lagging"),
        ] as [(String, String)]
    )
    func abnormal(line: String, expected: String) throws {
        var cluster = try busyCluster()
        cluster.members[0].infoLines.removeAll { $0.hasPrefix(line.prefix { $0 != ":" }) }
        cluster.members[0].infoLines.append(line)
        let text = text(table(cluster), width: 80)
        #expect(text.contains(expected), "\(text)")
    }

    @Test("a replica whose link is down has no lag, and a poll updates the figures")
    func update() throws {
        var cluster = try busyCluster()
        var table = table(cluster)
        #expect(table.nodes[3].lag == 0)
        cluster.members[3].linkStatus = "down"
        table.update(with: LiveSample(nodes: cluster.samples), rates: [cluster.members[3].name: 7])
        #expect(table.nodes[3].state == .linkDown && table.nodes[3].lag == nil && table.nodes[3].commandsPerSecond == 7)
    }

    @Test("the link to its master is not a client of a replica", arguments: [("up", 1198), ("down", 1199)])
    func masterLink(status: String, clients: Int) throws {
        var cluster = try busyCluster()
        cluster.members[3].linkStatus = status
        #expect(table(cluster).nodes[3].clients == clients)
    }

    @Test("as in a scan, a node that requires a password has responded, and a master without slots is not counted")
    func counts() {
        let nodes = [
            server("a:1", role: .master, slots: .all, connection: .answered),
            server("b:1", role: .master, slots: SlotSet(), connection: .answered),
            server("c:1", role: .replica, master: "a:1", slots: SlotSet(), connection: .noPassword),
        ]
        let text = text(NodeTable(nodes: nodes, labels: NodeLabels()))
        #expect(text.hasPrefix("3 of 3 nodes responded   master with 1 replica"), "\(text)")
    }

    @Test("replicas that replicate from each other are listed once, and control characters are escaped")
    func hostile() {
        let names = ["a\u{1B}[2J:1", "b\nforged:1"]
        let nodes = zip(names, names.reversed()).map { server($0, role: .replica, master: $1) }
        let table = NodeTable(nodes: nodes, labels: NodeLabels())
        #expect(table.shards.map(\.count) == [2])
        #expect(!text(table).contains("\u{1B}") && !text(table).contains("\nforged"))
    }
}

private func server(
    _ address: String,
    role: Role,
    master: String? = nil,
    slots: SlotSet? = nil,
    connection: NodeState? = nil
) -> Server {
    var server = Server(name: NodeName(address))
    (server.role, server.master, server.listedSlots, server.connection) = (role, master, slots, connection)
    return server
}
