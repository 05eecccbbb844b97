import ClusterModel
import Facts
import Foundation
import RESP
import TestSupport
import Testing

@testable import Nodes

extension RealClusters {
    /// Statistics that mislead: each test checks what the server counts, and then what rcdoctor concludes.
    @Suite(.requires(.server(.redis86), .server(.redis88), .server(.valkey91))) struct AttributionTests {
        private static let servers: [ServerExecutable] = [.redis86, .redis88, .valkey91]
        /// The slot of the hash tag `{a}`.
        private static let slot = 15_495
        private static let get = ["GET", "{a}large"]
        private static let increment = ["INCR", "{a}count"]

        @Test("Redis 8.6.2, 8.8.0 and Valkey 9.1.0 count a script without #!lua for no slot", arguments: servers)
        func script(executable: ServerExecutable) async throws {
            try await withMaster(executable) { cluster, server in
                let script = "for i = 1, 10 do redis.call('BITCOUNT', KEYS[1]) end"
                try server.askAll(Array(repeating: ["INCR", "b"], count: 100))
                try await wait(for: "the scripts to take most of the time") {
                    try server.ask("EVAL", script, "1", "{a}large")
                    return try time(of: "eval", on: server) > max(500_000, time(of: "incr", on: server) * 2)
                }
                #expect(try metric("cpu-usec", on: server) == 0)
                let unranked = try await keys(cluster)
                #expect(unranked.slots.isEmpty)
                #expect(unranked.notes.contains("slot_time_unattributed"))
                #expect(try await messages(of: "clients/hot-key-or-slot", in: cluster).isEmpty)

                try await makeSlotHot(on: server, with: [["EVAL", "#!lua\n" + script, "1", "{a}large"]])
                #expect(try await keys(cluster).slots.first?["slot"]?.number == Double(Self.slot))
            }
        }

        @Test("Redis 8.6.2, 8.8.0 and Valkey 9.1.0 list the time within MULTI twice", arguments: servers)
        func hotSlot(executable: ServerExecutable) async throws {
            try await withMaster(executable) { cluster, server in
                // The hot slot is not among those with the most keys.
                try server.askAll((0..<90).map { ["SET", "{\($0 / 3)}\($0)", "v"] })
                let commands = transaction(Array(repeating: ["BITCOUNT", "{a}large"], count: 10))
                // The node must be busy for a tenth of the time during the scan.
                let client = try await RepeatingClient(of: server, host: 1, pause: 0.02) { _ in commands }
                defer { client.stop() }
                var found: [String] = []
                try await wait(for: "the finding", every: .seconds(1)) {
                    found = try await messages(of: "clients/hot-key-or-slot", in: cluster)
                    return !found.isEmpty
                }
                client.stop()
                #expect(found.count == 1)
                #expect(found[0].hasPrefix("Slot \(Self.slot) ("))
                let counted = try metric("cpu-usec", on: server)
                let listed = try time(of: "exec", on: server) + time(of: "bitcount", on: server)
                #expect(listed > counted * 3 / 2)
                // The statistics of the slot remain after the load has ended.
                #expect(try await messages(of: "clients/hot-key-or-slot", in: cluster).isEmpty)
            }
        }

        @Test("Redis 8.6.2, 8.8.0 and Valkey 9.1.0 count a reply within MULTI again for its slot", arguments: servers)
        func traffic(executable: ServerExecutable) async throws {
            try await withMaster(executable) { cluster, server in
                try server.askAll([Self.get, ["BITCOUNT", "{a}large"]])
                let bytes = try #require(try await keys(cluster).slots.first?["network_bytes"]?.number)
                #expect((9e6..<9.1e6).contains(bytes))

                try server.askAll(transaction([Self.get, Self.increment]))
                #expect(try metric("network-bytes-out", on: server) / 9_000_000 == 4)
                let report = try await keys(cluster)
                #expect(report.slots.first?["slot"]?.number == Double(Self.slot))
                #expect(report.slots.first?["network_bytes"] == .null)
                #expect(report.notes.contains("slot_traffic_overcounted"))
            }
        }

        @Test("Valkey 9.1.0 logs each command within MULTI with the size of all replies so far")
        func largeReplies() async throws {
            try await withMaster(.valkey91) { cluster, server in
                func blamed(after commands: [[String]]) async throws -> [String] {
                    try server.askAll([["COMMANDLOG", "RESET", "large-reply"]] + commands)
                    return try await messages(of: "clients/big-key", in: cluster).compactMap {
                        $0.firstMatch(of: /a large (\w+) reply/).map { String($0.1) }
                    }
                }
                let part = ["GETRANGE", "{a}large", "0", "2000000"]
                #expect(try await blamed(after: [part, Self.get]) == ["get"])

                let pair = transaction([Self.get, Self.increment])
                #expect(try await blamed(after: pair + pair) == ["get"])
                let newest = try #require(try server.ask("COMMANDLOG", "GET", "1", "large-reply").array?.first?.array)
                #expect(newest[3].array?.first?.string == "INCR" && newest[2].integer ?? 0 > 9_000_000)

                #expect(try await blamed(after: pair + [["CONFIG", "RESETSTAT"]]) == ["get"])
                #expect(try await blamed(after: transaction(Array(repeating: part, count: 5))).isEmpty)
                // These displace the GET from the log.
                let increments = Array(repeating: Self.increment, count: 200)
                #expect(try await blamed(after: transaction([Self.get] + increments)).isEmpty)
            }
        }

        @Test("in Redis 8.6.2, 8.8.0 and Valkey 9.1.0 the CPU time outlasts CONFIG RESETSTAT", arguments: servers)
        func reset(executable: ServerExecutable) async throws {
            try await TestServer.with(executable: executable.path) { server in
                let miss = ["GET", "absent"]
                try server.askAll(Array(repeating: ["PING"], count: 100) + [miss])
                let earlier = Counters(InfoText(try server.ask("INFO").string ?? ""), at: .now)
                try server.askAll([["CONFIG", "RESETSTAT"], miss, miss])
                let later = Counters(InfoText(try server.ask("INFO").string ?? ""), at: .now + .seconds(1))
                let names = later.rates(since: earlier, node: NodeName(server.name)).map(\.name)
                #expect(try server.info("keyspace_misses") == "2")
                #expect(names.contains("used_cpu_user") && !names.contains("keyspace_misses"))
            }
        }

        /// Runs the body against a master of all slots, with a string of 9 MB and empty statistics.
        private func withMaster(_ executable: ServerExecutable, body: (TestCluster, TestServer) async throws -> Void)
            async throws
        {
            let metrics = executable.name == ServerExecutable.redis88.name ? "cpu net" : "yes"
            try await TestCluster.with(
                nodes: 1,
                executable: executable.path,
                settings: ["cluster-slot-stats-enabled \(metrics)"],
                formed: false
            ) { cluster in
                let server = cluster[0]
                try server.execute("CLUSTER", "ADDSLOTSRANGE", "0", "16383")
                try await wait(for: "the cluster to accept writes") {
                    try server.ask("SETRANGE", "{a}large", "9000000", "x").error == nil
                }
                try server.execute("CONFIG", "RESETSTAT")
                try await body(cluster, server)
            }
        }

        private func transaction(_ commands: [[String]]) -> [[String]] { [["MULTI"]] + commands + [["EXEC"]] }

        /// Repeats the commands until the slot has three quarters of the time of all commands.
        private func makeSlotHot(on server: TestServer, with commands: [[String]]) async throws {
            try await wait(for: "the slot to take most of the time") {
                for _ in 0..<5 { try server.askAll(commands) }
                let total = try #require(try server.info("eventloop_duration_cmd_sum").flatMap { Int($0) })
                return try metric("cpu-usec", on: server) * 4 > total * 3
            }
        }

        private func metric(_ name: String, on server: TestServer) throws -> Int {
            let reply = try server.ask("CLUSTER", "SLOT-STATS", "SLOTSRANGE", "\(Self.slot)", "\(Self.slot)")
            return Int(try #require(reply.array?.first?.array?.last?[name]?.integer))
        }

        private func time(of command: String, on server: TestServer) throws -> Int {
            let info = InfoText(try server.ask("INFO", "commandstats").string ?? "")
            return try #require(InfoPairs(info["cmdstat_\(command)"] ?? "").integer("usec"))
        }

        private func keys(_ cluster: TestCluster) async throws -> (slots: [JSON], notes: [String]) {
            let run = try await cluster.doctor("keys", cluster[0].name, "--format", "json")
            try #require(run.exit == 0, "\(run.text)")
            let report = try JSON(parsing: Data(run.output.utf8))
            return (report["busy_slots"]?.array ?? [], (report["notes"]?.array ?? []).compactMap { $0["code"]?.string })
        }

        private func messages(of rule: String, in cluster: TestCluster) async throws -> [String] {
            try await cluster.scan().report.findings.filter { $0.rule == rule }.map(\.message)
        }
    }
}
