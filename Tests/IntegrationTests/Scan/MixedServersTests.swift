import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Servers of different versions and families that work together less well than they seem to.
    @Suite struct MixedServersTests {
        @Test(
            "Redis 8 and Valkey in one cluster are the fault, and the misread host is neither shown nor saved",
            .requires(.server(.redis88), .server(.valkey91))
        )
        func oneCluster() async throws {
            try await TestCluster.with(nodes: 1, executable: ServerExecutable.redis88.path, formed: false) { redis in
                let options = ["cluster-enabled yes"]
                try await TestServer.with(executable: ServerExecutable.valkey91.path, settings: options) {
                    valkey in
                    let one = redis.members[0]
                    try one.execute("CLUSTER", "ADDSLOTSRANGE", "0", "8000")
                    #expect(try valkey.ask("CLUSTER", "ADDSLOTSRANGE", "8001", "16383").isOK)
                    try one.execute("CLUSTER", "MEET", "127.0.0.1", "\(valkey.endpoint.port)")
                    try await redis.waitUntilSettled()
                    // Slot 3300.
                    var host = ""
                    try await wait(for: "a redirect to a misread host") {
                        host =
                            try valkey.ask("GET", "b").error?.text.firstMatch(of: /[0-9a-f]{40}/).map { "\($0.output)" }
                            ?? ""
                        return !host.isEmpty
                    }
                    let saved = redis.directory.file("a.rcd")
                    let (run, report) = try await redis.scan(options: "--save", saved)
                    #expect(report.serious == ["topology/redis-and-valkey-mixed"], "\(run.text)")
                    #expect(report.subjects(of: "topology/redis-and-valkey-mixed") == [one.name])
                    let snapshot = try #require(FileManager.default.contents(atPath: saved))
                    #expect(!run.text.contains(host) && snapshot.range(of: Data(host.utf8)) == nil)
                }
            }
        }

        @Test(
            "a Redis 7.2 replica acknowledges what it rejects of a Valkey 9.1 master",
            .requires(.server(.redis72), .server(.valkey91))
        )
        func rejectedWrites() async throws {
            let plain = ["cluster-enabled no"]
            try await TestCluster.with(
                nodes: 1,
                executable: ServerExecutable.valkey91.path,
                settings: plain,
                formed: false
            ) {
                new in
                let master = new.members[0]
                let follow = ["replicaof 127.0.0.1 \(master.port)"]
                try await TestServer.with(executable: ServerExecutable.redis72.path, settings: follow) { _ in
                    try await wait(for: "the replica") {
                        try master.askAll([["SET", "a", "1"], ["WAIT", "1", "100"]]).last?.integer == 1
                    }
                    #expect(try await new.scan().report.serious == [])
                    let replies = try master.askAll([["SET", "a", "2", "IFEQ", "1"], ["WAIT", "1", "4000"]])
                    #expect(replies.last?.integer == 1)
                    let (run, report) = try await new.scan()
                    #expect(report.problems.first?.rule == "replication/replica-older-rdb-version", "\(run.text)")
                    #expect(report.findings.first?.message.contains("rejected writes") == true)
                }
            }
        }
    }
}
