import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

/// The commands of rcdoctor are not reported as the load of applications.
@Suite(.scheduled) struct OwnLoadTests {
    @Test("the node table shows only the commands and connections of applications", arguments: ["status", "scan"])
    func nodeTable(command: String) async throws {
        try await TestCluster.with(nodes: 3) { cluster in
            func total(of key: String) async throws -> Double {
                _ = try await cluster.scan()
                let run = try await cluster.doctor(command, cluster.names[0], "--json")
                let nodes = try #require(try JSON(parsing: Data(run.output.utf8))["nodes"]?.array, "\(run.text)")
                return try nodes.map { try #require($0[key]?.number) }.reduce(0, +)
            }
            try cluster.writeKeys(count: 100)
            #expect(try await total(of: "ops_per_second") == 0)
            #expect(try await total(of: "clients") == 0)

            let key = TestCluster.key(inSlot: 0)
            let application = try await RepeatingClient(of: cluster[0], host: 1, pause: 0.01) { _ in [["GET", key]] }
            defer { application.stop() }
            #expect((1...200).contains(try await total(of: "ops_per_second")))
            #expect(try await total(of: "clients") == 1)
        }
    }

    @Test(
        "beside scans and each other, watch and why show the rate of the application",
        arguments: ServerExecutable.sample
    )
    func commandRate(executable: ServerExecutable) async throws {
        try await TestCluster.with(nodes: 3, executable: executable.path) { cluster in
            try cluster.writeKeys(count: 100)
            let (key, start, port) = (TestCluster.key(inSlot: 0), Date.now, try Ports.claim())
            // The client keeps to a schedule, so that a busy host does not lower its rate.
            let application = try await RepeatingClient(of: cluster[0], host: 1, pause: 0) { number in
                Thread.sleep(until: start + Double(number) / 100)
                return [["GET", key]]
            }
            defer { application.stop() }
            let watch = try cluster.startDoctor([
                "watch", cluster.names[0], "--every", "5s", "--listen", "127.0.0.1:\(port)",
            ])
            defer { watch.process.signal(SIGKILL) }
            let scans = Task { while !Task.isCancelled { _ = try await cluster.scan() } }
            // On a busy host, stalls are confirmed as the cause, and only -v then shows the rates.
            let answer = try await cluster.doctor("why", "slow", cluster.names[0], "--for", "10s", "-v").output
            let metrics = LoopbackHTTP.get("/metrics", port: port)?.body ?? ""
            scans.cancel()
            _ = await scans.result

            let measured = answer.matches(of: /([\d,]+) commands\/s/).compactMap { Double($0.1.filter(\.isNumber)) }
            let watched = metrics.matches(of: /rcdoctor_node_commands_per_second\{.*\} (\S+)/).compactMap {
                Double($0.1)
            }
            for rates in [measured, watched] { #expect((80...120).contains(rates.reduce(0, +)), "\(rates)\n\(answer)") }
        }
    }

    @Test(
        "with CLUSTER SLOT-STATS, a scan sends no command for each slot",
        .requires(.server(.redis88), .server(.valkey91)),
        arguments: [ServerExecutable.redis88, .valkey91]
    )
    func slotStatistics(executable: ServerExecutable) async throws {
        try await TestCluster.with(nodes: 3, executable: executable.path) { cluster in
            try cluster.writeKeys(count: 100)
            try cluster[0].writeKeys(count: 2000, prefix: TestCluster.key(inSlot: 7))
            let report = try await cluster.scan().report
            #expect(report.subjects(of: "slots/data-unbalanced") == [cluster.names[0]], "\(report.overview)")
            #expect(try cluster.members.map { try $0.calls(of: "cluster|countkeysinslot") } == [0, 0, 0])
        }
    }
}
