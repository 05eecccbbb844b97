import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// `rcdoctor keys` against real servers and their dumps.
    @Suite struct KeysTests {
        @Test("the dump has the keys of the live server, with every type and encoding")
        func dumpOfSystemServer() async throws { try await Self.compareDump(TestServer.executable) }

        @Test(
            "the dump has the keys of the live server on every other version",
            .requires(.server(.redis88)),
            arguments: ServerExecutable.here
        )
        func dump(server: ServerExecutable) async throws { try await Self.compareDump(server.path) }

        private static func compareDump(_ executable: String) async throws {
            try await TestServer.with(executable: executable) { server in
                let expected = try fill(server)
                let live = try await server.keys(server.name, "--top", "500")
                let dump = try await server.keys(server.directory.file("dump.rdb"), "--top", "500")
                func described(_ report: JSON) -> [String: [JSON?]] {
                    let keys = report.list("largest").map { key in
                        (key["name"]?.string ?? "", ["database", "type", "elements"].map { key[$0] })
                    }
                    return Dictionary(keys) { $1 }
                }
                #expect(described(live).count == expected && described(live) == described(dump))
                #expect(live["complete"] == .bool(true) && dump["complete"] == .bool(true))
                for key in live.list("largest") {
                    let saved = try #require(dump.list("largest").first { $0["name"] == key["name"] })
                    // The expiration time of a live key is the time of the reply plus PTTL.
                    let gap = (key["expires_at_ms"]?.number ?? 0) - (saved["expires_at_ms"]?.number ?? 0)
                    #expect(abs(gap) < 20_000, "\(key)")
                }
                let (real, estimate) = (live["total"]?["bytes"]?.number ?? 0, dump["total"]?["bytes"]?.number ?? 0)
                #expect(abs(estimate / real - 1) < 0.2, "\(estimate) for \(real)")
                #expect(live.list("most_elements").first?["name"]?.string == "list:long")
                #expect(live.list("most_elements").first?["elements"]?.number == 20_000)
            }
        }

        /// Returns the number of keys, which excludes types that the server does not support.
        private static func fill(_ server: TestServer) throws -> Int {
            func members(_ count: Int) -> [String] { (0..<count).map { "member-\($0)" } }
            let long = String(repeating: "compressible ", count: 1000)
            var commands = [
                ["SET", "int", "12345"], ["SET", "4711", "1234567890123"], ["SET", "", ""], ["SET", "long", long],
                ["SET", "ttl", "v", "EX", "5000"], ["SET", String(long.prefix(300)), "v"],
                ["SETBIT", "bits", "99999", "1"],
                ["SADD", "intset", "1", "70000"], ["RPUSH", "list:long"] + members(20_000),
                ["EXPIRE", "list:long", "900"],
                ["RPUSH", "list:plain", "a", long, "b"],
                ["XGROUP", "CREATE", "stream:empty", "g", "$", "MKSTREAM"],
                ["VADD", "vectors", "VALUES", "2", "1", "2", "a"],
                ["FUNCTION", "LOAD", "#!lua name=lib\nredis.register_function('f', function() return 1 end)"],
            ]
            for count in [3, 1500] {
                let (names, pairs) = (members(count), members(count).flatMap { ["\($0.count)", $0] })
                let stream = "stream:\(count)"
                commands += [
                    ["RPUSH", "list:\(count)"] + names, ["SADD", "set:\(count)"] + names,
                    ["ZADD", "zset:\(count)"] + pairs,
                    ["HSET", "hash:\(count)"] + pairs.reversed(), ["HSET", "expiring:\(count)"] + pairs.reversed(),
                    ["HEXPIRE", "expiring:\(count)", "5000", "FIELDS", "1", "member-1"],
                    ["ARSET", "array:\(count)", "5", "7", "1.5", "short"] + names,
                    ["ARINSERT", "array:\(count)", "a"],
                ]
                commands += (1...count).map { ["XADD", stream, "\($0)-1", "field", "value"] }
                commands += [
                    ["XGROUP", "CREATE", stream, "g", "0"],
                    ["XREADGROUP", "GROUP", "g", "c", "COUNT", "50", "STREAMS", stream, ">"],
                    ["XNACK", stream, "g", "FAIL", "IDS", "1", "1-1"], ["XDEL", stream, "2-1"],
                    ["XADD", stream, "IDMP", "producer", "id", "*", "field", "value"],
                ]
            }
            commands += [["SELECT", "5"], ["SET", "elsewhere", "v"], ["SAVE"], ["SELECT", "0"], ["DBSIZE"]]
            return Int(try server.askAll(commands).last?.integer ?? 0) + 1
        }

        @Test("all shards from their replicas; then from a master whose replica has left, and without a shard")
        func cluster() async throws {
            try await TestCluster.with(nodeTimeout: 60_000) { cluster in
                let shards = try cluster.shards()
                _ = try cluster.writeKeys(count: 300)
                for shard in shards {
                    _ = try shard.master.askAll(
                        (0..<40).map { ["SET", "{tenant}:\($0)", "v"] } + [["WAIT", "1", "20000"]]
                    )
                }
                func read() async throws -> (run: ProcessRun, report: JSON) {
                    let run = try await cluster.doctor("keys", shards[0].master.name, "--format", "json")
                    return (run, try JSON(parsing: Data(run.output.utf8)))
                }
                var (run, report) = try await read()
                #expect(run.exit == 0 && report["total"]?["keys"]?.number == 340, "\(run.text)")
                #expect(
                    Set(report.list("sources").map { $0["replica"]?.string }) == Set(shards.map { $0.replicas[0].name })
                )
                #expect(report.list("hash_tags").first?["tag"]?.string == "tenant")
                #expect(report.list("slots").first?["slot"]?.number == Double(HashSlot.of(key: "tenant")))
                #expect(try shards[0].master.ask("INFO", "commandstats").string?.contains("cmdstat_scan") == false)

                for member in [shards[0].replicas[0], shards[1].master, shards[2].master, shards[2].replicas[0]] {
                    member.kill()
                }
                (run, report) = try await read()
                let notes = report.list("notes").map { [$0["code"]?.string, $0["source"]?.string] }
                #expect(run.exit == 2 && report["complete"] == .bool(false), "\(run.text)")
                #expect(notes.contains(["not_read", shards[2].master.name]), "\(run.text)")
                #expect(notes.contains(["stale_replica", shards[1].replicas[0].name]), "\(run.text)")
            }
        }

        @Test(
            "hot keys are found, and reading changes no LFU counter",
            .requires(.server(.redis62), .server(.valkey91)),
            arguments: [ServerExecutable.redis62, .valkey91]
        )
        func hotKeys(executable: ServerExecutable) async throws {
            let options = ["maxmemory-policy allkeys-lfu", "lfu-log-factor 0", "lfu-decay-time 0"]
            try await TestServer.with(executable: executable.path, settings: options) { server in
                let reads = Array(repeating: ["HGET", "hot", "a"], count: 30)
                _ = try server.askAll([["HSET", "hot", "a", "1"], ["HSET", "cold", "a", "1"]] + reads + [["SAVE"]])
                let counters = [["OBJECT", "FREQ", "hot"], ["OBJECT", "FREQ", "cold"]]
                let before = try server.askAll(counters)
                for target in [server.name, server.directory.file("dump.rdb")] {
                    let hottest = try await server.keys(target).list("hottest")
                    #expect(hottest.map { $0["name"]?.string } == ["hot"])
                    #expect(hottest.first?["lfu_counter"]?.number == before[0].double)
                }
                #expect(try server.askAll(counters) == before)
            }
        }

        @Test("names are escaped in every format, and --no-names shows none")
        func names() async throws {
            try await TestServer.with { server in
                let names = ["=secret(1),\"a\"", "<script>secret</script>", "\u{1B}[2J{secret}\u{202E}"]
                _ = try server.askAll(names.map { ["SET", $0, "v"] })
                var texts: [String: String] = [:]
                for format in ["terminal", "json", "csv", "html"] {
                    let arguments = ["keys", server.name, "--format", format]
                    let text = try await server.directory.doctor(arguments).output
                    #expect(text.contains("secret") && !text.contains("\u{1B}") && !text.contains("\u{202E}"))
                    texts[format] = text
                    let hidden = try await server.directory.doctor(arguments + ["--no-names"])
                    #expect(hidden.exit == 0 && !hidden.text.contains("secret"))
                }
                #expect(texts["csv"]?.contains(#"largest,"'=secret(1),""a""","#) == true)
                #expect(texts["html"]?.contains("<script") == false)
                #expect(texts["terminal"]?.split(separator: "\n").allSatisfy { $0.count <= 80 } == true)
            }
        }

        @Test("a sample is labelled, a refused command is named, and Ctrl-C reports what was read")
        func partial() async throws {
            try await TestServer.with { server in
                let fill = "for i = 1, 5000 do redis.call('SET', 'sess:' .. (ARGV[1] + i), 'v') end"
                for part in 0..<10 { _ = try server.askAll([["EVAL", fill, "0", "\(part * 5_000)"]]) }
                let sample = try await server.keys(server.name, "--sample", "500")
                #expect(sample["sampled"] == .bool(true))
                #expect(sample["measured_keys"]?.number == 500)
                #expect(sample.list("prefixes").map { $0["keys"]?.number } == [50_000])

                _ = try server.askAll([["CONFIG", "RESETSTAT"]])
                let slow = try server.directory.startDoctor(["keys", server.name, "--max-load", "1"])
                try await wait(for: "the first keys to be read") { try server.calls(of: "type") > 0 }
                slow.process.signal(SIGINT)
                let interrupted = try await slow.end()
                #expect(interrupted.exit == 130, "\(interrupted.text)")
                #expect(interrupted.output.contains("Interrupted"), "\(interrupted.text)")

                _ = try server.askAll([["ACL", "SETUSER", "default", "-memory"]])
                let refused = try await server.directory.doctor(["keys", server.name, "--sample", "500"])
                #expect(refused.exit == 2, "\(refused.text)")
                #expect(refused.output.contains("rejected MEMORY USAGE"), "\(refused.text)")
            }
        }

        @Test("the base of an AOF; a truncated file has its offset; other files are refused; no dump is overwritten")
        func files() async throws {
            try await TestServer.with { server in
                _ = try server.askAll(
                    (0..<100).map { ["SET", "k:\($0)", "v"] } + [["SAVE"], ["CONFIG", "SET", "appendonly", "yes"]]
                )
                try await wait(for: "the AOF rewrite") { try server.info("aof_rewrite_in_progress") == "0" }
                let base = try await server.keys(server.directory.file("appendonlydir"))
                #expect(base["total"]?["keys"]?.number == 100)
                #expect(base.list("notes").isEmpty)
                _ = try server.askAll([["CONFIG", "SET", "appendfsync", "always"], ["SET", "later", "v"]])
                let behind = try await server.keys(server.directory.file("appendonlydir"), exit: 2)
                #expect(behind.list("notes").first?["code"]?.string == "later_writes")

                let whole = try Data(contentsOf: URL(fileURLWithPath: server.directory.file("dump.rdb")))
                try whole.dropLast(10).write(to: URL(fileURLWithPath: server.directory.file("cut.rdb")))
                let cut = try await server.keys(server.directory.file("cut.rdb"), exit: 2)
                #expect(cut["total"]?["keys"]?.number == 99)
                #expect(cut.list("notes").first?["offset"]?.number == Double(whole.count - 10))
                try (whole + whole).write(to: URL(fileURLWithPath: server.directory.file("two.rdb")))
                let two = try await server.keys(server.directory.file("two.rdb"), exit: 2)
                #expect(two.list("notes").first?["code"]?.string == "more_follows")
                // As `redis-cli --rdb -` prints it.
                let mark = Data(String(repeating: "9f", count: 20).utf8)
                try (whole + mark).write(to: URL(fileURLWithPath: server.directory.file("piped.rdb")))
                #expect(try await server.keys(server.directory.file("piped.rdb")).list("notes").isEmpty)

                let dump = server.directory.file("dump.rdb")
                for slip in [["keys", dump, "--report", "json=\(dump)"], ["scan", server.name, "--save", dump]] {
                    #expect(try await server.directory.doctor(slip).exit == 64)
                }
                #expect(try Data(contentsOf: URL(fileURLWithPath: dump)) == whole)
                for name in ["redis.log", "missing.rdb"] {
                    let run = try await server.directory.doctor(["keys", server.directory.file(name)])
                    #expect(run.exit == 66, "\(run.text)")
                    #expect(run.errors.contains(name), "\(run.text)")
                }
            }
        }

        @Test(
            "a replica that denies a command is reported with that reason",
            arguments: ["-readonly", "-info", "-cluster"]
        )
        func deniedOnReplica(permission: String) async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster) { cluster in
                // The key is in slot 3300, which the first master owns.
                try cluster[0].askAll([["SET", "b", "value"], ["WAIT", "1", "0"]])
                for replica in cluster.members.suffix(3) {
                    try replica.execute("ACL", "SETUSER", "default", permission)
                }
                let run = try await cluster.doctor("keys", cluster.names[0], "--format", "json")
                #expect(run.output.contains("replica_not_read"), "\(run.text)")
                #expect(run.output.contains("NOPERM"), "\(run.text)")
            }
        }

        @Test("a report without keys does not say where keys were read")
        func nothingRead() async throws {
            try await TestCluster.withDaemons(nodes: 2) { cluster in
                try cluster[0].askAll([["SET", "b", "value"], ["WAIT", "1", "0"]])
                try cluster[1].execute("ACL", "SETUSER", "default", "-info")
                let fromMaster = try await cluster.doctor("keys", cluster.names[0])
                #expect(fromMaster.output.contains("Keys were read from the master"), "\(fromMaster.text)")

                try cluster[0].execute("ACL", "SETUSER", "default", "-scan")
                let refused = try await cluster.doctor("keys", cluster.names[0])
                #expect(refused.output.hasPrefix("No keys were read"), "\(refused.text)")
                #expect(!refused.output.contains("read from"), "\(refused.text)")
            }
        }

        @Test("a scan finds a hash of 300,000 fields, and leads to its name")
        func finding() async throws {
            try await TestServer.with { server in
                let fill = "for i = 1, 10000 do redis.call('HSET', 'carts', ARGV[1] + i, 'value') end"
                for part in 0..<30 { _ = try server.askAll([["EVAL", fill, "0", "\(part * 10_000)"]]) }
                let run = try await server.directory.doctor(["scan", server.name, "--format", "json"])
                #expect(run.output.contains("clients/big-key") && run.output.contains("rcdoctor keys \(server.name)"))
                #expect(!run.output.contains("carts"))
            }
        }
    }
}

extension TestServer {
    fileprivate func keys(_ arguments: String..., exit: Int = 0) async throws -> JSON {
        let run = try await directory.doctor(["keys", "--format", "json"] + arguments)
        try #require(run.exit == exit, "\(run.text)")
        return try JSON(parsing: Data(run.output.utf8))
    }
}

extension JSON {
    fileprivate func list(_ key: String) -> [JSON] { self[key]?.array ?? [] }
}
