import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Lost data is reported, and only if it is lost.
    @Suite struct LostDataTests {
        private static let servers =
            [TestServer.executable] + [ServerExecutable.redis72, .redis88, .valkey91].map(\.path)

        @Test(
            "entries that were trimmed unread are counted",
            .requires(.server(.redis72), .server(.redis88), .server(.valkey91)),
            arguments: servers
        )
        func trimmed(server: String) async throws {
            try await TestCluster.withDaemons(nodes: 1, executables: [server]) { group in
                _ = try group[0].askAll([create] + add(10) + [read] + add(500))
                let messages = try await findings(of: "clients/consumer-group-stuck", at: 0, in: group)
                #expect(messages.count == 1 && messages.allSatisfy { $0.contains("lost 400 entries") }, "\(messages)")
            }
        }

        @Test(
            "the false lag of a promoted replica is not a loss",
            .server(before: 80_000, because: "newer ones replicate the number of entries that a group has read"),
            .requires(.server(.redis72)),
            arguments: servers.prefix(2)
        )
        func promoted(server: String) async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: [server]) { group in
                // The replica gets a value for entries-read only with a full sync.
                _ = try group[1].ask("REPLICAOF", "NO", "ONE")
                _ = try group[0].askAll([create] + add(10) + [read])
                _ = try group[1].ask("REPLICAOF", "127.0.0.1", "\(group.ports[0])")
                try await wait(for: "the full sync") { try group[1].info("master_link_status") == "up" }
                for _ in 1...5 { _ = try group[0].askAll(add(100) + [read]) }
                try group[0].writeKeys(count: 1, prefix: "last", replicas: 1)
                _ = try group[1].askAll([["REPLICAOF", "NO", "ONE"], read] + add(5))
                #expect(try group[1].ask("XINFO", "GROUPS", "jobs").array?.first?["lag"]?.integer == 505)
                #expect(try await findings(of: "clients/consumer-group-stuck", at: 1, in: group) == [])
            }
        }

        @Test("a dump that is larger than the AOF with the same keys is not missed")
        func largerDump() async throws {
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in ["appendonly yes", "rdbcompression no"] }) {
                group in
                _ = try group[0].askAll([["SETBIT", "seen", "800000", "1"], ["SAVE"]])
                group[0].kill()
                try await group[0].start()
                #expect(try await findings(of: "persistence/dump-not-loaded", at: 0, in: group) == [])
                group[0].kill()
                try FileManager.default.removeItem(atPath: group[0].path + "/appendonlydir")
                try await group[0].start()
                #expect(try await findings(of: "persistence/dump-not-loaded", at: 0, in: group).count == 1)
            }
        }

        @Test(
            "a master returns without data and id: Redis loses the keys, Valkey fails over",
            .requires(.server(.redis88), .server(.valkey91)),
            arguments: [(ServerExecutable.redis88, true), (.valkey91, false)]
        )
        func newNode(server: ServerExecutable, isLost: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster, executables: [server.path]) { group in
                let replica = try #require(
                    try (1..<6).first { try group[$0].info("master_port") == "\(group.ports[0])" }
                )
                // Each master accepts its own keys.
                for master in 0..<3 { _ = try group[master].askAll((0..<300).map { ["SET", "key:\($0)", "v"] }) }
                try await wait(for: "the replica to have the keys") {
                    try group[replica].keyCount() == group[0].keyCount()
                }
                // Otherwise the election races with the sync.
                if !isLost { _ = try group[replica].ask("CONFIG", "SET", "masterauth", "wrong") }
                group[0].kill()
                try FileManager.default.removeItem(atPath: group[0].path + "/nodes.conf")
                try await group[0].start()
                try await wait(for: "the replica to sync or take over") {
                    try isLost
                        ? group[replica].keyCount() == 0 && group[replica].info("master_link_status") == "up"
                        : group[replica].info("role") == "master"
                }
                let why = try await group.doctorOnAll("why", "data lost", group.names[1], group.names[0], "--no-host")
                #expect(
                    why.output.contains("Keys are missing") && why.output.contains("CONFIRMED") == isLost,
                    "\(why.text)"
                )
            }
        }

        private let create = ["XGROUP", "CREATE", "jobs", "workers", "0", "MKSTREAM"]
        private let read = ["XREADGROUP", "GROUP", "workers", "w", "STREAMS", "jobs", ">"]

        private func add(_ count: Int) -> [[String]] {
            Array(repeating: ["XADD", "jobs", "MAXLEN", "100", "*", "job", "mail"], count: count)
        }

        private func findings(of rule: String, at index: Int, in group: TestCluster) async throws -> [String] {
            try ScanReport(await group.doctorOnAll("scan", group.names[index], "--format", "json")).findings(of: rule)
                .map(
                    \.message
                )
        }
    }
}
