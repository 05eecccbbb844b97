import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct StatusTests {
        /// One value of each row of the node table, by address.
        private func column(_ key: String, of run: ProcessRun) throws -> [String: String] {
            let nodes = try #require(try JSON(parsing: Data(run.output.utf8))["nodes"]?.array, "\(run.text)")
            return nodes.reduce(into: [:]) { $0[$1["address"]?.string ?? ""] = $1[key]?.string }
        }

        @Test("status and scan list the same nodes")
        func agreement() async throws {
            try await TestCluster.withShared { cluster in
                let status = try await cluster.doctor("status", cluster.names[0], "--json")
                let scan = try await cluster.doctor("scan", cluster.names[0], "--json")
                #expect(try column("role", of: status).count == 6 && column("master", of: status).count == 3)
                for key in ["id", "role", "master", "slot_ranges", "version"] {
                    #expect(try column(key, of: status) == column(key, of: scan), "\(key)")
                }
                #expect(try await cluster.doctor("scan", cluster.names[0]).output.contains("MEMORY"))
            }
        }

        @Test(
            "dead, frozen and locked nodes keep their rows, and few nodes are asked for their view",
            arguments: [6, 10]
        )
        func faults(count: Int) async throws {
            try await TestCluster.with(nodes: count, nodeTimeout: 120_000) { cluster in
                let shards = try cluster.shards()
                let (dead, frozen, locked) = (shards[1].master, shards[0].replicas[0], cluster[count - 1])
                for member in cluster.members { try member.execute("CONFIG", "RESETSTAT") }
                let before = try await cluster.doctor("status", shards[0].master.name, "--json")
                #expect(try column("state", of: before).values.count { $0 == "up" } == count, "\(before.text)")
                let asked = try cluster.members.count {
                    try $0.ask("INFO", "commandstats").string?.contains("cluster|nodes") == true
                }
                #expect(asked == 6)

                try locked.execute("CONFIG", "SET", "requirepass", "other")
                dead.kill()
                frozen.freeze()
                defer { frozen.thaw() }
                try await wait(for: "the link to break") { try cluster.linkStatus(of: shards[1].replicas[0]) == "down" }
                let run = try await cluster.doctor("status", shards[0].master.name)
                #expect(run.exit == 0 && run.output.contains("slots unavailable"), "\(run.text)")
                let rows = [
                    "\n\(dead.name) master !down", "\(frozen.name) replica !not responding",
                    "\(locked.name) replica !password required", "\(shards[1].replicas[0].name) replica !link down",
                ]
                for row in rows { #expect(run.output.replacing(/[ ]+/, with: " ").contains(row), "\(run.text)") }
                #expect(try await cluster.doctor("status", dead.name).exit == 69)
                #expect(try await cluster.doctor("status", locked.name, password: "wrong").exit == 77)
            }
        }

        @Test("each master is listed with the name of its Sentinel group")
        func groupNames() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                try await TestCluster.withDaemons(nodes: 1, topology: .replication(sentinels: 0)) { other in
                    let sentinel = group.sentinels[0]
                    try sentinel.execute("SENTINEL", "MONITOR", "orders", "127.0.0.1", "\(other[0].port)", "1")
                    let run = try await group.doctor("status", sentinel.name)
                    let table = run.output.replacing(/[ ]+/, with: " ")
                    #expect(table.contains("\(other[0].name) master up orders"), "\(run.text)")
                }
            }
        }

        @Test("a connection error begins with the server, and says what to check")
        func connectionErrors() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let name = group[0].name
                let tls = try await group.doctor("status", name, "--tls", "--timeout", "2")
                #expect(tls.errors.contains("Omit --tls"), "\(tls.text)")
                try group[0].execute("CONFIG", "SET", "requirepass", "other")
                let rejected = try await group.doctor("status", name, password: "mistaken")
                #expect(rejected.errors.hasPrefix("rcdoctor: \(name) rejected the password"), "\(rejected.text)")
                #expect(rejected.errors.contains("Check the password"), "\(rejected.text)")
                group[0].kill()
                let refused = try await group.doctor("status", name)
                #expect(refused.errors.hasPrefix("rcdoctor: \(name) refuses connections. Check the port"))
            }
        }

        @Test("a Sentinel and its master lead to the same table, with a dead replica and a dead Sentinel")
        func sentinels() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                group[1].kill()
                group.sentinels[2].kill()
                let names = group.names + group.sentinels.map(\.name)
                for target in [group[0], group.sentinels[0]] {
                    let run = try await group.doctor("status", target.name, "--json")
                    let (roles, states) = (try column("role", of: run), try column("state", of: run))
                    #expect(names.map { roles[$0] } == ["master", "replica", "sentinel", "sentinel", "sentinel"])
                    #expect(names.map { states[$0] } == ["up", "down", "up", "up", "down"], "\(run.text)")
                    let scan = try await group.doctor("scan", target.name, "--json")
                    #expect(try column("role", of: scan) == roles)
                    #expect(try JSON(parsing: Data(scan.output.utf8))["cluster"]?["sentinels"]?.number == 3)
                }
            }
        }
    }
}
