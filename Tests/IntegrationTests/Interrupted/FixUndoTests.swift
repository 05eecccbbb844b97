import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// A repair that is undone leaves settings, roles and owners as they were when it began.
    @Suite struct FixUndoTests {
        /// Keys that were moved to their owner stay there, and CLUSTER FORGET and MEET are not compared.
        ///
        /// The other cases are undone in their own tests.
        private static let reversible = Variants.of(
            ["reclaim-slots", "add-uncovered-slots"],
            more: [
                "config drift", "share-slots", "close-open-slot", "finish-move", "add-replica",
                "reset-announced-address",
            ]
        )

        @Test(
            "undo brings config, roles and ownership back",
            arguments: ChaosCase.all.filter { reversible.contains($0.name) }
        )
        func undo(repair: ChaosCase) async throws {
            try await TestCluster.with(nodes: repair.members, settings: repair.settings) { cluster in
                let keys = try cluster.writeKeys(count: 600)
                try await repair.breakIt(cluster)
                let before = try State(cluster)
                let fix = try await cluster.doctor(["fix"] + repair.targets(cluster) + ["--apply", "--yes"])
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try State(cluster) != before, "nothing was repaired: \(fix.text)")
                let undo = try await cluster.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 0, "\(undo.text)")
                var after = try State(cluster)
                // A finished slot migration is undone completely: the slot is closed, and all its keys are on the
                // source.
                try await wait(for: "the earlier roles and owners after:\n\(undo.text)") {
                    after = try State(cluster)
                    return after.roles == before.roles && after.owners == before.owners
                }
                #expect(after.settings == before.settings)
                if repair.name == "close-open-slot" { #expect(after.open == before.open) }
                if !repair.name.contains("slots") { #expect(try cluster.lostKeys(keys).isEmpty) }
                let again = try await cluster.doctor("fix", "--undo", "--yes")
                #expect(again.output.contains("Nothing to undo"), "\(again.text)")
                #expect(again.exit == 0, "\(again.text)")
            }
        }

        @Test("an undo is refused on a node of another cluster, and runs on any node of the journal's cluster")
        func otherCluster() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let change = try await cluster.applyMaintenance("set", "maxmemory", "1gb")
                let journal = String(try #require(change.output.firstMatch(of: /--undo (\S+)/)).1)
                let arguments = ["fix", "--yes", "--undo", journal]
                for settings in [["cluster-enabled yes"], []] {
                    try await TestServer.with(settings: settings) { other in
                        let undo = try await cluster.doctor(arguments + [other.name])
                        let refusal = "different nodes than those now running at \(other.name)."
                        #expect(undo.exit == 3 && undo.errors.contains(refusal), "\(undo.text)")
                        #expect(try cluster[0].info("maxmemory") != "0")
                    }
                }
                let undo = try await cluster.doctor(arguments + [cluster[2].name])
                #expect(try cluster[0].info("maxmemory") == "0", "\(undo.text)")
            }
        }

        @Test("an undo is refused if the journal's target now belongs to another replication group")
        func reusedAddress() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let change = try await group.doctor("set", group.names[1], "maxmemory", "1gb", "--apply", "--yes")
                let journal = String(try #require(change.output.firstMatch(of: /--undo (\S+)\n/)).1)
                try await TestServer.with { other in
                    group[1].kill()
                    try await group[1].start()
                    try group[1].execute("CONFIG", "SET", "masterauth", "")
                    try group[1].execute("REPLICAOF", "127.0.0.1", "\(other.port)")
                    try await wait(for: "the sync") { try group[1].info("master_link_status") == "up" }
                    let undo = try await group.doctor("fix", "--yes", "--undo", journal)
                    #expect(undo.errors.contains("different nodes than those now running"), "\(undo.text)")
                    #expect(try group[1].info("maxmemory") != "0")
                }
                // With a new run ID, the server is recognized only by the master in its config file.
                group[1].kill()
                try await group[1].start()
                let undo = try await group.doctor("fix", "--yes", "--undo", journal)
                #expect(try group[1].info("maxmemory") == "0", "\(undo.text)")
            }
        }

        /// What every node reports about itself.
        private struct State: Equatable {
            var settings: [String: [String: String]] = [:]
            var roles: [String: String] = [:]
            var owners: [String: String] = [:]
            var open: [String: String] = [:]

            init(_ cluster: TestCluster) throws {
                for member in cluster.members {
                    let reply = try member.ask("CONFIG", "GET", "*").array ?? []
                    var values: [String: String] = [:]
                    for index in stride(from: 0, to: reply.count - 1, by: 2) {
                        guard let name = reply[index].string, name != "replicaof", name != "slaveof" else { continue }
                        values[name] = reply[index + 1].string
                    }
                    settings[member.name] = values
                    let own = try cluster.view(of: member).myself
                    roles[member.name] = own?.isMaster == true ? "master" : own?.masterID?.text
                    owners[member.name] = own?.slots.description
                    open[member.name] = own?.openSlots.map { "\($0.slot) \($0.direction)" }.joined(separator: ",")
                }
            }
        }
    }
}
