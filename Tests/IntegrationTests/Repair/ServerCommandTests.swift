import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {

    /// Behaviour of the servers that the commands of a repair have to allow for.
    @Suite struct ServerCommandTests {
        private func hasOpenSlots(_ cluster: TestCluster) throws -> Bool {
            try cluster.masters().contains { try cluster.view(of: $0).myself?.openSlots.isEmpty == false }
        }

        @Test("slots are closed on a master above its maxmemory", arguments: ServerExecutable.sample)
        func fullMaster(executable: ServerExecutable) async throws {
            try await TestCluster.with(executable: executable.path) { cluster in
                for slot in 0..<3 { try cluster.openHalf(slot) }
                try cluster.ownerAndOther(of: 0).owner.execute("CONFIG", "SET", "maxmemory", "1")
                let fix = try await cluster.apply()
                #expect(try !hasOpenSlots(cluster), "\(fix.text)")
            }
        }

        @Test("a password is retired in one step on a server above its maxmemory", .requires(.server(.redis72)))
        func fullServer() async throws {
            try await TestCluster.withDaemons(nodes: 1, executables: [ServerExecutable.redis72.path]) { group in
                try group.directory.write("another-pass\n", to: "new")
                let command = ["password", group.names[0], "--new-password-file", group.directory.file("new")]
                try #require(try await group.doctor(command + ["--apply", "--yes"]).exit == 0)
                try group[0].execute("ACL", "SETUSER", "default", ">third-pass")
                try group[0].execute("CONFIG", "SET", "maxmemory", "1")
                let run = try await group.doctor(command + ["--retire", "--apply", "--yes"])
                #expect(run.output.contains("in one transaction"), "\(run.text)")
                #expect(
                    try group[0].ask("CONFIG", "GET", "requirepass", password: "third-pass")["requirepass"]?.string
                        == "another-pass"
                )
            }
        }

        @Test(
            "a silent target does not get the source failed over",
            .server(before: 90_000, because: "a paused Valkey holds CLUSTER SETSLOT, so that no key is sent")
        )
        func silentTarget() async throws {
            try await TestCluster.with(nodeTimeout: 8_000) { cluster in
                for slot in 0..<4 { try cluster.cutOffMove(of: slot) }
                let (source, target) = try cluster.ownerAndOther(of: 0)
                // The cluster bus and reads keep working, but each RESTORE waits.
                try target.execute("CLIENT", "PAUSE", "120000", "WRITE")
                try source.execute("CONFIG", "SET", "slowlog-log-slower-than", "500000")
                let fix = try await cluster.apply("--only", "slots/slot-migration-interrupted")
                try target.execute("CLIENT", "UNPAUSE")
                let microseconds =
                    try source.ask("SLOWLOG", "GET", "50").array?.compactMap { $0.array?[2].integer } ?? []
                #expect((1...8).contains(microseconds.count), "\(microseconds) \(fix.text)")
                #expect(try source.info("role") == "master")
            }
        }

        @Test("a key that would block its server for the node timeout is not migrated")
        func largeKey() async throws {
            try await TestCluster.with(nodes: 3, nodeTimeout: 3_000) { cluster in
                try cluster.cutOffMove(of: 0)
                let source = try cluster.ownerAndOther(of: 0).owner
                try source.ask("SETRANGE", TestCluster.key(inSlot: 0) + "9", "60000000", "x")
                let fix = try await cluster.apply()
                #expect(fix.output.contains("Raise cluster-node-timeout"), "\(fix.text)")
                #expect(try source.ask("STRLEN", TestCluster.key(inSlot: 0) + "9").integer == 60_000_001)
            }
        }

        @Test("MIGRATE gets the internal address of a node that shows clients another", .requires(.server(.valkey91)))
        func clientAddress() async throws {
            try await TestCluster.with(nodes: 3, executable: ServerExecutable.valkey91.path) { cluster in
                try cluster.cutOffMove(of: 0)
                for node in cluster.members {
                    try node.execute("CONFIG", "SET", "cluster-announce-client-ipv4", "127.0.0.2")
                }
                try await wait(for: "the gossip") {
                    try cluster.members.allSatisfy {
                        try cluster.view(of: $0).nodes.allSatisfy { $0.host == "127.0.0.2" }
                    }
                }
                let fix = try await cluster.apply("--map", "127.0.0.2=127.0.0.1")
                #expect(try !hasOpenSlots(cluster), "\(fix.text)")
            }
        }

        @Test("a migration waits for a replica that is slower than Valkey's default", .requires(.server(.valkey91)))
        func slowReplica() async throws {
            let settings = ["enable-debug-command yes"]
            try await TestCluster.with(executable: ServerExecutable.valkey91.path, settings: settings) { cluster in
                try cluster.cutOffMove(of: 0)
                let target = try cluster.ownerAndOther(of: 0).other
                let replica = try #require(try cluster.shards().first { $0.master == target }?.replicas.first)
                // A paused replica replies to the scan, but acknowledges nothing.
                try replica.execute("CLIENT", "PAUSE", "120000", "WRITE")
                let fix = try cluster.startDoctor(["fix", cluster.names[0], "--apply", "--yes"])
                var since: ContinuousClock.Instant?
                try await wait(for: "CLUSTER SETSLOT to wait for longer than two seconds") {
                    guard try target.info("blocked_clients") == "1" else { return !fix.process.isRunning }
                    since = since ?? .now
                    return since.map { .now - $0 > .seconds(3) } ?? false
                }
                try replica.execute("CLIENT", "UNPAUSE")
                let run = try await fix.end()
                #expect(since != nil, "\(run.text)")
                #expect(try !hasOpenSlots(cluster), "\(run.text)")
            }
        }

        @Test("a drain knows that Sentinel may promote a replica which it does not list")
        func unannouncedReplica() async throws {
            let hidden = ["replica-announced no", "replica-priority 50"]
            try await TestCluster.withDaemons(
                nodes: 3,
                topology: .replication(sentinels: 3),
                settings: { $0 == 2 ? hidden : [] }
            ) { group in
                let sentinel = group.sentinels[0]
                try await wait(for: "the replica to be hidden") {
                    try group.sentinels.allSatisfy { try $0.ask("SENTINEL", "REPLICAS", "main").array?.count == 1 }
                }
                let both = try await group.doctor("drain", sentinel.name, "\(group.names[0]),\(group.names[2])")
                #expect(both.errors.contains("is being drained, too"), "\(both.text)")
                let run = try await group.doctor(
                    "drain",
                    sentinel.name,
                    group.names[0],
                    "--wait",
                    "30s",
                    "--apply",
                    "--yes"
                )
                #expect(run.exit == 0, "\(run.text)")
                #expect(try group.members.map { try $0.info("role") } == ["slave", "slave", "master"])
            }
        }

        @Test("a drained master rejects writes even with replica-read-only no")
        func writableMaster() async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in ["replica-read-only no"] }) { group in
                let run = try await group.applyMaintenance("drain", group.names[0], "--wait", "30s")
                #expect(run.exit == 0, "\(run.text)")
                #expect(try group[0].ask("SET", "key", "value").error?.code == "READONLY")
            }
        }

        @Test("--keep-both works with the documented permissions")
        func documentedPermissions() async throws {
            let page = try String(
                contentsOf: ProjectDirectory.url().appending(path: "docs/reference/connections.md"),
                encoding: .utf8
            )
            let rows = page.matches(of: /(?m)^\| (?:`scan`|`scan`, 7\.0 and later|`fix`[^|]*) \| `(.*)` \|$/)
            let rules = rows.flatMap { $0.1.replacing("\\|", with: "|").split(separator: " ").map(String.init) }
            try await TestCluster.with(nodes: 3) { cluster in
                try cluster.cutOffMove(of: 0)
                let key = TestCluster.key(inSlot: 0) + "5"
                try cluster.ownerAndOther(of: 0).other.askAll([["ASKING"], ["SET", key, "other value"]])
                for node in cluster.members { try node.askAll([["ACL", "SETUSER", "doctor", "on", ">pass"] + rules]) }
                let fix = try await cluster.apply("--keep-both", "--user", "doctor", password: "pass")
                #expect(try !hasOpenSlots(cluster), "\(fix.text)")
            }
        }

        @Test(
            "-p keeps the host of a URI, whose password may have any character",
            arguments: ["a/b+c=", "a#b?c@d", "12/x"]
        )
        func uri(password: String) async throws {
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in ["bind 127.0.0.1 127.0.0.2"] }) { group in
                try group[0].execute("ACL", "SETUSER", "app", "on", ">\(password)", "+@all")
                let uri = "redis://app:\(password)@127.0.0.2:1"
                let run = try await group.doctor("get", "-u", uri, "-p", "\(group.ports[0])", "maxmemory", "--json")
                #expect(run.output.contains("127.0.0.2:\(group.ports[0])"), "\(run.text)")
                #expect(!run.text.contains(password))
            }
        }
    }
}
