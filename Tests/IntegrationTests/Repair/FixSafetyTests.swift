import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// A repair must never make a cluster worse: cases in which one once did, or nearly.
    @Suite struct FixSafetyTests {

        @Test(
            "keys of all databases go with their slot, and those that went astray are found in any of them",
            .requires(.server(.valkey91))
        )
        func databases() async throws {
            let server = ServerExecutable.valkey91
            try await TestCluster.with(nodes: 3, executable: server.path, settings: ["cluster-databases 4"]) {
                cluster in
                let slot = 11
                let (source, target) = try cluster.ownerAndOther(of: slot)
                let tag = TestCluster.key(inSlot: slot)
                let keys = (0..<30).map { "\(tag)\($0)" }
                try source.askAll([["SELECT", "2"]] + keys.map { ["SET", $0, "value of \($0)"] })
                try cluster.cutOffMove(of: slot, keys: 30)
                let run = try await cluster.apply()
                #expect(run.exit == 0, "\(run.text)")
                #expect(try cluster.view(of: target).myself?.slots.contains(slot) == true)
                for database in [0, 2] {
                    #expect(try cluster.missing(keys, at: target, database: database).isEmpty, "database \(database)")
                }

                // A key on the wrong node, in a database that few tools check.
                let stray = "\(TestCluster.key(inSlot: 12))stray"
                let (owner, other) = try cluster.ownerAndOther(of: 12)
                try other.execute("CLUSTER", "SETSLOT", "12", "IMPORTING", try cluster.id(of: owner))
                try other.askAll([["SELECT", "3"], ["ASKING"], ["SET", stray, "found"]])
                try other.execute("CLUSTER", "SETSLOT", "12", "STABLE")
                let home = try await cluster.apply()
                #expect(home.exit == 0 && home.output.contains("KEYS-OF-SLOTS"), "\(home.text)")
                #expect(try owner.askAll([["SELECT", "3"], ["GET", stray]]).last?.string == "found")
            }
        }

        @Test("silent masters may be running across a partition, so no replica is promoted")
        func minority() async throws {
            try await TestCluster.with(nodeTimeout: 1_000) { cluster in
                let shards = try cluster.shards()
                // Stopped servers refuse connections at once, but these ports stay silent like an isolated host.
                for master in shards.prefix(2).map(\.master) { master.kill() }
                var walls: [FullAcceptQueue] = []
                defer { for wall in walls { wall.close() } }
                for master in shards.prefix(2).map(\.master) {
                    try await wait(for: "the port of \(master.name)") {
                        guard let wall = try? FullAcceptQueue(port: master.port) else { return false }
                        walls.append(wall)
                        return true
                    }
                }
                let seen = shards[2].master
                try await wait(for: "the others to be missed") {
                    try ([seen] + shards.flatMap(\.replicas)).allSatisfy { member in
                        try cluster.view(of: member).nodes.count { $0.flags.contains(.pfail) } == 2
                    }
                }
                let scan = try await cluster.scan(from: [seen.name])
                #expect(scan.report.problems.first?.rule == "topology/minority-side", "\(scan.run.text)")
                #expect(scan.report.findings(of: "topology/master-majority-lost").isEmpty)
                let fix = try await cluster.doctor(
                    "fix",
                    seen.name,
                    "--apply",
                    "--yes",
                    "--allow",
                    "destructive"
                )
                #expect(fix.exit == 1, "advice only: \(fix.text)")
                for replica in shards.flatMap(\.replicas) {
                    #expect(try cluster.view(of: replica).myself?.isReplica == true, "\(fix.text)")
                    #expect(try replica.ask("INFO", "commandstats").string?.contains("cluster|failover") == false)
                }
            }
        }

        @Test("unsaved passwords and a masterauth that only replicas have are repaired together")
        func twoFindings() async throws {
            let password = "s3cr3t-both"
            try await TestCluster.with(examinesHost: true) { cluster in
                let keys = try cluster.writeKeys(count: 100)
                for member in try cluster.replicas() { try member.execute("CONFIG", "SET", "masterauth", password) }
                for member in cluster.members { try member.execute("CONFIG", "SET", "requirepass", password) }
                let run = try await cluster.apply(password: password)
                #expect(run.exit == 0, "\(run.text)")
                for directive in ["masterauth", "requirepass"] {
                    #expect(cluster.written(directive) == Array(repeating: password, count: 6))
                }
                #expect(try cluster.lostKeys(keys, password: password).isEmpty)
            }
        }

        @Test("a limit is never lifted, and every way to name a node gives the same findings and the same plan")
        func limitsAndNames() async throws {
            try await TestCluster.with(nodes: 3, settings: ["bind 127.0.0.1 127.0.0.2"]) { cluster in
                let port = cluster.members[0].port
                try cluster.set("maxmemory", to: "200mb", on: [cluster.members[1]])
                try cluster.set("hz", to: "50", on: [cluster.members[2]])
                try cluster.openHalf(100)
                var reports: Set<[String]> = []
                var plans: Set<String> = []
                for name in ["127.0.0.1:\(port)", "localhost:\(port)", "127.0.0.2:\(port)"] {
                    let scan = try await cluster.scan(from: [name])
                    reports.insert(scan.report.findings.map { "\($0.rule) \($0.message)" }.sorted())
                    let plan = try await cluster.doctor("fix", name)
                    let lines = plan.output.split(separator: "\n").map(String.init)
                    let changes = lines.filter { !$0.contains("undo") }.map { $0.replacing(/\s+/, with: " ") + " " }
                    #expect(changes.contains { $0.contains("SETSLOT 100 STABLE ") }, "\(plan.text)")
                    #expect(!changes.contains { $0.contains("SET maxmemory 0 ") }, "\(plan.text)")
                    plans.insert(lines.dropFirst().filter { !$0.contains("rcdoctor fix ") }.joined(separator: "\n"))
                }
                #expect(reports.count == 1, "\(reports)")
                #expect(plans.count == 1 && plans != [""], "\(plans)")
                let both = try await cluster.doctor("fix", cluster.directory.path, cluster.names[0])
                #expect(both.exit == 64 && both.errors.contains("Run it once for"), "\(both.text)")
            }
        }

    }
}
