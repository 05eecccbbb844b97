import ClusterModel
import Glibc
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Steps that outlast a timeout; `RepairExecutorTests` has more cases, on simulated servers.
    @Suite struct FixLongStepTests {
        @Test("a server's idle timeout ends neither the repair nor its lock")
        func idleTimeout() async throws {
            let password = "s3cr3t-idle"
            try await TestCluster.with(settings: ["timeout 1"]) { cluster in
                let masters = try cluster.masters()
                try await cluster.lockMasters(password: password)
                // The replicas need a full sync, for which the repair has to wait.
                try cluster.set("repl-diskless-sync-delay", to: "4", on: masters, password: password)
                try cluster.set("repl-backlog-size", to: "16384", on: masters, password: password)
                try cluster.writeKeys(count: 6_000, password: password)
                let doctor = try cluster.startDoctor(["fix", cluster.names[0], "--apply", "--yes"], password: password)
                var samples: [Bool] = []
                try await wait(for: "the end of the repair", every: .milliseconds(100)) {
                    samples.append(
                        try masters.contains {
                            try $0.ask("CLIENT", "LIST", password: password).string?.contains("name=rcdoctor-lock/")
                                == true
                        }
                    )
                    return !doctor.process.isRunning
                }
                let fix = try await doctor.end()
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(cluster.written("requirepass") == Array(repeating: password, count: 6))
                #expect(samples.split(separator: false).count == 1, "the lock is held without a gap")
            }
        }

        @Test("a master keeps its role if its write pause has expired", .tags(.long))
        func expiredPause() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let master = group[0]
                try group[1].execute("REPLICAOF", "NO", "ONE")
                // Saving these keys takes long enough for the test to act meanwhile.
                for part in 0..<5 { try master.writeKeys(count: 10_000, prefix: "\(part):") }
                let rule = """
                    title: A master is to be replaced
                    severity: error
                    fix_kind: repair
                    applies: ">=6.2"
                    impact: none
                    explain: A step that pauses a master.
                    key: [node]
                    subjects: [node]
                    sql: SELECT node FROM node WHERE node = '\(master.name)'
                    message: "{node} is to be replaced"
                    fix: [{ title: follow, risk: destructive, on: node, run: [REPLICAOF, 127.0.0.1, "\(group.ports[1])"] }]
                    """
                for name in ["rules", "rules/local"] { mkdir(group.directory.file(name), 0o700) }
                try group.directory.write(rule, to: "rules/local/replace.yaml")
                let doctor = try group.startDoctor(
                    [
                        "fix", "--rules", group.directory.file("rules"), "--only", "local/replace", "--apply",
                        "--allow",
                        "destructive", "--confirm", master.name,
                    ] + group.names
                )
                func awaitCommand(_ name: String) async throws {
                    try await wait(for: name) {
                        try master.ask("INFO", "commandstats").string?.contains("cmdstat_\(name):") == true
                            || !doctor.process.isRunning
                    }
                }
                try await awaitCommand("dump")
                try master.execute("SET", "during the first copy", "1")
                try await awaitCommand("client|pause")
                doctor.process.signal(SIGSTOP)
                try await wait(for: "the pause to expire") { (try? master.ask("SET", "late", "1"))?.isOK == true }
                doctor.process.signal(SIGCONT)
                let fix = try await doctor.end()
                #expect(fix.output.contains("are paused for at most 60 s"), "\(fix.text)")
                #expect(fix.output.contains("expired before it could be renewed"), "\(fix.text)")
                #expect(try master.info("role") == "master")
            }
        }

        @Test("a recovery is not resumed after the loss of a further master, and forgets no node", .tags(.long))
        func failedFailover() async throws {
            try await TestCluster.with(nodeTimeout: 2_000, settings: ["cluster-replica-no-failover yes"]) { cluster in
                let shards = try cluster.shards()
                let (lost, seed, voter) = (shards[0].master, shards[1].master, shards[2].master)
                let id = try #require(NodeID(cluster.id(of: lost)))
                lost.kill()
                try await wait(for: "the master to be marked as failed") {
                    try cluster.members.filter { $0 != lost }.allSatisfy {
                        try cluster.view(of: $0)[id]?.flags.contains(.fail) == true
                    }
                }
                let arguments = [
                    "fix", seed.name, "--gone", lost.name, "--promote", shards[0].replicas[0].name, "--apply", "--yes",
                ]
                let killed = try await cluster.doctor(arguments, environment: ["RCDOCTOR_TEST_DIE_AFTER": "3"])
                try #require(killed.exit == -Int(SIGKILL), "\(killed.text)")
                voter.kill()
                let resumed = try await cluster.doctor("fix", "--resume", "--yes")
                #expect(resumed.exit == 3)
                #expect(resumed.errors.contains("\(voter.name) is unreachable"), "\(resumed.text)")
                #expect(!resumed.output.contains("CLUSTER FORGET"), "\(resumed.text)")
                #expect(try cluster.view(of: seed)[id]?.slots.isEmpty == false)
            }
        }
    }
}
