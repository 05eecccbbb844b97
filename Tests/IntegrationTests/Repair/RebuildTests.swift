import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {

    /// Clusters that have lost their slots, their nodes.conf, their addresses or their roles.
    @Suite struct RebuildTests {
        /// Writes keys all over the slots; each master takes its own.
        private func fill(_ group: DaemonGroup, count: Int) throws {
            for index in 0...2 {
                try group.askAll(index, (0..<count).map { ["SET", "key\($0)", "1"] } + [["WAIT", "1", "9000"]])
            }
        }

        private func served(_ group: DaemonGroup, of count: Int) throws -> Int {
            try group.ports.indices.flatMap { try group.askAll($0, (0..<count).map { ["GET", "key\($0)"] }) }.count {
                $0.string == "1"
            }
        }

        /// Kills all nodes, and starts them after a shell command has run on all their nodes.conf files.
        private func restart(_ group: DaemonGroup, after command: String) async throws {
            for index in group.ports.indices { try await group.kill(index) }
            _ = try await group.shell("\(command) '\(group.folder.path)'/*/nodes.conf")
            for index in group.ports.indices { try await group.start(index) }
        }

        @Test("empty nodes that have met get slots and replicas, if all of them answer")
        func met() async throws {
            try await DaemonGroup.with(DaemonGroup.servers(6), cluster: true) { group in
                try await restart(group, after: "sed -i -E 's/connected .*/connected/; s/slave [0-9a-f]+/master -/'")
                try await group.kill(5)
                let early = try await group.doctor("fix", "--no-host")
                #expect(!early.output.contains("ADDSLOTS"), "\(early.text)")
                try await group.start(5)
                let fix = try await group.doctor("fix", "--apply", "--yes", "--no-host")
                #expect(fix.exit == 0 && fix.output.contains("masters 3   replicas 3"), "\(fix.text)")
            }
        }

        @Test("slots follow their keys")
        func metWithKeys() async throws {
            try await DaemonGroup.with(DaemonGroup.servers(6), cluster: true) { group in
                try fill(group, count: 300)
                try await group.wait("all slots to be dropped") {
                    try group.ports.indices.map { index in
                        let slots = ClusterNodes.parse(try group.ask(index, "CLUSTER", "NODES").string ?? "").nodes
                            .flatMap(\.slots)
                        if !slots.isEmpty {
                            try group.askAll(index, [["CLUSTER", "DELSLOTS"] + slots.map(String.init)])
                        }
                        return slots.isEmpty
                    }.allSatisfy(\.self)
                }
                let fix = try await group.doctor("fix", "--apply", "--yes", "--no-host")
                #expect(try fix.exit != 3 && served(group, of: 300) == 300, "\(fix.text)")
            }
        }

        @Test("nodes that have all lost nodes.conf are joined again; one alone gets no slots", arguments: [200, 3000])
        func lostNodesConf(keys: Int) async throws {
            try await DaemonGroup.with(DaemonGroup.servers(6), cluster: true, settings: { _ in ["appendonly yes"] }) {
                group in
                try fill(group, count: keys)
                try await restart(group, after: "rm")
                let one = try await group.shell("rcdoctor fix \(group.names[0]) --no-host")
                #expect(!one.output.contains("run it:") && one.output.contains("knows no other node"), "\(one.text)")
                let fix = try await group.doctor("fix", "--apply", "--yes", "--no-host")
                #expect(try served(group, of: keys) == keys, "\(fix.text)")
                let word = try #require(fix.output.firstMatch(of: /--confirm (\S+)/), "\(fix.text)").1
                let rest = try await group.doctor(
                    "fix",
                    "--apply",
                    "--no-host",
                    "--allow",
                    "destructive",
                    "--confirm",
                    String(word)
                )
                #expect(
                    try rest.output.contains("masters 3   replicas 3") && served(group, of: keys) == keys,
                    "\(rest.text)"
                )
            }
        }

        @Test("the plan for six new addresses fits 40 lines")
        func newAddresses() async throws {
            try await DaemonGroup.with(
                DaemonGroup.servers(6),
                cluster: true,
                settings: { _ in ["appendonly yes", "cluster-node-timeout 3000"] }
            ) { group in
                try fill(group, count: 300)
                try await restart(group, after: "sed -i s/127.0.0.1/127.0.0.9/")
                try await group.wait("the nodes to miss each other") {
                    try group.ask(5, "CLUSTER", "NODES").string?.contains("fail?") == true
                }
                let plan = try await group.doctor("fix", "--no-host")
                #expect(plan.output.contains("CLUSTER MEET") && plan.output.count { $0 == "\n" } <= 40, "\(plan.text)")
            }
        }

        @Test("a replica that was reset and pulled back in follows its master again", .requires(.server(.valkey91)))
        func resetReplica() async throws {
            let programs = Array(repeating: ServerProgram.valkey91.path, count: 6)
            try await DaemonGroup.with(programs, cluster: true, settings: { _ in ["cluster-node-timeout 5000"] }) {
                group in
                try fill(group, count: 30)
                let master = try group.info(3, "master_port")
                try group.ask(3, "CLUSTER", "RESET")
                try await group.wait("its return") {
                    try group.ask(3, "CLUSTER", "INFO").string?.contains("known_nodes:6") == true
                }
                let fix = try await group.doctor("fix", "--apply", "--yes", "--no-host")
                #expect(try group.info(3, "master_port") == master, "\(fix.text)")
            }
        }

        @Test("a replica that has promoted itself meanwhile does not stop --gone", .requires(.server(.valkey91)))
        func twoMastersGone() async throws {
            let programs = Array(repeating: ServerProgram.valkey91.path, count: 6)
            try await DaemonGroup.with(programs, cluster: true, settings: { _ in ["cluster-node-timeout 3000"] }) {
                group in
                try fill(group, count: 30)
                for index in 0...1 { try await group.kill(index) }
                try await group.wait("the loss to be noticed") {
                    try (2...5).allSatisfy {
                        try group.ask($0, "CLUSTER", "INFO").string?.contains("state:fail") == true
                    }
                }
                // Ends after the first takeover, whose majority lets the other replica win an election.
                _ = try await group.shell(
                    "RCDOCTOR_TEST_DIE_AFTER=4 rcdoctor fix \(group.names[2]) --no-host --gone \(group.names[0]),\(group.names[1]) --apply --yes"
                )
                try await group.wait("the election") {
                    try (3...5).count { try group.info($0, "role") == "master" } == 2
                }
                let fix = try await group.shell("rcdoctor fix --resume --yes --no-host")
                #expect(fix.exit != 3 && fix.output.contains("state: ok"), "\(fix.text)")
            }
        }

        @Test("an interrupted move says that slots are still open")
        func interruptedMove() async throws {
            try await DaemonGroup.with(DaemonGroup.servers(3), cluster: true) { group in
                let ids = try [0, 1].map { try #require(try group.ask($0, "CLUSTER", "MYID").string) }
                let sets = (0..<800).map { ["SET", "{\(String(decoding: HashSlot.key(in: $0), as: UTF8.self))}", "1"] }
                try group.askAll(0, sets + (0..<800).map { ["CLUSTER", "SETSLOT", "\($0)", "MIGRATING", ids[1]] })
                try group.askAll(
                    1,
                    (0..<800).flatMap {
                        [
                            ["CLUSTER", "SETSLOT", "\($0)", "IMPORTING", ids[0]], ["ASKING"],
                            ["SET", sets[$0][1] + "moved", "1"],
                        ]
                    }
                )
                // The first MIGRATE waits, so the signal comes within the first slots.
                try group.ask(0, "CLIENT", "PAUSE", "120000", "WRITE")
                let environment = group.folder.environment.merging(["REDISCLI_AUTH": DaemonGroup.password]) { $1 }
                let running = try ProgramRun.start(
                    BuiltBinary.path(),
                    ["fix", group.names[0], "--no-host", "--apply", "--yes"],
                    environment: environment
                )
                try await group.wait("the first MIGRATE") {
                    try group.ask(0, "CLIENT", "LIST").string?.contains("cmd=migrate") == true
                }
                running.process.signal(SIGINT)
                try group.ask(0, "CLIENT", "UNPAUSE")
                let fix = try await running.end()
                #expect(fix.output.contains("are still open"), "\(fix.text)")
            }
        }
    }
}
