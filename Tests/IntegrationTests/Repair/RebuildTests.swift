import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {

    /// Clusters that have lost their slots, their nodes.conf, their addresses or their roles.
    @Suite struct RebuildTests {
        /// Writes keys all over the slots; each master takes its own.
        private func fill(_ group: TestCluster, count: Int) throws {
            for index in 0...2 {
                try group[index].askAll((0..<count).map { ["SET", "key\($0)", "1"] } + [["WAIT", "1", "9000"]])
            }
        }

        private func served(_ group: TestCluster, of count: Int) throws -> Int {
            try group.ports.indices.flatMap { try group[$0].askAll((0..<count).map { ["GET", "key\($0)"] }) }.count {
                $0.string == "1"
            }
        }

        /// Kills all nodes, and starts them after a shell command has run on all their nodes.conf files.
        private func restart(_ group: TestCluster, after command: String) async throws {
            for index in group.ports.indices { group[index].kill() }
            _ = try await group.shell("\(command) '\(group.directory.path)'/*/nodes.conf")
            for index in group.ports.indices { try await group[index].start() }
        }

        private func hasThreeFullShards(_ group: TestCluster) async throws -> Bool {
            try await group.doctorOnAll("scan", "-v", "--no-host").output.contains("masters 3   replicas 3")
        }

        @Test("empty nodes that have met get slots and replicas, if all of them respond")
        func met() async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster) { group in
                // New nodes are in different shards.
                let edits = "s/connected .*/connected/; s/slave [0-9a-f]+/master -/; s/,shard-id=[0-9a-f]+//"
                try await restart(group, after: "sed -i -E '\(edits)'")
                group[5].kill()
                let early = try await group.doctorOnAll("fix", "--no-host")
                #expect(!early.output.contains("ADDSLOTS"), "\(early.text)")
                try await group[5].start()
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes", "--no-host")
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try await hasThreeFullShards(group), "\(fix.text)")
            }
        }

        @Test(
            "slots are assigned to the nodes that hold their keys",
            .server(before: 90_000, because: "the nodes of Valkey 9.2 don't stay without slots")
        )
        func metWithKeys() async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster) { group in
                try fill(group, count: 300)
                try await wait(for: "all slots to be dropped") {
                    try group.ports.indices.map { index in
                        let slots = ClusterNodes.parse(try group[index].ask("CLUSTER", "NODES").string ?? "").nodes
                            .flatMap(\.slots)
                        if !slots.isEmpty {
                            try group[index].askAll([["CLUSTER", "DELSLOTS"] + slots.map(String.init)])
                        }
                        return slots.isEmpty
                    }.allSatisfy(\.self)
                }
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes", "--no-host")
                if try group[0].hidesKeysOfOtherSlots() {
                    // Nothing shows in which slots the keys are, so only the operator can assign them.
                    #expect(fix.exit != 0, "\(fix.text)")
                    #expect(try group.view(of: group[0]).nodes.allSatisfy(\.slots.isEmpty))
                } else {
                    #expect(try fix.exit != 3 && served(group, of: 300) == 300, "\(fix.text)")
                }
            }
        }

        @Test("nodes that have all lost nodes.conf are joined again; one alone gets no slots", arguments: [200, 3000])
        func lostNodesConf(keys: Int) async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster, settings: { _ in ["appendonly yes"] }) {
                group in
                try fill(group, count: keys)
                try await restart(group, after: "rm")
                let one = try await group.shell("rcdoctor fix \(group.names[0]) --no-host")
                #expect(
                    !one.output.contains("Run the repair") && one.output.contains("knows no other node"),
                    "\(one.text)"
                )
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes", "--no-host")
                #expect(try served(group, of: keys) == keys, "\(fix.text)")
                let word = try #require(fix.output.firstMatch(of: /--confirm (\S+)/), "\(fix.text)").1
                let rest = try await group.doctorOnAll(
                    "fix",
                    "--apply",
                    "--no-host",
                    "--allow",
                    "destructive",
                    "--confirm",
                    String(word)
                )
                #expect(try await hasThreeFullShards(group), "\(rest.text)")
                #expect(
                    try served(group, of: keys) == keys,
                    "\(rest.text)"
                )
            }
        }

        @Test("the plan for six new addresses fits 50 lines, and is the same with the old addresses in clusters.yaml")
        func newAddresses() async throws {
            try await TestCluster.withDaemons(
                nodes: 6,
                topology: .cluster,
                settings: { _ in ["appendonly yes", "cluster-node-timeout 3000"] }
            ) { group in
                try fill(group, count: 300)
                try await restart(group, after: "sed -i s/127.0.0.1/127.0.0.9/")
                try await wait(for: "the nodes to miss each other") {
                    try group[5].ask("CLUSTER", "NODES").string?.contains("fail?") == true
                }
                let plan = try await group.doctorOnAll("fix", "--no-host")
                #expect(plan.output.contains("CLUSTER MEET") && plan.output.count { $0 == "\n" } <= 50, "\(plan.text)")

                let oldAddresses = group.ports.prefix(3).map { "127.0.0.9:\($0)" }
                try group.directory.write("clusters: [{ name: shop, nodes: \(oldAddresses) }]", to: "clusters.yaml")
                let byName = ["fix", "shop", "--clusters", group.directory.file("clusters.yaml"), "--no-host"]
                let namedPlan = try await group.doctor(byName + group.names)
                let risks = try #require(plan.output.firstMatch(of: /\d+ steps on 6 nodes: .*\n/)).0
                #expect(namedPlan.output.contains(risks), "\(namedPlan.text)")

                let repair = try await group.doctor(byName + group.names + ["--apply", "--yes"])
                #expect(repair.exit == 0, "\(repair.text)")
                #expect(repair.errors.contains("replace it in clusters.yaml"), "\(repair.text)")
            }
        }

        @Test(
            "a replica that was reset and has rejoined replicates from its master again",
            .requires(.server(.valkey91))
        )
        func resetReplica() async throws {
            let executables = [ServerExecutable.valkey91.path]
            try await TestCluster.withDaemons(
                nodes: 6,
                topology: .cluster,
                executables: executables,
                settings: { _ in ["cluster-node-timeout 5000"] }
            ) {
                group in
                try fill(group, count: 30)
                let master = try group[3].info("master_port")
                try group[3].ask("CLUSTER", "RESET")
                try await wait(for: "its return") {
                    try group[3].ask("CLUSTER", "INFO").string?.contains("known_nodes:6") == true
                }
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes", "--no-host")
                #expect(try group[3].info("master_port") == master, "\(fix.text)")
            }
        }

        @Test("a replica that has promoted itself meanwhile does not stop --gone", .requires(.server(.valkey91)))
        func twoMastersLost() async throws {
            let executables = [ServerExecutable.valkey91.path]
            try await TestCluster.withDaemons(
                nodes: 6,
                topology: .cluster,
                executables: executables,
                settings: { _ in ["cluster-node-timeout 3000"] }
            ) {
                group in
                try fill(group, count: 30)
                for index in 0...1 { group[index].kill() }
                try await wait(for: "the loss to be noticed") {
                    try (2...5).allSatisfy {
                        try group[$0].ask("CLUSTER", "INFO").string?.contains("state:fail") == true
                    }
                }
                // Ends after the first takeover, whose majority lets the other replica win an election.
                _ = try await group.shell(
                    "RCDOCTOR_TEST_DIE_AFTER=4 rcdoctor fix \(group.names[2]) --no-host --gone \(group.names[0]),\(group.names[1]) --apply --yes"
                )
                try await wait(for: "the election") {
                    try (3...5).count { try group[$0].info("role") == "master" } == 2
                }
                let fix = try await group.shell("rcdoctor fix --resume --yes --no-host")
                #expect(fix.exit != 3 && fix.output.contains("All slots are served"), "\(fix.text)")
            }
        }

        @Test("an interrupted migration reports that slots are still open")
        func interruptedMove() async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .cluster) { group in
                let ids = try [0, 1].map { try #require(try group[$0].ask("CLUSTER", "MYID").string) }
                let sets = (0..<800).map { ["SET", "{\(String(decoding: HashSlot.key(in: $0), as: UTF8.self))}", "1"] }
                try group[0].askAll(sets + (0..<800).map { ["CLUSTER", "SETSLOT", "\($0)", "MIGRATING", ids[1]] })
                try group[1].askAll(
                    (0..<800).flatMap {
                        [
                            ["CLUSTER", "SETSLOT", "\($0)", "IMPORTING", ids[0]], ["ASKING"],
                            ["SET", sets[$0][1] + "moved", "1"],
                        ]
                    }
                )
                // The first MIGRATE waits, so the signal comes within the first slots.
                try group[0].ask("CLIENT", "PAUSE", "120000", "WRITE")
                let environment = group.directory.environment.merging(["REDISCLI_AUTH": TestCluster.daemonPassword]) {
                    $1
                }
                let running = try ProcessRun.start(
                    BuiltBinary.path(),
                    // Unless it is selected, the repair waits for the end of the pause.
                    arguments: [
                        "fix", group.names[0], "--only", "slots/slot-migration-interrupted", "--no-host", "--apply",
                        "--yes",
                    ],
                    environment: environment
                )
                try await wait(for: "the first MIGRATE") {
                    try group[0].ask("CLIENT", "LIST").string?.contains("cmd=migrate") == true
                }
                running.process.signal(SIGINT)
                try group[0].ask("CLIENT", "UNPAUSE")
                let fix = try await running.end()
                #expect(fix.output.contains("are still open"), "\(fix.text)")
            }
        }
    }
}
