import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

/// Clusters that are too large for real servers; 1000 nodes are scanned by `make test-full`.
@Suite(.scheduled) struct SimulatedClusterTests {
    @Test("a hundred nodes with at most 64 open files: all respond, all are healthy, and memory stays small")
    func hundred() async throws {
        try await with(nodes: 100) { seed, directory in
            let call = "ulimit -n 64; exec \"$0\" \"$@\""
            let run = try ProcessRun.start(
                "/bin/sh",
                arguments: [
                    "-c", call, try BuiltBinary.path(), "scan", seed, "--format", "json", "--no-host", "--timeout",
                    "30",
                ],
                environment: directory.environment
            )
            let (end, peak) = try await run.endMeasured()
            let report = try ScanReport(end)
            let failed = report.collection.filter { !["ok", "unsupported", "not_asked"].contains($0.status) }
            #expect(end.exit == 0, "\(end.errors) \(failed) \(report.rules.broken)")
            #expect(report.cluster.reachable == 100)
            #expect(report.cluster.masters == 50)
            #expect(report.cluster.replicas == 50)
            #expect(report.findings.isEmpty, "\(report.findings.map(\.message))")
            #expect((20...156).contains(peak), "peak \(peak) MB")
        }
    }

    @Test(
        "in a large cluster, some nodes confirm a persistent finding, and all are queried to dismiss one",
        arguments: [false, true]
    )
    func secondScan(dissentPasses: Bool) async throws {
        let directory = try TemporaryDirectory("simulated")
        defer { directory.remove() }
        let port = try Ports.claim()
        var cluster = SimulatedCluster(count: 150, port: port, dissenters: 2)
        cluster.dissentPasses = dissentPasses
        try await cluster.serve { seed in
            let report = try await ScanReport(
                ProcessRun.start(
                    try BuiltBinary.path(),
                    arguments: ["scan", seed, "--format", "json", "--no-host", "--timeout", "60"],
                    environment: directory.environment
                ).end()
            )
            #expect(report.cluster.reachable == 150)
            #expect(
                report.findings.map(\.rule)
                    == Array(repeating: "network/peer-link-broken", count: dissentPasses ? 0 : 2)
            )
            var client = try NodeClient(port: port, address: 0x7F01_0001)
            let scans = try #require(try client.send([["SIMULATOR", "VIEWS"]]).first?.array).compactMap(\.integer)
            // A node of another shard, and a dissenter.
            #expect([scans[120], scans[149]] == (dissentPasses ? [2, 3] : [1, 2]), "\(scans)")
        }
    }

    @Test("files that the parent left open count against the limit, and no node is blamed for it")
    func inheritedFiles() async throws {
        try await with(nodes: 50) { seed, directory in
            func scan(limit: Int) async throws -> ProcessRun {
                let call = "for n in {1..20}; do exec {file}</dev/null; done; ulimit -n \(limit); exec \"$0\" \"$@\""
                return try await ProcessRun.start(
                    "/bin/bash",
                    arguments: ["-c", call, try BuiltBinary.path(), "scan", seed, "--no-host", "--timeout", "30"],
                    environment: directory.environment
                ).end()
            }
            let fits = try await scan(limit: 52)
            #expect(fits.exit == 0, "\(fits.text)")
            let tight = try await scan(limit: 38)
            #expect(tight.exit == 64 && tight.errors.contains("Raise it: ulimit -n"), "\(tight.text)")
        }
    }

    @Test("redis-cli finds the simulated cluster in order, so that it can be measured beside a scan")
    func rival() async throws {
        try await with(nodes: 100) { seed, _ in
            let end = try await ProcessRun.start(
                "/bin/sh",
                arguments: ["-c", "exec redis-cli --cluster check \(seed)"]
            ).end()
            #expect(end.exit == 0 && end.output.contains("All 16384 slots covered"), "\(end.output.suffix(500))")
            #expect(end.output.contains("All nodes agree about slots configuration"))
        }
    }

    @Test("no reply comes before the delay, on any of 64 connections")
    func delay() async throws {
        let delay = 250
        try await with(nodes: 6, delay: delay) { seed, _ in
            let port = try #require(Endpoint(seed)?.port)
            let times = try await withThrowingTaskGroup(of: Duration.self) { group in
                for _ in 0..<64 { group.addTask { try await Self.timeOfPing(port) } }
                return try await group.reduce(into: []) { $0.append($1) }
            }
            #expect(times.count == 64)
            #expect(times.allSatisfy { $0 >= .milliseconds(delay) }, "\(times)")
        }
    }

    /// From a thread of its own, since the client blocks it.
    private static func timeOfPing(_ port: Int) async throws -> Duration {
        try await withCheckedThrowingContinuation { continuation in
            Thread.detachNewThread {
                continuation.resume(
                    with: Result {
                        var client = try NodeClient(port: port, address: 0x7F01_0001)
                        let started = ContinuousClock.now
                        let reply = try client.send([["PING"]]).first
                        let time = ContinuousClock.now - started
                        guard reply == .simpleString("PONG") else {
                            throw TestError("PING: \(String(describing: reply))")
                        }
                        return time
                    }
                )
            }
        }
    }

    /// Runs the body with the first address of a simulated cluster.
    private func with(
        nodes: Int,
        delay: Int = 0,
        body: (String, TemporaryDirectory) async throws -> Void
    ) async throws {
        let directory = try TemporaryDirectory("simulated")
        defer { directory.remove() }
        try await SimulatedCluster(count: nodes, port: Ports.claim(), dissenters: 0).serve(delay: .milliseconds(delay))
        { try await body($0, directory) }
    }
}
