import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// `fix --gone`; `make histories` does the same at random.
    @Suite struct OutageTests {

        /// The command with which a scan ends, once the others have noticed the loss.
        private func printedCommand(_ group: TestCluster, from targets: [String]) async throws -> String {
            var command = ""
            try await wait(for: "a command with --gone") {
                let output = try await group.shell("rcdoctor scan --no-host " + targets.joined(separator: " ")).output
                command = String(output.split(separator: "\n").last ?? "")
                guard command.contains("--gone") else { throw NotYetError(output) }
                return true
            }
            return command
        }

        @Test(
            "without a majority the replicas take over, a shard without a copy is given up on request, and one that returns gives way",
            .tags(.long)
        )
        func cluster() async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster) { group in
                let replica = try #require(
                    try group.ports.indices.first { try group[$0].info("master_port") == "\(group.ports[1])" }
                )
                try group[0].writeKeys(count: 50, prefix: "{b}", replicas: 1)
                for index in [0, 1, replica] { group[index].signal(SIGKILL) }
                let command = try await printedCommand(group, from: [group.names[2]])
                for (lost, expectedText) in [
                    (group.names[2], "it still responds"), ("127.0.0.1:1", "is not a member"),
                    (group.names[0], "is not listed in --gone"),
                ] {
                    let run = try await group.shell(
                        "rcdoctor fix \(group.names[2]) --no-host --gone \(lost) --apply --yes"
                    )
                    #expect(run.exit == 3 && run.errors.contains(expectedText), "\(run.text)")
                }
                let unasked = try await group.shell(command.replacing(" --allow destructive", with: "") + " --yes")
                let word = try #require(unasked.errors.firstMatch(of: /--confirm (\S+)/), "\(unasked.text)").1
                let fix = try await group.shell(command + " --yes --confirm \(word)")
                #expect(fix.exit != 3 && fix.output.contains("All slots are served"), "\(fix.text)")
                let living = group.ports.indices.filter { ![0, 1, replica].contains($0) }
                #expect(try living.contains { try group[$0].ask("GET", "{b}49").string != nil }, "\(fix.text)")
                #expect(try group[2].ask("CLUSTER", "NODES").string?.split(separator: "\n").count == 3, "\(fix.text)")

                try await group[1].start()
                try await wait(for: "the old master to give way") {
                    try group[1].ask("SET", "{c}", "1").error?.code == "MOVED"
                }
            }
        }

        @Test("the best replica becomes the master")
        func replication() async throws { try await loseMaster(sentinels: 0) }

        @Test("the best replica becomes the master, also if the last Sentinel has no majority")
        func sentinels() async throws { try await loseMaster(sentinels: 3) }

        private func loseMaster(sentinels count: Int) async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .replication(sentinels: count)) { group in
                try group[0].writeKeys(count: 10, prefix: "old", replicas: 2)
                try await group[1].lockOut()
                try group[0].writeKeys(count: 10, prefix: "new", replicas: 1)
                for sentinel in group.sentinels.dropFirst() { sentinel.kill() }
                group[0].kill()
                let targets = group.names.dropFirst() + group.sentinels.prefix(1).map(\.name)
                let fix = try await group.shell(
                    try await printedCommand(group, from: Array(targets)) + " --yes --rewrite-unread-files"
                )
                // Once both replicas have the most recent data, Sentinel may pick either.
                let port =
                    try count == 0
                    ? "\(group.ports[2])"
                    : group.sentinels[0].ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "main").array?.last?.string
                let (master, replica) = port == "\(group.ports[1])" ? (1, 2) : (2, 1)
                #expect(fix.exit != 3 && port == "\(group.ports[master])", "\(fix.text)")
                #expect(!fix.output.contains("replication/master-down"), "\(fix.text)")
                #expect(
                    try group[master].info("role") == "master" && group[1].keyCount() == 20 && group[2].keyCount() == 20
                )
                #expect(group[replica].unquotedConfig.contains("127.0.0.1 \(group.ports[master])"))
            }
        }
    }
}
