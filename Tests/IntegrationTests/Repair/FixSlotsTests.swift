import ClusterModel
import Glibc
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct FixSlotsTests {
        private let slot = 100

        @Test(
            "a move that was interrupted is finished with all its keys, big ones too, and undone by undo"
        )
        func interrupted() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let (source, target) = (cluster.members[0], cluster.members[1])
                let keys = try fill(slot, count: 250, at: source)
                try open(slot, from: source, to: target, in: cluster)
                try source.execute(
                    "MIGRATE",
                    "127.0.0.1",
                    "\(target.port)",
                    "",
                    "0",
                    "5000",
                    "KEYS",
                    keys[0],
                    keys[1]
                )
                let scan = try await cluster.scan()
                let finding = try #require(scan.report.finding("slots/slot-migration-interrupted", on: source.name))
                #expect(finding.fix?.available == true)

                let fix = try await cluster.apply()
                #expect(fix.exit == 0, "\(fix.text)")
                try expect(keys, of: slot, at: target, in: cluster)
                let undo = try await cluster.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 0, "\(undo.text)")
                try expect(keys, of: slot, at: source, in: cluster)
                #expect(try await cluster.scan().report.serious.isEmpty)
            }
        }

        /// Debian 12's Redis 7.0.15 loses the keys without ``UnclaimedSlots``.
        @Test("a slot moves back while late packets of the source still claim it", .tags(.long), arguments: [2, 3])
        func latePackets(masters: Int) async throws {
            try await TestCluster.with(nodes: masters, settings: ["enable-debug-command yes"], formed: false) {
                cluster in
                let (target, source) = (cluster.members[0], cluster.members[1])
                for (index, member) in cluster.members.enumerated() {
                    let slots = (index * 16384 / masters)..<((index + 1) * 16384 / masters)
                    try member.askAll([["CLUSTER", "ADDSLOTS"] + slots.map(String.init)])
                    try member.execute("CLUSTER", "SET-CONFIG-EPOCH", "\(index + 1)")
                }
                let meet = ["CLUSTER", "MEET", "127.0.0.1", "\(target.port)"]
                for member in cluster.members.dropFirst() { try member.askAll([meet]) }
                try await cluster.waitUntilSettled()
                // After an earlier migration the other way, the new owner's packets don't claim the slot yet.
                try open(slot, from: target, to: source, in: cluster)
                let owner = try cluster.id(of: source)
                try target.execute("CLUSTER", "SETSLOT", "\(slot)", "NODE", owner)
                try source.askAll([meet])
                try await wait(for: "the target to reply to the MEET") {
                    try cluster.view(of: source).nodes.allSatisfy { !$0.flags.contains(.handshake) }
                }
                try source.execute("CLUSTER", "SETSLOT", "\(slot)", "NODE", owner)
                let keys = try fill(slot, count: 5, at: source)
                try open(slot, from: source, to: target, in: cluster)
                // Each command waits at the target, with packets of the source behind it.
                let loops = try [
                    ["-p", "\(target.port)", "DEBUG", "SLEEP", "0.12"], ["-p", "\(source.port)", "-i", "0.05"] + meet,
                ].map {
                    try ProcessRun.start("redis-cli", arguments: ["-r", "-1"] + $0, environment: cluster.environment)
                }
                defer { for loop in loops { loop.process.signal(SIGKILL) } }
                let fix = try await cluster.doctor(
                    ["fix", source.name, "--apply", "--yes", "--only", "slots/slot-migration-interrupted"]
                )
                #expect(try target.ask("DBSIZE").integer == 5, "\(fix.text)")
                try expect(keys, of: slot, at: target, in: cluster)
            }
        }

        @Test(
            "the target of a move died: the move is finished with the replica that took its place and has the moved keys"
        )
        func lostTarget() async throws {
            try await TestCluster.with(nodeTimeout: 2_000) { cluster in
                let shards = try cluster.shards()
                let (source, target, successor) = (shards[0].master, shards[1].master, shards[1].replicas[0])
                let keys = try fill(slot, count: 20, at: source)
                try open(slot, from: source, to: target, in: cluster)
                let move = ["MIGRATE", "127.0.0.1", "\(target.port)", "", "0", "5000", "KEYS"] + keys.prefix(5)
                try source.askAll([move])
                try target.ask("WAIT", "1", "2000")
                target.kill()
                try await wait(for: "the failover") {
                    try cluster.view(of: successor).myself?.slots.isEmpty == false
                }
                try await wait(for: "all to hear of it") {
                    try source.ask("CLUSTER", "INFO").string?.contains("cluster_state:ok") == true
                }
                // The dead node is left.
                let fix = try await cluster.apply()
                #expect(fix.exit == 1, "\(fix.text)")
                #expect(!fix.output.contains("not done") && !fix.output.contains("check failed"), "\(fix.text)")
                #expect(try successor.askAll(keys.map { ["EXISTS", $0] }).allSatisfy { $0.integer == 1 })
                #expect(try cluster.view(of: source).myself?.openSlots.isEmpty == true)
            }
        }

        @Test("passwords are passed to MIGRATE but never printed or saved")
        func password() async throws {
            let settings = ["requirepass s3cr3t-slots", "masterauth s3cr3t-slots"]
            try await TestCluster.with(nodes: 3, settings: settings, password: "s3cr3t-slots") { cluster in
                let (source, target) = (cluster.members[0], cluster.members[1])
                let pass = "s3cr3t-slots"
                let key = TestCluster.key(inSlot: slot)
                try source.execute("SET", key, "value", password: pass)
                let targetID = try cluster.id(of: target, password: pass)
                try source.execute("CLUSTER", "SETSLOT", "\(slot)", "MIGRATING", targetID, password: pass)
                try target.execute(
                    "CLUSTER",
                    "SETSLOT",
                    "\(slot)",
                    "IMPORTING",
                    try cluster.id(of: source, password: pass),
                    password: pass
                )
                let fix = try await cluster.apply(password: pass)
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try target.ask("GET", key, password: pass).string == "value")
                #expect(!fix.text.contains(pass))
                let journals = try cluster.journals()
                #expect(!journals.isEmpty && !journals.contains(pass))
            }
        }

        @Test("stray keys move to their owner; equal duplicates are merged; different ones stop the repair")
        func strays() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let (owner, other) = (cluster.members[0], cluster.members[1])
                let key = TestCluster.key(inSlot: slot)
                try strand(
                    [key: "lost", key + "same": "equal", key + "diff": "old"],
                    at: other,
                    owner: owner,
                    in: cluster
                )
                try owner.execute("SET", key + "same", "equal")
                try owner.execute("SET", key + "diff", "new")
                let fix = try await cluster.apply()
                #expect(fix.exit == 3)
                #expect(fix.output.contains("1 key with different values"), "\(fix.text)")
                #expect(!fix.output.contains(key))
                #expect(try owner.ask("GET", key).string == "lost")
                #expect(try owner.ask("GET", key + "diff").string == "new")
                #expect(try other.ask("CLUSTER", "COUNTKEYSINSLOT", "\(slot)").integer == 1)
                // A closed slot would hide the remaining key on some servers.
                #expect(try cluster.view(of: other).myself?.openSlots.isEmpty == !other.hidesKeysOfOtherSlots())

                let again = try await cluster.apply("--keep-both")
                #expect(again.exit == 0, "\(again.text)")
                #expect(try owner.ask("GET", key + "diff").string == "new")
                let kept = try #require(try owner.ask("KEYS", "*rcdoctor-duplicate:*").array?.first?.string)
                #expect(try owner.ask("GET", kept).string == "old")
                #expect(try other.ask("DBSIZE").integer == 0)
            }
        }

        @Test("a slot that its owner dropped and no other node claimed is assigned to the owner again")
        func halfHandedOver() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let (owner, other) = (cluster.members[0], cluster.members[1])
                try owner.execute("CLUSTER", "SETSLOT", "\(slot)", "NODE", try cluster.id(of: other))
                let fix = try await cluster.apply()
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try owner.ask("SET", TestCluster.key(inSlot: slot), "value").string == "OK")
                let id = try cluster.id(of: owner)
                for member in cluster.members {
                    let seen = try cluster.view(of: member).nodes.first { $0.slots.contains(slot) }
                    #expect(seen?.id.text == id, "\(member.name)")
                }
            }
        }

        @Test("slots are rebalanced while a client reads and writes, and no acknowledged write is lost")
        func shareUnderTraffic() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                try cluster.writeKeys(count: 4_000)
                try await cluster.unbalance(slots: 2_500)
                let before = try await cluster.doctor("scan", cluster.names[0])
                #expect(before.output.contains("slots/slots-unbalanced"))

                let port = cluster.members[2].port
                let fix = try cluster.startDoctor([
                    "fix", cluster.names[0], "--apply", "--yes", "--only", "slots/slots-unbalanced",
                ])
                var client = RoutingClient(port: port)
                var acknowledged: [String: Int] = [:]
                var count = 0
                while fix.process.isRunning {
                    let key = "live:\(count % 700)"
                    let reply = try client.send(["SET", key, "\(count)"], key: key)
                    #expect(reply.isOK, "\(reply)")
                    acknowledged[key] = count
                    count += 1
                    if count.isMultiple(of: 50) { await Task.yield() }
                }
                let run = try await fix.end()
                #expect(run.exit == 0, "\(run.text)")
                #expect(count > 0)
                for (key, value) in acknowledged {
                    #expect(try client.send(["GET", key], key: key).string == "\(value)")
                }
                let counts = try cluster.masters().map { try cluster.view(of: $0).myself?.slots.count ?? 0 }
                #expect(counts.allSatisfy { (5461...5462).contains($0) }, "\(counts)")
                #expect(try cluster.lostKeys((0..<4_000).map { "key:\($0)" }).isEmpty)
                let undo = try await cluster.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 0, "\(undo.text)")
                #expect(try cluster.view(of: cluster.members[1]).myself?.slots.count == 5462 + 2500)
                #expect(try cluster.lostKeys((0..<4_000).map { "key:\($0)" }).isEmpty)
            }
        }

        // MARK: -

        /// Keys of one slot, one of them of two megabytes.
        private func fill(_ slot: Int, count: Int, at member: TestServer) throws -> [String] {
            let tag = TestCluster.key(inSlot: slot)
            let keys = (0..<count).map { "\(tag)\($0)" }
            let big = String(repeating: "x", count: 2 << 20)
            let replies = try member.askAll(
                keys.enumerated().map { ["SET", $0.element, $0.offset == 7 ? big : "value of \($0.element)"] }
            )
            guard replies.allSatisfy(\.isOK) else { throw TestError("\(member.name) does not take the keys") }
            return keys
        }

        private func open(
            _ slot: Int,
            from source: TestServer,
            to target: TestServer,
            in cluster: TestCluster
        ) throws {
            try target.execute("CLUSTER", "SETSLOT", "\(slot)", "IMPORTING", try cluster.id(of: source))
            try source.execute("CLUSTER", "SETSLOT", "\(slot)", "MIGRATING", try cluster.id(of: target))
        }

        /// Leaves keys at a node that does not own their slot.
        private func strand(
            _ keys: [String: String],
            at member: TestServer,
            owner: TestServer,
            in cluster: TestCluster
        ) throws {
            try member.execute("CLUSTER", "SETSLOT", "\(slot)", "IMPORTING", try cluster.id(of: owner))
            for (key, value) in keys { try member.askAll([["ASKING"], ["SET", key, value]]) }
            try member.execute("CLUSTER", "SETSLOT", "\(slot)", "STABLE")
        }

        private func expect(
            _ keys: [String],
            of slot: Int,
            at member: TestServer,
            in cluster: TestCluster
        ) throws {
            #expect(try member.ask("CLUSTER", "COUNTKEYSINSLOT", "\(slot)").integer == Int64(keys.count))
            let values = try member.askAll(keys.map { ["GET", $0] })
            #expect(values.count { $0.string?.isEmpty == false } == keys.count)
            for other in cluster.members {
                let owner = try cluster.view(of: other).nodes.first { $0.slots.contains(slot) }
                #expect(owner?.endpoint == member.endpoint)
                #expect(try cluster.view(of: other).myself?.openSlots.isEmpty == true)
            }
        }
    }
}
