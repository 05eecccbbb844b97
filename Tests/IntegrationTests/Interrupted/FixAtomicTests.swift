import ClusterModel
import Glibc
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Atomic slot migration, which these tests enable on a release that has its known bugs.
    @Suite struct FixAtomicTests {
        private static let atomic = ["RCDOCTOR_TEST_ATOMIC_MIGRATION": "1"]

        private func rebalance(_ cluster: TestCluster) -> [String] {
            ["fix", cluster.names[0], "--apply", "--yes", "--only", "slots/slots-unbalanced"]
        }

        @Test(
            "slots move by MIGRATESLOTS while a client writes, come back by undo; where the login fails, key by key",
            .requires(.server(.valkey91))
        )
        func atomic() async throws {
            let server = ServerExecutable.valkey91
            try await TestCluster.with(nodes: 3, executable: server.path) { cluster in
                let keys = try cluster.writeKeys(count: 4_000)
                try await cluster.unbalance()
                let second = cluster.members[1]
                let fix = try cluster.startDoctor(rebalance(cluster), environment: Self.atomic)
                var client = RoutingClient(port: cluster.members[2].port)
                var acknowledged: [String: Int] = [:]
                var count = 0
                while fix.process.isRunning {
                    let key = "live:\(count % 500)"
                    let reply = try client.send(["SET", key, "\(count)"], key: key)
                    #expect(reply.isOK, "\(reply)")
                    acknowledged[key] = count
                    count += 1
                    if count.isMultiple(of: 50) { await Task.yield() }
                }
                let run = try await fix.end()
                #expect(run.exit == 0, "\(run.text)")
                #expect(count > 0)
                for (key, value) in acknowledged {
                    #expect(try client.send(["GET", key], key: key).string == "\(value)")
                }
                #expect(try calls("cluster|migrateslots", at: second) > 0)
                #expect(try cluster.masters().allSatisfy { try slots(of: $0, in: cluster) >= 5_461 })
                #expect(try cluster.lostKeys(keys).isEmpty)
                let undo = try await cluster.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 0, "\(undo.text)")
                #expect(try slots(of: second, in: cluster) == 5_462 + 1_500)
                #expect(try cluster.lostKeys(keys).isEmpty)

                // The source can't authenticate to the target, so the repair falls back to MIGRATE.
                let before = try calls("migrate", at: second)
                for member in cluster.members { try member.execute("CONFIG", "SET", "requirepass", "s3cr3t-atomic") }
                let locked = try await cluster.doctor(
                    rebalance(cluster),
                    password: "s3cr3t-atomic",
                    environment: Self.atomic
                )
                for member in cluster.members {
                    try member.execute("CONFIG", "SET", "requirepass", "", password: "s3cr3t-atomic")
                }
                #expect(try calls("migrate", at: second) > before, "\(locked.text)")
                #expect(try cluster.lostKeys(keys).isEmpty)
            }
        }

        @Test("Ctrl-C aborts a migration: no slot and no key has moved", .requires(.server(.valkey91)))
        func interrupted() async throws {
            let server = ServerExecutable.valkey91
            try await TestCluster.with(nodes: 3, executable: server.path, settings: ["enable-debug-command yes"]) {
                cluster in
                let keys = try cluster.writeKeys(count: 1_000)
                try await cluster.unbalance()
                let before = try cluster.members.map { try slots(of: $0, in: cluster) }
                // The last part of a migration does not come.
                for member in cluster.members { try member.execute("DEBUG", "SLOTMIGRATION", "PREVENT-PAUSE", "1") }
                let fix = try cluster.startDoctor(rebalance(cluster), environment: Self.atomic)
                try await wait(for: "a migration") {
                    try !fix.process.isRunning
                        || cluster.members.contains { try calls("cluster|migrateslots", at: $0) > 0 }
                }
                fix.process.signal(SIGINT)
                let run = try await fix.end()
                #expect(run.exit == 130 && run.text.contains("was cancelled"), "\(run.text)")
                #expect(try cluster.members.map { try slots(of: $0, in: cluster) } == before)
                #expect(try cluster.lostKeys(keys).isEmpty)
                let jobs = try cluster.members.flatMap { try $0.ask("CLUSTER", "GETSLOTMIGRATIONS").array ?? [] }
                let states = jobs.compactMap { $0["state"]?.string }
                #expect(states.contains("cancelled") && Set(states).isSubset(of: ["cancelled", "failed"]), "\(states)")
            }
        }

        private func slots(of member: TestServer, in cluster: TestCluster) throws -> Int {
            try cluster.view(of: member).myself?.slots.count ?? 0
        }

        private func calls(_ command: String, at member: TestServer) throws -> Int {
            let text = try member.ask("INFO", "commandstats").string ?? ""
            let line = text.split(whereSeparator: \.isNewline).first { $0.hasPrefix("cmdstat_\(command):") }
            return line?.firstMatch(of: /calls=(\d+)/).flatMap { Int($0.1) } ?? 0
        }
    }
}
