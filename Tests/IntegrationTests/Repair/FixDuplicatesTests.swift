import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Keys that both sides of an open slot have, as after a MIGRATE that timed out.
    @Suite struct FixDuplicatesTests {
        private let slot = 11
        private let tag = TestCluster.key(inSlot: 11)
        /// Without compression, the reply to DUMP is as large as the value.
        private let settings = ["rdbcompression no"]

        /// Commands that create a key of each type; the keys are named after their types.
        private func keysOfEachType(elements: Int, size: Int) -> [[String]] {
            let values = (0..<elements).map { String(repeating: "v", count: size) + "\($0)" }
            let pairs = values.enumerated().flatMap { ["\($0).1", $1] }
            return [
                ["SET", tag + "string", values.joined()], ["RPUSH", tag + "list"] + values,
                ["SADD", tag + "set"] + values,
                ["HSET", tag + "hash"] + pairs, ["ZADD", tag + "zset"] + pairs,
            ] + values.enumerated().map { ["XADD", tag + "stream", "1-\($0)", "field", $1] }
                + [["XGROUP", "CREATE", tag + "stream", "group", "$"]]
        }

        /// Runs the commands on the slot's owner, opens the slot, and copies all its keys to the target.
        private func duplicate(_ commands: [[String]], in cluster: TestCluster) throws -> (
            source: TestServer, target: TestServer
        ) {
            let (source, target) = try cluster.ownerAndOther(of: slot)
            try #require(try source.askAll(commands).compactMap(\.error) == [])
            let keys = try source.ask("KEYS", "*").array?.compactMap(\.string) ?? []
            try cluster.cutOffMove(of: slot, keys: 3)
            // The target stores small values in other encodings.
            for name in ["hash", "zset"] { try target.execute("CONFIG", "SET", "\(name)-max-ziplist-entries", "0") }
            for key in keys { try source.execute("MIGRATE", "127.0.0.1", "\(target.port)", key, "0", "60000", "COPY") }
            return (source, target)
        }

        private func expectMerged(_ commands: [[String]], executable: String = TestServer.executable) async throws {
            try await TestCluster.with(nodes: 3, executable: executable, settings: settings) { cluster in
                let (source, target) = try duplicate(commands, in: cluster)
                // Moving large keys blocks the source, which the final scan may report as an error.
                let fix = try await cluster.apply("--fail-on", "critical")
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try [source.keyCount(), target.keyCount()] == [0, 9])
                #expect(try cluster.view(of: target).myself?.slots.contains(slot) == true)
            }
        }

        @Test("equal copies are merged, whatever their encoding and order", arguments: [20, 600])
        func equal(elements: Int) async throws { try await expectMerged(keysOfEachType(elements: elements, size: 5)) }

        @Test(
            "equal copies of more than 16 MiB are merged",
            .requires(.server(.redis62), .server(.redis88), .server(.valkey91)),
            arguments: ServerExecutable.sample
        )
        func large(server: ServerExecutable) async throws {
            try await expectMerged(keysOfEachType(elements: 1_100, size: 16 << 10), executable: server.path)
        }

        @Test("copies that differ in one element or can't be compared stay, and the printed command keeps both")
        func different() async throws {
            try await TestCluster.with(nodes: 3, settings: settings) { cluster in
                let huge = ["RPUSH", tag + "huge", String(repeating: "x", count: 17 << 20)]
                let (source, target) = try duplicate(keysOfEachType(elements: 600, size: 2_000) + [huge], in: cluster)
                for (node, value) in [(source, "1"), (target, "2")] {
                    let changes = [
                        ["APPEND", tag + "string", value], ["RPUSH", tag + "list", value],
                        ["SADD", tag + "set", value],
                        ["HSET", tag + "hash", "last", value], ["ZADD", tag + "zset", "900\(value)", "last"],
                        ["XADD", tag + "stream", "2-0", "field", value],
                    ]
                    try #require(try node.askAll(changes.flatMap { [["ASKING"], $0] }).compactMap(\.error) == [])
                }
                let fix = try await cluster.apply()
                #expect(fix.exit == 3)
                #expect(fix.output.contains("1 key that can't be compared"), "\(fix.text)")
                #expect(fix.output.contains("6 keys with different values"), "\(fix.text)")
                #expect(try [source.keyCount(), target.keyCount()] == [7, 10])

                let command = try #require(fix.output.firstMatch(of: /rcdoctor fix --resume .*/)).0
                let resumed = try await cluster.shell(command + " --yes --no-host --fail-on critical")
                #expect(resumed.exit == 0, "\(resumed.text)")
                #expect(try [source.keyCount(), target.keyCount()] == [0, 17])
                let kept = try #require(try target.ask("KEYS", "*rcdoctor-duplicate:*hash").array?.first?.string)
                #expect(try [tag + "hash", kept].map { try target.ask("HGET", $0, "last").string } == ["1", "2"])
            }
        }
    }
}
