import ClusterModel
import Glibc
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct FixTopologyTests {
        @Test("a replica with a new node ID rejoins and replicates from its master, and the old ID is removed")
        func identityLost() async throws {
            try await TestCluster.with(nodeTimeout: 2_000) { cluster in
                let keys = try cluster.writeKeys(count: 300)
                let shard = try cluster.shards()[1]
                let lost = shard.replicas[0]
                let oldID = try cluster.id(of: lost)
                // Afterwards nobody knows its address but the last scan.
                _ = try await cluster.scan()
                try lost.execute("CLUSTER", "RESET", "HARD")
                try lost.ask("FLUSHALL")
                try await wait(for: "the others to notice") {
                    // The new node ID responds at the old address, so the old one loses its link rather than fails.
                    try cluster.view(of: shard.master).nodes.first { $0.id.text == oldID }?.linkConnected == false
                }
                let fix = try await cluster.doctor("fix", shard.master.name, "--apply", "--yes")
                #expect(fix.exit == 0, "\(fix.text)")
                for member in cluster.members {
                    let view = try cluster.view(of: member)
                    #expect(view.nodes.count == 6 && view.nodes.allSatisfy { $0.id.text != oldID }, "\(member.name)")
                }
                #expect(try cluster.linkStatus(of: lost) == "up")
                #expect(try cluster.shards()[1].replicas.map(\.name) == [lost.name])
                #expect(try cluster.lostKeys(keys).isEmpty)
            }
        }

        @Test(
            "a master came back as another node, and nobody marks it fail: its replica takes over, and it joins again"
        )
        func masterWithoutIdentity() async throws {
            try await TestCluster.with(nodeTimeout: 2_000, examinesHost: true) { cluster in
                let shard = try cluster.shards()[1]
                let slots = try cluster.view(of: shard.master).myself?.slots
                let oldID = try cluster.id(of: shard.master)
                try cluster.set("cluster-replica-no-failover", to: "yes", on: shard.replicas)
                try shard.master.execute("CLUSTER", "RESET", "HARD")
                let others = cluster.members.filter { $0 != shard.master }
                try await wait(for: "the others to notice") {
                    try others.allSatisfy { member in
                        try cluster.view(of: member).nodes.first { $0.id.text == oldID }?.flags.contains(.noaddr)
                            == true
                    }
                }
                let unasked = try await cluster.doctor("fix", others[0].name, "--apply", "--yes")
                #expect(
                    unasked.output.contains(/despite\s+its\s+setting\s+"cluster-replica-no-failover/),
                    "\(unasked.text)"
                )
                _ = try await cluster.doctor("fix", others[0].name, "--only", "node-identity-lost", "--apply", "--yes")
                let fix = try await cluster.doctor("fix", others[0].name, "--apply", "--yes")
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try cluster.view(of: shard.replicas[0]).myself?.slots == slots)
                #expect(try cluster.view(of: shard.replicas[0]).nodes.count == 6)
                #expect(try cluster.linkStatus(of: shard.master) == "up")
            }
        }

        @Test("a node that another cluster still lists joins only with a new node ID, and that cluster keeps its keys")
        func listedElsewhere() async throws {
            try await TestCluster.with(nodes: 3, formed: false) { cluster in
                let (ours, theirs, stray) = (cluster.members[0], cluster.members[1], cluster.members[2])
                let keys = (0..<20).map { ["SET", "key:\($0)", "value"] }
                for (epoch, member) in [stray, theirs, ours].enumerated() {
                    try member.execute("CLUSTER", "SET-CONFIG-EPOCH", "\(epoch + 1)")
                }
                for master in [ours, theirs] {
                    try master.askAll([["CLUSTER", "ADDSLOTS"] + (0..<16_384).map(String.init)])
                }
                try theirs.execute("CLUSTER", "MEET", "127.0.0.1", "\(stray.port)")
                let id = try cluster.id(of: stray)
                try await wait(for: "their cluster") {
                    try cluster.view(of: theirs).nodes.contains { $0.id.text == id }
                        && cluster.view(of: stray).nodes.contains { $0.slots.count == 16_384 }
                        && theirs.askAll(keys).allSatisfy(\.isOK)
                }
                try stray.execute("CLUSTER", "RESET", "SOFT")
                // Our cluster needs a second node to be one.
                try await TestServer.with(settings: ["cluster-enabled yes"]) { second in
                    try ours.execute("CLUSTER", "MEET", "127.0.0.1", "\(second.endpoint.port)")
                    try await wait(for: "our cluster") {
                        try cluster.view(of: ours).nodes.count { !$0.flags.contains(.handshake) } == 2
                    }
                    let call = ["fix", ours.name, stray.name, "--apply", "--yes", "--only", "topology/isolated-node"]
                    let refused = try await cluster.doctor(call)
                    #expect(refused.text.contains("HARD"), "\(refused.text)")
                    #expect(try cluster.view(of: stray).nodes.count == 1, "\(refused.text)")

                    try stray.execute("CLUSTER", "RESET", "HARD")
                    let fix = try await cluster.doctor(call)
                    #expect(try cluster.view(of: stray).nodes.count > 1, "\(fix.text)")
                    #expect(try cluster.view(of: theirs).myself?.slots.count == 16_384)
                    #expect(try theirs.ask("DBSIZE").integer == 20)
                }
            }
        }

        @Test("two servers that join in one repair become replicas of different masters")
        func twoNewNodes() async throws {
            try await TestCluster.with { cluster in
                try await TestCluster.with(nodes: 2, formed: false) { spares in
                    let targets = [cluster.members[0].name] + spares.members.map(\.name)
                    let fix = try await cluster.doctor(["fix", "--apply", "--yes"] + targets)
                    let masters = try spares.members.compactMap { try spares.view(of: $0).myself?.masterID }
                    #expect(Set(masters).count == 2, "\(fix.text)")
                }
            }
        }

        @Test("a master without a replica gets a spare one; undo moves it back")
        func orphan() async throws {
            let settings = ["cluster-allow-replica-migration no"]
            try await TestCluster.with(settings: settings) { cluster in
                let shards = try cluster.shards()
                let (orphan, donor) = (shards[0], shards[1])
                try orphan.replicas[0].execute("CLUSTER", "REPLICATE", try cluster.id(of: donor.master))
                try await wait(for: "two replicas") { try cluster.shards()[1].replicas.count == 2 }
                try await wait(for: "the link") { try cluster.linkStatus(of: orphan.replicas[0]) == "up" }
                let fix = try await cluster.apply("--only", "topology/orphaned-master")
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try cluster.shards().map(\.replicas.count) == [1, 1, 1])
                let undo = try await cluster.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 0, "\(undo.text)")
                try await wait(for: "the rollback") { try cluster.shards()[1].replicas.count == 2 }
            }
        }

        @Test("a shard keeps the replicas that min-replicas-to-write requires, and its only synced replica")
        func neededReplicas() async throws {
            try await TestCluster.with(settings: ["cluster-allow-replica-migration no"]) { cluster in
                let shards = try cluster.shards()
                let (moved, donor) = (shards[0].replicas[0], shards[1].master)
                try moved.execute("CLUSTER", "REPLICATE", try cluster.id(of: donor))
                try donor.execute("CONFIG", "SET", "min-replicas-to-write", "2")
                try await wait(for: "two good replicas") { try donor.info("min_slaves_good_slaves") == "2" }
                try await wait(for: "two replicas") { try cluster.shards()[1].replicas.count == 2 }
                let refused = try await cluster.apply("--only", "topology/orphaned-master")
                #expect(refused.text.contains("There is no spare node"), "\(refused.text)")
                #expect(try donor.info("min_slaves_good_slaves") == "2")

                // Of two synced replicas, the repair would take the last one.
                let replicas = try cluster.shards()[1].replicas.sorted { $0.name < $1.name }
                try donor.execute("CONFIG", "SET", "min-replicas-to-write", "0")
                try donor.execute("ACL", "SETUSER", "default", "-psync", "-sync")
                try replicas[0].ask("CLIENT", "KILL", "TYPE", "master")
                let fix = try await cluster.apply("--only", "topology/orphaned-master")
                #expect(try replicas[0].info("master_port") == "\(shards[0].master.port)", "\(fix.text)")
                #expect(try replicas[1].info("master_port") == "\(donor.port)", "\(fix.text)")
            }
        }

        @Test("a lagging replica does not count among those that a shard keeps")
        func laggingReplica() async throws {
            try await TestCluster.with(settings: ["cluster-allow-replica-migration no"]) { cluster in
                let shards = try cluster.shards()
                let donor = shards[0].master
                let replicas = shards.flatMap(\.replicas).sorted { $0.name < $1.name }
                for replica in replicas { try replica.execute("CLUSTER", "REPLICATE", try cluster.id(of: donor)) }
                try donor.execute("CONFIG", "SET", "min-replicas-to-write", "2")
                try await wait(for: "three good replicas") { try donor.info("min_slaves_good_slaves") == "3" }
                try await wait(for: "three replicas") { try cluster.shards()[0].replicas.count == 3 }
                // A paused replica keeps sending ACKs, so the master still counts it.
                try replicas[0].execute("CLIENT", "PAUSE", "600000", "WRITE")
                // The first shard owns the slot of this key.
                try donor.execute("SET", "b", String(repeating: "x", count: 2_000_000))
                let plan = try await cluster.doctor("fix", donor.name, "--only", "topology/orphaned-master")
                try replicas[0].execute("CLIENT", "UNPAUSE")
                #expect(
                    replicas.map { plan.output.contains("on    \($0.name)") } == [true, false, false],
                    "\(plan.text)"
                )
            }
        }

        @Test(
            "with the majority gone one replica of each lost shard is promoted, but only if loss is allowed",
            .tags(.long)
        )
        func majorityLost() async throws {
            try await TestCluster.with(nodeTimeout: 2_000) { cluster in
                let keys = try cluster.writeKeys(count: 300)
                let shards = try cluster.shards()
                for shard in shards { try shard.master.ask("WAIT", "1", "2000") }
                shards[0].master.kill()
                shards[1].master.kill()
                let start = shards[2].master.name
                try await wait(for: "cluster_state:fail") {
                    try shards[2].master.ask("CLUSTER", "INFO").string?.contains("cluster_state:fail") == true
                }
                let refused = try await cluster.doctor(["fix", start, "--apply", "--yes"])
                #expect(refused.exit == 3)
                let word = [shards[0].replicas[0].name, shards[1].replicas[0].name].sorted().joined(separator: ",")
                let way = "--allow destructive. In a script, also add --confirm \(word)"
                #expect(refused.errors.contains(way), "\(refused.text)")
                #expect(refused.output.contains("CLUSTER FAILOVER TAKEOVER"))
                #expect(refused.output.contains("TAKEOVER skips the election"))
                #expect(
                    !refused.output.contains(/by hand|[Ss]tart [^a-z]+manually/),
                    "starting a master would wipe its replica"
                )
                let call = [
                    "fix", start, "--apply", "--yes", "--allow", "destructive", "--only",
                    "topology/master-majority-lost",
                ]
                // Neither --yes nor --allow is enough: the nodes must be named.
                let unnamed = try await cluster.doctor(call)
                #expect(unnamed.exit == 3 && unnamed.errors.contains("--confirm \(word) "), "\(unnamed.text)")
                let other = try await cluster.doctor(call + ["--confirm", start])
                #expect(other.exit == 3 && other.errors.contains("requires --confirm \(word)"), "\(other.text)")
                for replica in [shards[0].replicas[0], shards[1].replicas[0]] {
                    #expect(try cluster.view(of: replica).myself?.isReplica == true)
                }
                let fix = try await cluster.doctor(call + ["--confirm", word])
                #expect(fix.exit == 1, "the dead nodes are left: \(fix.text)")
                for replica in [shards[0].replicas[0], shards[1].replicas[0]] {
                    #expect(try cluster.view(of: replica).myself?.slots.isEmpty == false)
                }
                let living = cluster.members.filter { $0 != shards[0].master && $0 != shards[1].master }
                for key in keys {
                    let found = try living.contains { try cluster.missing([key], at: $0).isEmpty }
                    #expect(found, "\(key)")
                }
            }
        }

        @Test("a lone node is joined, and stays a master if no shard has a replica")
        func isolated() async throws {
            try await TestCluster.with(nodes: 4, formed: false) { cluster in
                let names = Array(cluster.names.prefix(3))
                #expect(try await cluster.doctor(["fix"] + names + ["--apply", "--yes"]).exit == 0)
                let alone = cluster.members[3]
                let fix = try await cluster.doctor("fix", cluster.names[0], alone.name, "--apply", "--yes")
                #expect(fix.exit == 0, "\(fix.text)")
                for member in cluster.members { #expect(try cluster.view(of: member).nodes.count == 4) }
                #expect(try cluster.view(of: alone).myself?.isMaster == true)
            }
        }

        @Test("a member that one node has removed is introduced to it again")
        func asymmetric() async throws {
            try await TestCluster.with { cluster in
                let (missingPeers, member) = (try cluster.masters()[0], try cluster.shards()[2].replicas[0])
                try missingPeers.execute("CLUSTER", "FORGET", try cluster.id(of: member))
                let fix = try await cluster.apply()
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try cluster.view(of: missingPeers).nodes.count == 6)
            }
        }
    }
}
