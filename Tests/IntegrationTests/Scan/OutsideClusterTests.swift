import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Plain servers, replication, and Sentinels.
    @Suite struct OutsideClusterTests {
        @Test("a standalone server is examined by any form of its address, and no cluster rule counts as clean")
        func alone() async throws {
            try await TestServer.with { server in
                let port = "\(server.endpoint.port)"
                for target in [["localhost", port], [":" + port], ["redis://127.0.0.1:" + port]] {
                    let (run, report) = try await scan(server, target)
                    #expect(run.exit == 0, "\(target): \(run.text)")
                    #expect(report.cluster.nodes == 1 && report.cluster.masters == 1 && report.cluster.state == "ok")
                    #expect(report.rules.notEvaluated.contains { $0.rule == "slots/slot-uncovered" })
                }
            }
        }

        @Test("a plain server needs no permission for CLUSTER")
        func withoutCluster() async throws {
            try await TestServer.with { server in
                var client = try NodeClient(port: server.endpoint.port)
                _ = try client.send([["ACL", "SETUSER", "default", "-cluster"]])
                let (run, report) = try await scan(server, ["\(server.endpoint)"])
                #expect(run.exit == 0 && report.cluster.masters == 1, "\(run.text)")
            }
        }

        @Test("errors count while they last, and name the command that fails now")
        func rates() async throws {
            try await TestServer.with { server in
                var client = try NodeClient(port: server.endpoint.port)
                _ = try client.send([["SET", "k", "v"]] + Array(repeating: ["LPOP", "k"], count: 500))
                #expect(try await scan(server, ["\(server.endpoint)"]).run.exit == 0)
                let application = try await RepeatingClient(of: server, host: 1, pause: 0.05, expectsErrors: true) {
                    _ in
                    [["HGET", "k", "field"]]
                }
                defer { application.stop() }
                try await wait(for: "the failing command to be named") {
                    let run = try await scan(server, ["\(server.endpoint)"]).run
                    return run.exit == 1 && run.text.contains("replies to HGET with WRONGTYPE")
                }
            }
        }

        @Test("a FLUSHALL and a KEYS of the past are no cause of anything now")
        func past() async throws {
            try await TestServer.with(settings: ["slowlog-log-slower-than 0"]) { server in
                var client = try NodeClient(port: server.endpoint.port)
                _ = try client.send([["FLUSHALL"]] + (0..<5000).map { ["SET", "key:\($0)", "v"] } + [["KEYS", "*"]])
                let (run, report) = try await scan(server, ["\(server.endpoint)"])
                #expect(report.serious.isEmpty, "\(run.text)")
                let why = try await server.directory.doctor(["why", "slow", "\(server.endpoint)", "--for", "1s"])
                #expect(why.output.contains("\(server.endpoint)"), "\(why.text)")
                #expect(!why.output.contains("KEYS"), "\(why.text)")
            }
        }

        @Test("a server that can't save gets the same diagnosis: from a Sentinel's scan, from why, and from each fix")
        func oneAnswer() async throws {
            try await TestServer.with(settings: ["save 3600 1", "dbfilename taken"]) { master in
                var client = try NodeClient(port: master.endpoint.port)
                let directory = try #require(try client.send([["CONFIG", "GET", "dir"]])[0].array?.last?.string)
                try FileManager.default.createDirectory(
                    atPath: directory + "/taken",
                    withIntermediateDirectories: false
                )
                _ = try client.send([["BGSAVE"]])
                try await TestServer.withSentinel(monitoring: master) { sentinel in
                    try await wait(for: "the save to fail") {
                        try client.send([["INFO", "persistence"]])[0].string?.contains("rdb_last_bgsave_status:err")
                            == true
                    }
                    let (run, report) = try await scan(sentinel, ["\(sentinel.endpoint)"])
                    #expect(report.serious.contains("persistence/rdb-save-failing"), "\(run.text)")
                    #expect(!run.text.contains("is in protected mode"))
                }
                let why = try await master.directory.doctor(["why", "Connection reset by peer", "\(master.endpoint)"])
                let proved = why.output.components(separatedBy: "Possible causes, most likely first")[0]
                #expect(proved.contains("persistence/rdb-save-failing"), "\(why.text)")
                let fix = ["fix", "\(master.endpoint)", "--apply", "--yes"]
                let exits = [try await master.directory.doctor(fix).exit, try await master.directory.doctor(fix).exit]
                #expect(exits[0] != 0 && exits[0] == exits[1])
            }
        }

        @Test("a replica or a Sentinel leads to all others, and a dead master is named first")
        func group() async throws {
            try await TestServer.with { master in
                try await TestServer.with(settings: ["replicaof 127.0.0.1 \(master.port)"]) { replica in
                    try await TestServer.withSentinel(monitoring: master) { sentinel in
                        try await expectGroup(master: master, replica: replica, sentinel: sentinel)
                    }
                }
            }
        }

        private func expectGroup(master: TestServer, replica: TestServer, sentinel: TestServer) async throws {
            // The Sentinel looks for replicas every ten seconds, and at once when it begins.
            for server in [replica, master] {
                try await wait(for: "\(server.endpoint) to lead to both servers") {
                    let report = try await scan(server, ["\(server.endpoint)"]).report
                    return report.cluster.masters == 1 && report.cluster.replicas == 1 && report.cluster.state == "ok"
                }
            }
            let watched = try await scan(sentinel, ["\(sentinel.endpoint)"])
            #expect(watched.report.cluster.nodes == 3 && watched.report.cluster.reachable == 3)
            #expect(watched.report.serious.isEmpty, "\(watched.run.text)")
            // After its failover, in half a minute, the dead server would be a replica.
            sentinel.kill()
            master.kill()
            try await wait(for: "the dead master to be the first finding") {
                let report = try await scan(replica, ["\(replica.endpoint)"]).report
                // On this host the scan also sees that nobody has restarted it.
                let first = report.problems.first?.rule ?? ""
                guard ["host/server-not-started", "replication/master-down"].contains(first),
                    report.findings.prefix(3).contains(where: { $0.rule == "replication/master-down" })
                else { throw NotYetError(report.overview) }
                return true
            }
        }

        @Test("a replica that its master has locked out is found through the master's log")
        func lockedOut() async throws {
            try await TestServer.with { master in
                try await TestServer.with(settings: ["replicaof 127.0.0.1 \(master.endpoint.port)"]) { replica in
                    try await wait(for: "the first sync") { replica.log.contains("Finished with success") }
                    var client = try NodeClient(port: master.endpoint.port)
                    _ = try client.send([
                        ["CONFIG", "SET", "requirepass", "secret"], ["CLIENT", "KILL", "TYPE", "replica"],
                    ])
                    let (run, report) = try await scan(master, ["\(master.endpoint)", "-a", "secret"])
                    #expect(report.problems.first?.rule == "replication/masterauth-missing", "\(run.text)")
                }
            }
        }

        @Test("Sentinels that the master rejects are given its password")
        func password() async throws {
            try await TestServer.with(settings: ["requirepass secret"]) { master in
                try await TestServer.withSentinel(monitoring: master) { sentinel in
                    let targets = ["\(sentinel.endpoint)", "-a", "secret", "--no-auth-warning"]
                    try await wait(for: "the refused login to be the first finding") {
                        try await scan(sentinel, targets).report.problems.first?.rule == "sentinel/login-refused"
                    }
                    // The master has no client name for a Sentinel that fails to authenticate. A scan recognizes it
                    // by a rejected PUBLISH, which the Sentinel first sends two seconds after its start.
                    let byMaster = ["\(master.endpoint)"] + targets.dropFirst()
                    try await wait(for: "the same finding in a scan of the master") {
                        try await scan(master, byMaster).report.problems.first?.rule == "sentinel/login-refused"
                    }
                    let run = try await sentinel.directory.doctor(["fix"] + targets + ["--apply", "--yes"])
                    #expect(run.exit == 0 && run.text.contains("auth-pass <password of "), "\(run.text)")
                    #expect(!run.text.contains("secret"))
                }
            }
        }

        @Test("a replica that drops keys of its own accord gets all of them again")
        func evictingReplica() async throws {
            let limit = ["maxmemory 3mb", "maxmemory-policy allkeys-lru", "replica-ignore-maxmemory no"]
            try await TestServer.with { master in
                try await TestServer.with(settings: ["replicaof 127.0.0.1 \(master.port)"] + limit) { replica in
                    var client = try NodeClient(port: master.endpoint.port)
                    let value = String(repeating: "x", count: 500)
                    _ = try client.send((0..<6000).map { ["SET", "key:\($0)", value] })
                    try await wait(for: "the replica to drop keys") {
                        let report = try await scan(master, ["\(master.endpoint)"]).report
                        return report.problems.first?.rule == "replication/copy-differs"
                    }
                    let run = try await master.directory.doctor(["fix", "\(master.endpoint)", "--apply", "--yes"])
                    #expect(run.exit == 0, "\(run.text)")
                    #expect(try replica.keyCount() == 6000)
                }
            }
        }

        private func scan(
            _ server: TestServer,
            _ targets: [String]
        ) async throws -> (run: ProcessRun, report: ScanReport) {
            let run = try await server.directory.doctor(["scan"] + targets + ["--format", "json"])
            return (run, try ScanReport(run))
        }

    }
}
