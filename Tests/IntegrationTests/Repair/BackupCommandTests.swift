import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct BackupCommandTests {
        private static let library = "#!lua name=shop\nredis.register_function('one', function() return 1 end)"

        /// For each data type: the commands that write a key, and one that reads it.
        private static let samples: [(writes: [[String]], read: [String])] = [
            ([["SET", "string", "text", "PX", "86400000"]], ["GET", "string"]),
            ([["RPUSH", "list"] + (0..<600).map(String.init)], ["LRANGE", "list", "0", "-1"]),
            ([["SADD", "set", "3", "1", "2"]], ["SMEMBERS", "set"]),
            ([["ZADD", "zset", "1.5", "a", "2", "b"]], ["ZRANGE", "zset", "0", "-1", "WITHSCORES"]),
            (
                [["HSET", "hash", "a", "1", "b", "2"], ["HEXPIRE", "hash", "86400", "FIELDS", "1", "a"]],
                ["HMGET", "hash", "a", "b"]
            ),
            ([["PFADD", "hll", "a", "b"]], ["PFCOUNT", "hll"]),
            ([["GEOADD", "geo", "13.4", "52.5", "Berlin"]], ["GEOHASH", "geo", "Berlin"]),
            (
                [["XADD", "stream", "1-1", "a", "1"], ["XGROUP", "CREATE", "stream", "g", "0"]],
                ["XINFO", "GROUPS", "stream"]
            ),
        ]

        private func send(_ commands: [[String]], to server: TestServer) throws -> [RESPValue] {
            var client = RoutingClient(port: server.port)
            var replies: [RESPValue] = []
            for command in commands {
                replies.append(
                    try client.send(command, key: command[command[0] == "XGROUP" || command[0] == "XINFO" ? 2 : 1])
                )
            }
            return replies
        }

        @Test(
            "the backup of a busy cluster is restored into other topologies, over TLS and as an ACL user",
            .requires(.server(.redis62), .server(.redis88), .server(.valkey91)),
            arguments: [ServerExecutable.redis62, .redis88, .valkey91]
        )
        func busyCluster(_ server: ServerExecutable) async throws {
            let certificates = try await TestCertificates(hosts: "IP:127.0.0.1", days: 400)
            defer { certificates.directory.remove() }
            // rcdoctor and the servers use TLS. The test's own clients use the plain port, through the same slot map.
            let tls = ["--tls", "--cacert", certificates.authority, "--user", "operator"]
            func secure(_ nodes: [TestServer], granting rules: [String]) throws -> [String] {
                try zip(nodes, Ports.claim(nodes.count)).flatMap { node, port -> [String] in
                    let settings = [
                        ("tls-cert-file", certificates.certificate), ("tls-key-file", certificates.key),
                        ("tls-ca-cert-file", certificates.authority), ("tls-auth-clients", "no"),
                        ("tls-port", "\(port)"),
                    ]
                    for (name, value) in settings { try node.execute("CONFIG", "SET", name, value) }
                    try node.askAll([["ACL", "SETUSER", "operator", "on", ">secret"] + rules])
                    return ["--map", "\(node.name)=127.0.0.1:\(port)"]
                }
            }

            try await TestCluster.with(executable: server.path) { cluster in
                _ = try send(Self.samples.flatMap(\.writes), to: cluster[0])
                let expected = try send(Self.samples.map(\.read), to: cluster[0])
                let hasFunctions =
                    try cluster.masters().map { try $0.ask("FUNCTION", "LOAD", Self.library) }[0].error == nil
                let routes = try secure(cluster.members, granting: ["+@all", "-@write", "-@keyspace", "-sync"])
                let path = cluster.directory.file("backup")
                let writer = RoutingWriter(startingAt: cluster[0])
                let earlier = try await writer.writing {
                    try await wait(for: "the first writes") { writer.acknowledged.count > 200 }
                    let earlier = writer.acknowledged
                    let run = try await cluster.doctor(
                        ["backup"] + cluster.names + [path] + tls + routes,
                        password: "secret"
                    )
                    try #require(run.exit == 0, "\(run.text)")
                    #expect(run.output.contains("not saved at one point in time"))
                    #expect(try cluster.replicas().allSatisfy { run.output.contains($0.name) })
                    return earlier
                }

                func restore(into servers: [TestServer]) async throws {
                    let routes = try secure(servers, granting: ["+@all", "~*"])
                    let arguments = ["fix"] + servers.map(\.name) + ["--restore", path, "--yes"]
                    let run = try await cluster.doctor(arguments + tls + routes, password: "secret")
                    try #require(run.exit == 0, "\(run.text)")
                    #expect(try RoutingWriter.missing(earlier, at: servers[0]) == [])
                    #expect(try send(Self.samples.map(\.read), to: servers[0]) == expected)
                    let ttl = try send([["TTL", "string"]], to: servers[0])[0].integer ?? 0
                    #expect((80_000...86_400).contains(ttl))
                    #expect(try servers.allSatisfy { try $0.ask("FUNCTION", "LIST").array?.count == 1 } == hasFunctions)
                }
                try await TestCluster.with(nodes: 4, executable: server.path, formed: false) { other in
                    try await other.formWithoutReplicas()
                    try await restore(into: other.members)
                }
                try await TestServer.with(executable: server.path) { try await restore(into: [$0]) }
            }
        }

        @Test("a backup through a Sentinel is private, is never replaced, and leaves no trace in the group")
        func sentinel() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                try group[0].writeKeys(count: 100, prefix: "key")
                let path = group.directory.file("backup")
                let run = try await group.doctor("backup", group.sentinels[0].name, path, "--json")
                try #require(run.exit == 0, "\(run.text)")
                #expect(run.output.contains(#""source" : "\#(group[1].name)""#))
                #expect(run.output.contains(#""keys" : 100"#))
                let modes = try ["", "/manifest.json", "/shard-1.rdb"].map {
                    try FileManager.default.attributesOfItem(atPath: path + $0)[.posixPermissions] as? Int
                }
                #expect(modes == [0o700, 0o600, 0o600])
                let again = try await group.doctor("backup", group[0].name, path)
                #expect(again.exit == 3)
                #expect(again.errors.contains("is not empty"))
                #expect(try await group.doctor("fix", "--restore", path).output.contains("0 missing, 100 equal"))
            }
        }

        @Test("a replica that differs from its master is not the source, and one with the only data is a gap")
        func divergedReplica() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].writeKeys(count: 100, prefix: "key", replicas: 1)
                try group[1].askAll([["CONFIG", "SET", "replica-read-only", "no"], ["SET", "key1", "other"]])
                let run = try await group.doctor("backup", group[1].name, group.directory.file("one"), "--json")
                #expect(run.output.contains(#""source" : "\#(group[0].name)""#), "\(run.text)")

                try group[1].execute("CONFIG", "SET", "masterauth", "outdated")
                group[0].kill()
                for name in ["dump.rdb", "appendonlydir"] {
                    try? FileManager.default.removeItem(atPath: group[0].directory.file(name))
                }
                try await group[0].start()
                let empty = try await group.doctor("backup", group[1].name, group.directory.file("two"))
                #expect(empty.exit == 2, "\(empty.text)")
                #expect(empty.output.contains("has writes that its master lacks"))
            }
        }

        @Test("a restore that would evict keys writes none, although its values are small when compressed")
        func noRoom() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                try group[0].writeKeys(count: 900, prefix: "key", size: 4000)
                let path = group.directory.file("backup")
                try #require(try await group.doctor("backup", group[0].name, path).exit == 0)
                try group[0].askAll([
                    ["FLUSHALL"], ["CONFIG", "SET", "maxmemory", "4mb"],
                    ["CONFIG", "SET", "maxmemory-policy", "allkeys-lru"],
                ])
                let run = try await group.doctor("fix", group[0].name, "--restore", path, "--yes")
                #expect(run.errors.contains("has no room"), "\(run.text)")
                #expect(try group[0].keyCount() == 0)
            }
        }

        @Test("a Sentinel does not take the backup of a master for a replica")
        func noGhostReplica() async throws {
            try await TestServer.with(settings: ["rdb-key-save-delay 100000", "repl-diskless-sync-delay 0"]) { master in
                try master.writeKeys(count: 1000, prefix: "key")
                try await TestCluster.withShared { cluster in
                    let running = try cluster.startDoctor(["backup", master.name, cluster.directory.file("backup")])
                    try await wait(for: "the fork") { try master.info("rdb_bgsave_in_progress") == "1" }
                    try await TestServer.withSentinel(monitoring: master) { sentinel in
                        func field(_ name: String) throws -> String? {
                            try sentinel.ask("SENTINEL", "MASTER", "main")[name]?.string
                        }
                        try await wait(for: "the master's INFO") { try field("runid")?.isEmpty == false }
                        #expect(try field("num-slaves") == "0")
                    }
                    #expect(try master.info("connected_slaves") == "1")
                    running.process.signal(SIGINT)
                    _ = try await running.end()
                }
            }
        }

        @Test("an open slot or a missing shard makes the backup incomplete, and the restore says so")
        func incomplete() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                try cluster.writeKeys(count: 100)
                try cluster.cutOffMove(of: 100)
                let open = try await cluster.doctor("backup", cluster[0].name, cluster.directory.file("open"))
                #expect(open.exit == 2, "\(open.text)")
                #expect(open.output.contains("is migrating slots"))

                cluster[2].kill()
                let path = cluster.directory.file("partial")
                let partial = try await cluster.doctor("backup", cluster[0].name, path)
                #expect(partial.exit == 2, "\(partial.text)")
                #expect(partial.output.contains("No master that responds"))
                try await TestServer.with { lone in
                    let run = try await cluster.doctor("fix", lone.name, "--restore", path, "--yes")
                    #expect(run.errors.contains("INCOMPLETE"), "\(run.text)")
                    #expect(try lone.keyCount() == cluster[0].keyCount() + cluster[1].keyCount())
                }
            }
        }

        @Test("an interrupted backup can't be taken for a complete one", arguments: [SIGINT, SIGKILL])
        func interrupted(signal: Int32) async throws {
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in ["rdb-key-save-delay 100000"] }) { group in
                try group[0].writeKeys(count: 1000, prefix: "key")
                let path = group.directory.file("backup")
                let running = try group.startDoctor(["backup", group[0].name, path])
                try await wait(for: "the fork") { try group[0].info("rdb_bgsave_in_progress") == "1" }
                running.process.signal(signal)
                _ = try await running.end()
                #expect(FileManager.default.fileExists(atPath: path) == (signal == SIGKILL))
                let restore = try await group.doctor("fix", group[0].name, "--restore", path, "--yes")
                #expect(restore.exit == 66, "\(restore.text)")
            }
        }

        @Test(
            "an RDB file is restored into an older server, unless it is damaged or has a type that the server lacks",
            .requires(.server(.redis62), .server(.redis88))
        )
        func plainFile() async throws {
            try await TestServer.with(executable: ServerExecutable.redis88.path) { new in
                try await TestCluster.with(nodes: 3, executable: ServerExecutable.redis62.path) { old in
                    func restore(_ path: String) async throws -> ProcessRun {
                        try await old.doctor("fix", old[0].name, "--restore", path, "--yes")
                    }
                    func keyCount() throws -> Int { try old.members.reduce(0) { try $0 + $1.keyCount() } }
                    let file = new.directory.file("dump.rdb")
                    try new.writeKeys(count: 3000, prefix: "key")
                    try new.askAll([["HSET", "hash", "a", "1"], ["SAVE"]])
                    #expect(try await restore(file).errors.contains("RDB version 10"))

                    try new.askAll([["DEL", "hash"], ["SAVE"]])
                    let bytes = [UInt8](try Data(contentsOf: URL(fileURLWithPath: file)))
                    let cut = try await restore(try old.directory.write(bytes: bytes.dropLast(100), to: "cut.rdb"))
                    #expect(cut.exit == 66, "\(cut.text)")
                    #expect(try keyCount() == 0)

                    let run = try await restore(new.path)
                    #expect(run.exit == 0, "\(run.text)")
                    #expect(try keyCount() == 3000)
                }
            }
        }
    }
}

extension TestCluster {
    /// Makes all of four unconnected nodes masters.
    fileprivate func formWithoutReplicas() async throws {
        for (index, node) in members.enumerated() {
            try node.askAll([["CLUSTER", "ADDSLOTS"] + (index * 4096..<(index + 1) * 4096).map(String.init)])
            for other in members[..<index] { try node.execute("CLUSTER", "MEET", "127.0.0.1", "\(other.port)") }
        }
        try await waitUntilSettled()
    }
}
