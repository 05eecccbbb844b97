import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Repairs whose first method is rejected, and the effect on other repairs.
    @Suite struct FixRefusalTests {
        @Test(
            "a script that has written can't be killed: a replica takes over if that is allowed"
        )
        func unkillableScript() async throws {
            try await TestCluster.with(settings: ["lua-time-limit 200"]) { cluster in
                let keys = try cluster.writeKeys(count: 300)
                let shards = try cluster.shards()
                let (busy, replica) = (shards[0].master, shards[0].replicas[0])
                let slots = try #require(try cluster.view(of: busy).myself?.slots)
                let key = TestCluster.key(inSlot: try #require(slots.min()))
                let script = "redis.call('SET', KEYS[1], 1) while true do end"
                let client = try ProcessRun.start(
                    "redis-cli",
                    arguments: ["-p", "\(busy.port)", "EVAL", script, "1", key],
                    environment: cluster.environment
                )
                try await wait(for: "the script") { try busy.ask("PING").error?.code == "BUSY" }
                let careful = try await cluster.doctor("fix", replica.name, "--apply", "--yes")
                #expect(try cluster.linkStatus(of: replica) != nil, "still a replica: \(careful.text)")
                let fix = try await cluster.doctor(
                    "fix",
                    replica.name,
                    "--apply",
                    "--allow",
                    "destructive",
                    "--confirm",
                    replica.name
                )
                #expect(fix.output.contains("UNKILLABLE"), "\(fix.text)")
                #expect(fix.output.contains("CLUSTER FAILOVER FORCE"), "\(fix.text)")
                let owner = try cluster.view(of: shards[1].master).nodes.first { $0.slots == slots }
                #expect(owner?.endpoint == replica.endpoint, "\(fix.text)")
                busy.kill()
                client.process.signal(SIGTERM)
                _ = try? await client.end(within: .seconds(5))
                let held = keys.filter { slots.contains(HashSlot.of(key: $0)) }
                #expect(try held.allSatisfy { try replica.ask("GET", $0).error == nil })
            }
        }

        @Test(
            "a file with another password than all nodes run with; a default user with another one than requirepass"
        )
        func oddFile() async throws {
            let password = "s3cr3t-all"
            let settings = ["requirepass \(password)", "masterauth \(password)"]
            try await TestCluster.with(settings: settings, password: password, examinesHost: true) { cluster in
                let shards = try cluster.shards(password: password)
                let (odd, replica) = (shards[0].master, shards[0].replicas[0])
                let file = try String(contentsOfFile: odd.configFile, encoding: .utf8)
                let changed = file.replacing("requirepass \(password)", with: "requirepass of-last-year")
                try changed.write(toFile: odd.configFile, atomically: true, encoding: .utf8)
                let fix = try await cluster.apply("--only", "auth/password-not-persisted", password: password)
                #expect(fix.exit == 0, "\(fix.text)")
                let kept = try String(contentsOfFile: odd.configFile, encoding: .utf8)
                #expect(kept.contains(password) && !kept.contains("of-last-year"), "\(fix.text)")

                // As after a start with an edited requirepass above an old line `user default`.
                try odd.execute("ACL", "SETUSER", "default", "resetpass", ">of-last-year", password: password)
                try odd.ask("CLIENT", "KILL", "TYPE", "replica", password: "of-last-year")
                try await wait(for: "the link to break") {
                    try cluster.linkStatus(of: replica, password: password) == "down"
                }
                // The repair changes the password of the seed node to the one that the operator uses for the others.
                try cluster.directory.write("of-last-year\n", to: "odd")
                let passwords = ["--node-password", "\(odd.name)=\(cluster.directory.file("odd"))"]
                let argv = ["fix", odd.name, "--apply", "--yes"] + passwords
                // A master's password changes only on request.
                let unasked = try await cluster.doctor(argv, password: password)
                #expect(try odd.ask("PING", password: "of-last-year").string == "PONG", "\(unasked.text)")
                let choice = try #require(unasked.choices.first, "\(unasked.text)")
                let again = try await cluster.doctor(argv + ["--only", choice], password: password)
                #expect(again.exit == 0, "\(again.text)")
                #expect(try odd.ask("PING", password: password).string == "PONG", "\(again.text)")
                // The replica retries once a second, and the repair may end sooner.
                try await wait(for: "the link to come up") {
                    try cluster.linkStatus(of: replica, password: password) == "up"
                }
            }
        }

        @Test("two clusters that do not know each other are not one unhealthy cluster")
        func twoClusters() async throws {
            try await TestCluster.withShared { one in
                try await TestCluster.with(nodes: 3) { two in
                    let scan = try await one.doctor("scan", one.names[0], two.names[0])
                    #expect(scan.exit == 64, "\(scan.text)")
                    #expect(scan.errors.contains("belong to different clusters"), "\(scan.text)")
                }
            }
        }
    }
}
