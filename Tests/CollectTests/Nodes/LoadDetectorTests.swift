import ClusterModel
import Facts
import Testing

@testable import Nodes
@testable import Samples

@Suite struct LoadDetectorTests {
    private let start = ContinuousClock.now

    /// - Parameter fields: lines of INFO, separated by spaces, that replace those of an idle master.
    private func sample(_ fields: String = "", at seconds: Int = 0) -> LiveSample {
        let idle = """
            run_id:a role:master used_cpu_user:0 used_memory:100000000 connected_clients:5 maxclients:1000 \
            total_commands_processed:0 expire_cycle_cpu_milliseconds:0 eventloop_duration_sum:0 cmdstat_get:calls=0,usec=0
            """
        let lines = Dictionary(grouping: "\(idle) \(fields)".split(separator: " ")) { $0.prefix { $0 != ":" } }
        let info = InfoText(lines.values.compactMap(\.last).joined(separator: "\r\n"))
        var node = NodeSample(endpoint: Endpoint(host: "h", port: 1), seed: true, state: .answered)
        var details = DetailFacts()
        details.commandStats = info.entries.filter { $0.field.hasPrefix("cmdstat_") }
        (node.info, node.details, node.answeredAt) = (info, details, start + .seconds(seconds))
        return LiveSample(nodes: [node])
    }

    @Test(
        "stalls, a busy thread and fast growth are triggers; ordinary load, restarts and our own commands are not",
        arguments: [
            ("cmdstat_keys:calls=5,usec=150000", "load"),
            ("cmdstat_hgetall:calls=5000,usec=2000000", "load"),
            ("used_cpu_user:6", "load"),
            ("eventloop_duration_sum:6000000", "load"),
            ("expire_cycle_cpu_milliseconds:900", "load"),
            ("used_memory:110000000", "memory"),
            ("connected_clients:60", "connections"),
            ("used_cpu_user:3 cmdstat_get:calls=900000,usec=1500000", ""),
            ("used_memory:100500000 connected_clients:7", ""),
            ("used_memory:110000000 role:slave", ""),
            ("used_memory:900000000 run_id:b", ""),
            ("cmdstat_client|list:calls=9,usec=200000 cmdstat_scan:calls=400,usec=200000", ""),
        ]
    )
    func triggers(fields: String, subject: String) {
        var detector = LoadDetector()
        _ = detector.consume(sample())
        let found = detector.consume(sample(fields, at: 10))
        #expect(found.map(\.subject.rawValue).joined() == subject)
    }

    @Test("details are needed when the work rises without more commands, and not while it stays the same")
    func details() {
        var detector = LoadDetector()
        let needs = [(0.0, 0), (1, 100_000), (2, 200_000), (3.8, 300_000), (5.6, 400_000)].enumerated().map {
            let fields = "used_cpu_user:\($0.element.0) total_commands_processed:\($0.element.1)"
            _ = detector.consume(sample(fields, at: $0.offset * 10))
            return detector.needsDetails
        }
        #expect(needs == [false, false, false, true, false])
    }

    @Test("a node near maxclients is overloaded, and so is one that does not respond in time")
    func overload() {
        var node = sample().nodes[0]
        #expect(!node.isOverloaded && sample("connected_clients:850 cluster_connections:60").nodes[0].isOverloaded)
        node.state = .unresponsive
        #expect(node.isOverloaded)
    }
}
