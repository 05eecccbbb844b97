import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// What a person has done or chosen survives `fix --apply --yes`.
    @Suite struct IntentTests {
        private let library = "#!lua name=kept\nredis.register_function('kept', function() return 1 end)"

        private func setting(_ name: String, of index: Int, in group: TestCluster) throws -> String? {
            try group[index].ask("CONFIG", "GET", name).array?.last?.string
        }

        @Test(
            "a cut-off replica is the last backup after a flush; its saved copy is whole or refused, and compared by contents"
        )
        func flush() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let members = (0..<600).map { "member \($0)" }
                try group[0].askAll([
                    ["SADD", "set"] + members, ["RPUSH", "list", "old"], ["FUNCTION", "LOAD", library],
                ])
                try group[0].writeKeys(count: 100, prefix: "key", replicas: 1)
                try await group[1].lockOut()
                try group[0].askAll([
                    ["FLUSHALL"], ["FUNCTION", "FLUSH"], ["SADD", "set"] + members.reversed(),
                    ["RPUSH", "list", "new"],
                ])
                let scan = try await group.doctorOnAll("scan", "--format", "json")
                let first = try JSON(parsing: Data(scan.output.utf8))["findings"]?[0]?["message"]?.string
                #expect(first?.contains("still holds the data that was flushed") == true, "\(scan.text)")
                let refused = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(try refused.exit == 3 && group[1].keyCount() == 102, "\(refused.text)")

                let fix = try await group.doctorOnAll(
                    "fix",
                    "--apply",
                    "--allow",
                    "destructive",
                    "--confirm",
                    group.names[1]
                )
                let file = String(try #require(fix.output.firstMatch(of: /--restore (\S+)/), "\(fix.text)").1)
                let whole = try Data(contentsOf: URL(fileURLWithPath: file))
                let lastKey = try #require(whole.ranges(of: Data("*5\r\n$7\r\nRESTORE".utf8)).last)
                try whole[..<lastKey.lowerBound].write(to: URL(fileURLWithPath: group.directory.file("half.aof")))
                let half = try await group.doctorOnAll("fix", "--restore", group.directory.file("half.aof"), "--yes")
                let unasked = try await group.doctorOnAll("fix", "--restore", file)
                #expect(
                    try half.exit == 66 && unasked.exit == 3 && group[0].keyCount() == 2,
                    "\(half.text)\(unasked.text)"
                )

                let back = try await group.doctorOnAll("fix", "--restore", file, "--yes")
                #expect(back.exit == 1 && back.output.contains("100 missing, 1 equal, 1 different"), "\(back.text)")
                #expect(back.output.contains("libraries, counted on each master: 1 missing"), "\(back.text)")
                #expect(try group[0].ask("FCALL", "kept", "0").integer == 1)
                let beside = try await group.doctorOnAll("fix", "--restore", file, "--yes", "--prefix", "saved:")
                #expect(
                    try beside.exit == 0 && group[0].ask("LINDEX", "saved:list", "0").string == "old",
                    "\(beside.text)"
                )
                #expect(try group[0].ask("LINDEX", "list", "0").string == "new")
                let replaced = try await group.doctorOnAll(
                    "fix",
                    "--restore",
                    file,
                    "--replace",
                    "--allow",
                    "destructive",
                    "--confirm",
                    group.names[0]
                )
                #expect(replaced.exit == 0 && replaced.output.contains("backup saved"), "\(replaced.text)")
                #expect(try group[0].ask("LINDEX", "list", "0").string == "old")
            }
        }

        @Test("a backup keeps a function that is not UTF-8, and outlasts a restore and an undo")
        func binaryFunction() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let code = #"#!lua name=raw\nredis.register_function("raw", function() return "\351" end)"#
                _ = try await group.shell("printf '\(code)' | redis-cli -p \(group[0].port) -x FUNCTION LOAD")
                try group[0].writeKeys(count: 10, prefix: "key", replicas: 1)
                try await group[1].lockOut()
                try group[0].askAll([["FLUSHALL"], ["FUNCTION", "FLUSH"]])
                let fix = try await group.doctorOnAll(
                    "fix",
                    "--apply",
                    "--allow",
                    "destructive",
                    "--confirm",
                    group.names[1]
                )
                let file = String(try #require(fix.output.firstMatch(of: /--restore (\S+)/), "\(fix.text)").1)
                let restore = try await group.doctorOnAll("fix", "--restore", file, "--yes")
                #expect(try group[0].ask("FCALL", "raw", "0").bytes == [0xE9], "\(restore.text)")
                _ = try await group.doctor("fix", "--undo", "--yes")
                #expect(FileManager.default.fileExists(atPath: file))
            }
        }

        @Test(
            "a replica keeps the keys that were written to it, and the functions that only it has",
            arguments: [true, false]
        )
        func ownData(isWritable: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in isWritable ? ["replica-read-only no"] : [] }) {
                group in
                try group[0].askAll([
                    isWritable ? ["SET", "a", "1"] : ["FUNCTION", "LOAD", library], ["WAIT", "1", "9000"],
                ])
                try await group[1].lockOut()
                if isWritable {
                    try group[1].askAll([["SELECT", "1"], ["SET", "own", "1"]])
                } else {
                    group[0].kill()
                    try await group[0].start()
                }
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                let kept = try group[1].askAll(
                    isWritable ? [["SELECT", "1"], ["EXISTS", "own"]] : [["SELECT", "0"], ["FUNCTION", "LIST"]]
                )[1]
                #expect(kept.integer == 1 || kept.array?.count == 1, "\(fix.text)")
                #expect(fix.exit == (isWritable ? 3 : 0), "\(fix.text)")
            }
        }

        @Test("a policy, a revoked user and a pause are choices; the printed command makes one")
        func choices() async throws {
            let settings = { (index: Int) in
                ["maxmemory 64mb", "maxmemory-policy \(index == 0 ? "noeviction" : "allkeys-lru")", "masteruser sync"]
                    + ["user sync on >\(TestCluster.daemonPassword) +psync +replconf +ping"]
            }
            try await TestCluster.withDaemons(nodes: 3, settings: settings) { group in
                try group[2].ask("ACL", "SETUSER", "sync", "off")
                try group[0].ask("CLIENT", "PAUSE", "600000", "WRITE")
                let scan = try await group.doctorOnAll("scan")
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.exit == scan.exit && !fix.output.contains("journal"), "\(fix.text)")
                #expect(fix.output.contains("auth/acl-users-drift"), "\(fix.text)")
                #expect(try group[2].ask("ACL", "GETUSER", "sync")["flags"]?.array?.first?.string == "off")
                try group[0].ask("CLIENT", "UNPAUSE")
                let command = try #require(
                    fix.output.firstMatch(of: /rcdoctor fix .*maxmemory-policy:noeviction.*/),
                    "\(fix.text)"
                )
                let chosen = try await group.shell(command.0 + " --yes")
                #expect(
                    try (0...2).map { try setting("maxmemory-policy", of: $0, in: group) }
                        == Array(repeating: "noeviction", count: 3),
                    "\(chosen.text)"
                )
            }
        }

        @Test("the password of one replica is not given to its master")
        func onePassword() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].askAll([
                    ["CONFIG", "SET", "requirepass", ""], ["CONFIG", "REWRITE"],
                    ["CLIENT", "KILL", "TYPE", "replica"],
                ])
                try await wait(for: "the link to break") { try group[1].info("master_link_status") == "down" }
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                let ping = try await group.shell("env -u REDISCLI_AUTH redis-cli -p \(group.ports[0]) PING")
                #expect(ping.output == "PONG\n", "\(fix.text)")
                try await wait(for: "the link: \(fix.text)") { try group[1].info("master_link_status") == "up" }
            }
        }

        @Test("pending edits in a config file survive, and an undo leaves new servers at the same addresses alone")
        func files() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try await group[1].lockOut()
                let file = "\(group.ports[1])/redis.conf"
                try group.directory.write((group.directory.read(file) ?? "") + "maxmemory 100mb\n", to: file)
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(
                    group.directory.read(file)?.contains("maxmemory 100mb") == true
                        && fix.output.contains(/will\s+not\s+rewrite/),
                    "\(fix.text)"
                )
                try await wait(for: "the link: \(fix.text)") { try group[1].info("master_link_status") == "up" }
                for index in [1, 0] { group[index].kill() }
                for index in [0, 1] { try await group[index].start() }
                let undo = try await group.shell("rcdoctor fix --undo --yes")
                #expect(undo.exit == 3 && undo.errors.contains("was created for different nodes"), "\(undo.text)")
            }
        }

        @Test("a server whose password is not in its file is not started from that file", arguments: [true, false])
        func start(wasScanned: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let file = "\(group.ports[0])/redis.conf"
                try group.directory.write(
                    (group.directory.read(file) ?? "").replacing(
                        /requirepass .*\n/,
                        with: "user app on >other +ping\n"
                    ),
                    to: file
                )
                if wasScanned { _ = try await group.doctorOnAll("scan") }
                group[0].kill()
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(
                    fix.exit == 1 && fix.output.contains("(requirepass") && !fix.output.contains("journal"),
                    "\(fix.text)"
                )
            }
        }

        @Test("without a target, fix takes the servers that were shown last, by scan or by fix")
        func lastShown() async throws {
            try await TestServer.with { other in
                try await TestCluster.withDaemons(nodes: 2) { group in
                    _ = try await group.doctorOnAll("scan")
                    _ = try await group.shell("rcdoctor fix \(other.endpoint) --no-host")
                    let fix = try await group.shell("rcdoctor fix --no-host")
                    #expect(
                        fix.output.contains(other.endpoint.description) && !fix.output.contains(group.names[0]),
                        "\(fix.text)"
                    )
                }
            }
        }

        @Test("a replica that was promoted by hand is not overwritten by the old master that is back from its AOF")
        func promoted() async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in ["appendonly yes"] }) { group in
                try group[0].writeKeys(count: 20, prefix: "old", replicas: 1)
                group[0].kill()
                try group[1].ask("REPLICAOF", "NO", "ONE")
                try group[1].writeKeys(count: 30, prefix: "new")
                // As a Sentinel does that has missed the promotion.
                try group[1].askAll([
                    ["CONFIG", "SET", "masterauth", "mistyped"], ["REPLICAOF", "127.0.0.1", "\(group.ports[0])"],
                ])
                try await group[0].start()
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(try group[1].ask("EXISTS", "new29").integer == 1, "\(fix.text)")
                let isLinked = try group[1].ask("CONFIG", "GET", "masterauth").array?.last?.string != "mistyped"
                #expect(try !isLinked || group[0].keyCount() == 50, "\(fix.text)")
            }
        }

        @Test("if a dataset can't be backed up, the command that would erase it is neither run nor advised")
        func unsaved() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].writeKeys(count: 100, prefix: "key", replicas: 1)
                try await group[1].lockOut()
                try group[0].ask("FLUSHALL")
                try group[1].ask("ACL", "SETUSER", "default", "-dump")
                let fix = try await group.doctorOnAll(
                    "fix",
                    "--apply",
                    "--allow",
                    "destructive",
                    "--confirm",
                    group.names[1]
                )
                #expect(
                    try fix.exit == 3 && fix.output.contains("the backup of \(group.names[1]) failed")
                        && group[1].keyCount() == 100,
                    "\(fix.text)"
                )
                #expect(!fix.output.contains(/\n +redis-cli .*CONFIG SET masterauth/), "\(fix.text)")
            }
        }

        @Test("an evicting server gets no more of an open slot than fits, however uneven the keys are")
        func unevenKeys() async throws {
            let settings = { (index: Int) in index == 1 ? ["maxmemory 8mb", "maxmemory-policy allkeys-lru"] : [] }
            try await TestCluster.withDaemons(nodes: 3, topology: .cluster, settings: settings) { group in
                let tag = TestCluster.key(inSlot: 0)
                try group[1].writeKeys(count: 400, prefix: TestCluster.key(inSlot: 6_000), size: 8_000)
                // MEMORY USAGE looks at five fields by default.
                let large = String(repeating: "v", count: 1 << 20)
                for key in 0..<8 {
                    try group[0].askAll([
                        ["HSET", "\(tag)\(key)"] + (0..<600).flatMap { ["f\($0)", $0 == 300 ? large : "v"] }
                    ])
                }
                let ids = try (0...1).map { try group[$0].ask("CLUSTER", "MYID").string ?? "" }
                try group[1].ask("CLUSTER", "SETSLOT", "0", "IMPORTING", ids[0])
                try group[0].ask("CLUSTER", "SETSLOT", "0", "MIGRATING", ids[1])
                try group[1].askAll([["ASKING"], ["SET", "\(tag)moved", "1"]])
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(
                    try group[1].info("evicted_keys") == "0" && group[0].keyCount() + group[1].keyCount() == 409,
                    "\(fix.text)"
                )
            }
        }

        @Test("client certificates that only some nodes require stay as they are")
        func certificates() async throws {
            let settings = { (index: Int) in ["tls-auth-clients \(index == 0 ? "yes" : "no")"] }
            try await TestCluster.withDaemons(nodes: 3, topology: .cluster, settings: settings) { group in
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(
                    try setting("tls-auth-clients", of: 0, in: group) == "yes" && !fix.output.contains("journal"),
                    "\(fix.text)"
                )
            }
        }

        @Test(
            "through tunnels, an announced address that we can't reach is not repaired, and no server is sent to a tunnel"
        )
        func tunnels() async throws {
            let ports = try Ports.claim(6)
            try await TestCluster.withDaemons(
                nodes: 3,
                topology: .cluster,
                settings: { ["cluster-announce-port \(ports[$0 + 3])"] }
            ) { group in
                let script = try ProjectDirectory.url().appending(path: "Tests/Support/forward-ports").path
                let tunnel = try ProcessRun.start(script, arguments: zip(ports, group.ports).map { "\($0):\($1)" })
                defer { tunnel.process.signal(SIGKILL) }
                try await wait(for: "the tunnels") { tunnel.output.contains("ready") }
                let targets = ports.prefix(3).map { "127.0.0.1:\($0)" }.joined(separator: " ")
                let outside = try await group.shell("rcdoctor fix \(targets) --no-host --apply --yes")
                #expect(!outside.output.contains("network/announce-ip-wrong"), "\(outside.text)")
                #expect(!outside.output.contains("journal"), "\(outside.text)")
                let inside = try await group.doctorOnAll("scan")
                #expect(inside.output.contains("network/announce-ip-wrong"), "\(inside.text)")
                for index in 0...2 {
                    try group[index].askAll([
                        ["CONFIG", "SET", "cluster-announce-port", "0"], ["CLUSTER", "RESET", "HARD"],
                    ])
                }
                let join = try await group.shell(
                    "rcdoctor fix \(targets) --no-host --only topology/cluster-not-formed"
                )
                #expect(!ports.prefix(3).contains { join.output.contains("MEET 127.0.0.1 \($0)") }, "\(join.text)")
            }
        }

        @Test("nodes that have met and have no slots are not healthy")
        func noSlots() async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .cluster) { group in
                try await wait(for: "all slots to be dropped") {
                    for index in 0...2 { try group[index].ask("CLUSTER", "FLUSHSLOTS") }
                    for index in 0...2 {
                        let owned = try group[index].ask("CLUSTER", "SLOTS").array ?? []
                        let ranges = owned.flatMap { $0.array?.prefix(2).compactMap(\.integer) ?? [] }
                        if !ranges.isEmpty {
                            try group[index].askAll([["CLUSTER", "DELSLOTSRANGE"] + ranges.map(String.init)])
                        }
                    }
                    return try (0...2).allSatisfy { try group[$0].ask("CLUSTER", "SLOTS").array?.isEmpty == true }
                }
                let scan = try await group.doctorOnAll("scan")
                #expect(scan.exit == 1 && scan.output.contains("no slots have been assigned"), "\(scan.text)")
            }
        }
    }
}
