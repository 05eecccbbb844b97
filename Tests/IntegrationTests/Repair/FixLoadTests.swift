import ClusterModel
import Glibc
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Slots are repaired while standard clients write and read.
    @Suite struct FixLoadTests {
        @Test(
            "redis-cli -c writes and redis-benchmark --cluster rages meanwhile: what was acknowledged is there",
            .variant(of: "FixSlotsTests.shareUnderTraffic")
        )
        func load() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let keys = try cluster.writeKeys(count: 3_000)
                try await cluster.unbalance()
                try cluster.cutOffMove(of: 12_000)
                let port = cluster.members[2].port
                let benchmark = try ProcessRun.start(
                    "redis-benchmark",
                    arguments: [
                        "--cluster", "-h", "127.0.0.1", "-p", "\(port)", "-t", "set,get", "-r", "5000", "-n", "1000000",
                        "-c", "3", "-q",
                    ],
                    environment: cluster.environment
                )
                // Each line is acknowledged by a line of its own, in order, whichever node it was sent to.
                let script =
                    "i=0; while [ $i -lt 100000 ]; do echo SET live:$i v$i; i=$((i+1)); done | redis-cli -c -p \(port)"
                let writer = try ProcessRun.start("sh", arguments: ["-c", script], environment: cluster.environment)
                try await wait(for: "the first writes") { writer.output.contains("OK") }
                // Close the open slot first, because open slots prevent rebalancing.
                for only in [[], ["--only", "slots/slots-unbalanced"]] {
                    let fix = try await cluster.doctor(
                        ["fix", cluster.names[0], "--apply", "--yes"] + only
                    )
                    #expect([0, 1].contains(fix.exit), "\(fix.text)")
                }
                for running in [benchmark, writer] {
                    // The writer is a child of the shell.
                    running.process.signal(SIGTERM)
                }
                let said = writer.output.split(whereSeparator: \.isNewline)
                #expect(!said.contains { $0.contains("ERR") || $0.contains("CLUSTERDOWN") }, "\(said.suffix(3))")
                // A write that was refused is not a lost one.
                let replies = said.filter { !$0.hasPrefix("-> Redirected") }
                let acknowledged = replies.indices.filter { replies[$0] == "OK" }
                #expect(acknowledged.count > 500)
                var client = RoutingClient(port: port)
                for number in acknowledged {
                    let key = "live:\(number)"
                    #expect(try client.send(["GET", key], key: key).string == "v\(number)")
                }
                #expect(try cluster.lostKeys(keys).isEmpty)
                let counts = try cluster.masters().map { try cluster.view(of: $0).myself?.slots.count ?? 0 }
                #expect(counts.allSatisfy { (5_461...5_462).contains($0) }, "\(counts)")
                _ = try? await benchmark.end(within: .seconds(5))
                _ = try? await writer.end(within: .seconds(5))
            }
        }
    }
}
