import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Procedures for faults that are hard to reproduce.
    @Suite struct FixRareTests {

        @Test(
            "a map that stays wrong (6.2): the owner gets a new epoch, the node that differs is told, and no key moves",
            .requires(.server(.redis62))
        )
        func viewDisagreement() async throws {
            let server = ServerExecutable.redis62
            try await TestCluster.with(nodes: 3, executable: server.path) { cluster in
                let keys = try cluster.writeKeys(count: 300)
                let masters = try cluster.masters()
                // The claimant with the higher config epoch wins, so the wrong one must have the higher epoch.
                let byEpoch = try masters.sorted {
                    (try cluster.view(of: $0).myself?.configEpoch ?? 0)
                        < (try cluster.view(of: $1).myself?.configEpoch ?? 0)
                }
                let (owner, observer, wrong) = (byEpoch[0], byEpoch[1], byEpoch[2])
                let slot = try #require(try cluster.view(of: owner).myself?.slots.min())
                try observer.execute("CLUSTER", "SETSLOT", "\(slot)", "NODE", try cluster.id(of: wrong))
                let ownerID = try cluster.id(of: owner)
                let fix = try await cluster.apply("--only", "slots/slot-view-disagreement")
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(fix.output.contains("CLUSTER BUMPEPOCH"), "\(fix.text)")
                for member in cluster.members {
                    let seen = try cluster.view(of: member).nodes.first { $0.slots.contains(slot) }
                    #expect(seen?.id.text == ownerID, "\(member.name)")
                }
                #expect(try cluster.lostKeys(keys).isEmpty)
            }
        }

        @Test(
            "a replica of a replica follows the master of its chain; one of an unknown id the master with fewest replicas",
            .server(before: 70_200, because: "newer ones undo a chain by themselves"),
            .tags(.long)
        )
        func followOwner() async throws {
            // The servers would move it on by themselves after some seconds.
            let settings = ["enable-debug-command yes", "cluster-allow-replica-migration no"]
            try await TestCluster.with(nodeTimeout: 2_000, settings: settings) { cluster in
                let keys = try cluster.writeKeys(count: 300)
                let shards = try cluster.shards()
                let lost = shards[0].replicas[0]
                try await cluster.chain(lost, to: shards[1].replicas[0])
                let scan = try await cluster.scan()
                #expect(scan.report.finding("topology/replica-follows-dead-or-replica", on: lost.name) != nil)
                let fix = try await cluster.apply("--only", "topology/replica-follows-dead-or-replica")
                #expect(fix.exit == 0 && fix.output.contains("WARNING topology/orphaned-master"), "\(fix.text)")
                #expect(try cluster.view(of: lost).myself?.masterID?.text == cluster.id(of: shards[1].master))
                #expect(try cluster.linkStatus(of: lost) == "up")
                // The replica returns to its old shard, which now has no replica.
                let rest = try await cluster.apply()
                #expect(rest.exit == 0, "\(rest.text)")
                #expect(try cluster.shards().map(\.replicas.count) == [1, 1, 1])
                #expect(try cluster.lostKeys(keys).isEmpty)
            }
        }

        @Test(
            "a healthy node that is still marked FAIL gets CLUSTER FORGET and MEET on the nodes that mark it",
            .server(before: 70_200, because: "newer ones pass CLUSTER FORGET on to all nodes")
        )
        func meetAgain() async throws {
            try await TestCluster.with(nodeTimeout: 2_000) { cluster in
                let keys = try cluster.writeKeys(count: 300)
                let shards = try cluster.shards()
                let (observer, sender, marked) = (shards[0].master, shards[1].master, shards[2].replicas[0])
                let id = try cluster.id(of: marked)
                let storm = try Self.staleFailures(to: observer, from: try cluster.id(of: sender), about: id)
                defer { storm.cancel() }
                try await wait(for: "the mark") {
                    try cluster.view(of: observer).nodes.first { $0.id.text == id }?.flags.contains(.fail) == true
                }
                // The FAIL flag is intermittent, and rcdoctor has nothing to repair while it is clear.
                var fix = try await Self.forget(in: cluster, observer: observer, storm: storm)
                for _ in 0..<4 where fix.output.contains("has no finding") {
                    fix = try await Self.forget(in: cluster, observer: observer, storm: storm)
                }
                storm.cancel()
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(fix.output.contains("CLUSTER FORGET"), "\(fix.text)")
                let line = try #require(try cluster.view(of: observer).nodes.first { $0.id.text == id })
                #expect(line.flags.isDisjoint(with: [.fail, .pfail, .handshake]))
                #expect(try cluster.linkStatus(of: marked) == "up")
                #expect(try cluster.lostKeys(keys).isEmpty)
            }
        }

        /// The FAIL messages stop when the node ID is removed, so this tests rcdoctor's CLUSTER FORGET.
        private static func forget(
            in cluster: TestCluster,
            observer: TestServer,
            storm: Task<Void, Never>
        ) async throws -> ProcessRun {
            let doctor = try cluster.startDoctor([
                "fix", cluster.names[0], "--apply", "--yes", "--only", "topology/fail-flag-stuck",
            ])
            try await wait(for: "the FORGET") {
                // The node rejoins at once, but the command statistics show the commands.
                guard doctor.process.isRunning else { return true }
                let asked = try observer.ask("INFO", "commandstats").string?.contains("cmdstat_cluster|forget:calls=1")
                if asked == true { storm.cancel() }
                return asked == true
            }
            return try await doctor.end()
        }

        @Test(
            "of two nodes that announce one address the liar tells the truth again, keeps it, and undo takes it back",
            .tags(.long)
        )
        func resetAnnouncedAddress() async throws {
            try await TestCluster.with { cluster in
                let shards = try cluster.shards()
                let (liar, other) = (shards[0].replicas[0], shards[1].replicas[0])
                try liar.execute("CONFIG", "SET", "cluster-announce-port", "\(other.port)")
                try await wait(for: "the others to believe it") {
                    try cluster.view(of: shards[0].master).nodes.count { $0.endpoint == other.endpoint } == 2
                }
                let fix = try await cluster.doctor(["fix"] + cluster.names + ["--apply", "--yes"])
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try liar.ask("CONFIG", "GET", "cluster-announce-port")["cluster-announce-port"]?.string == "0")
                // Gossip that was sent before the repair may still arrive after it.
                try await wait(for: "each node to list all addresses") {
                    try cluster.members.allSatisfy { member in
                        try Set(cluster.view(of: member).nodes.compactMap(\.endpoint))
                            == Set(cluster.members.map(\.endpoint))
                    }
                }
                let undo = try await cluster.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 0, "\(undo.text)")
                #expect(
                    try liar.ask("CONFIG", "GET", "cluster-announce-port")["cluster-announce-port"]?.string
                        == "\(other.port)"
                )
            }
        }

        /// Sends FAIL messages about a node repeatedly, as a node with a stale view would.
        private static func staleFailures(
            to observer: TestServer,
            from sender: String,
            about id: String
        ) throws -> Task<Void, Never> {
            var packet = BusPacketBuilder(type: 3)
            packet.sender = sender
            packet.payload = Array(id.utf8)
            let bytes = packet.bytes
            let port = observer.port + 10_000
            return Task.detached {
                while !Task.isCancelled {
                    guard let bus = try? BusSender(port: port) else { continue }
                    for _ in 0..<500 where !Task.isCancelled {
                        guard (try? bus.send(bytes)) != nil else { break }
                        try? await Task.sleep(for: .milliseconds(3))
                    }
                }
            }
        }
    }
}
