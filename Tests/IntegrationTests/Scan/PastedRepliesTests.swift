import TestSupport
import Testing

extension RealClusters {
    /// What redis-cli prints for a real cluster is understood when it is pasted.
    @Suite struct PastedRepliesTests {
        @Test("the replies of a healthy cluster give no error; an open slot shows, also beside the running nodes")
        func replies() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                func scan(_ commands: [String], beside nodes: [String] = []) async throws -> ScanReport {
                    let loop = cluster.members.flatMap { member in
                        commands.map { "echo '\(member.name)> \($0)'; redis-cli --no-raw -p \(member.port) \($0)" }
                    }
                    let script = "set -f; (\(loop.joined(separator: "; "))) > \(cluster.directory.file("paste"))"
                    _ = try await ProcessRun.start("sh", arguments: ["-c", script], environment: cluster.environment)
                        .end()
                    return try await cluster.scan(from: [cluster.directory.file("paste")] + nodes).report
                }
                let healthy = try await scan(["cluster nodes", "cluster info", "cluster slots", "info", "config get *"])
                #expect(healthy.serious.isEmpty && healthy.cluster.slots_served == 16_384, "\(healthy.findings)")
                #expect(healthy.cluster.reachable == 3)

                try cluster.members[0].execute(
                    "CLUSTER",
                    "SETSLOT",
                    "7",
                    "MIGRATING",
                    try cluster.id(of: cluster.members[1])
                )
                #expect(try await scan(["cluster nodes"]).serious == ["slots/slot-half-open"])
                let both = try await scan(["cluster nodes"], beside: [cluster.names[0]])
                #expect(both.source.kind == "live" && both.findings(of: "slots/slot-half-open").count == 1)
                #expect(both.inputs?.map(\.kind) == ["paste"])
            }
        }
    }
}
