import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {

    /// Two restart loops must not get a yes for a master and its replica.
    @Suite struct LeaseTests {
        /// Runs a command with a state directory of its own, as from another host.
        private func elsewhere(_ arguments: String..., in group: TestCluster) async throws -> ProcessRun {
            try await group.doctor(arguments, environment: ["XDG_STATE_HOME": group.directory.file("elsewhere")])
        }

        private func drain(_ server: TestServer, in group: TestCluster) async throws -> ProcessRun {
            try await group.applyMaintenance("drain", server.name, "--wait", "30s")
        }

        private func isLeased(_ server: TestServer, in group: TestCluster) async throws -> Bool {
            let run = try await elsewhere("drain", group.names[0], server.name, "--release", in: group)
            try #require(run.exit == 0, "\(run.text)")
            return run.output.contains("--apply")
        }

        @Test("a drained node is not promoted again until it has restarted", arguments: ServerExecutable.sample)
        func secondDrain(executable: ServerExecutable) async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: [executable.path]) { group in
                for _ in 1...2 {
                    let first = try await drain(group[0], in: group)
                    #expect(first.exit == 0, "\(first.text)")
                }
                let second = try await elsewhere("drain", group.names[0], group.names[1], "--apply", "--yes", in: group)
                #expect(second.exit == 3, "\(second.text)")
                #expect(second.errors.contains("--release"), "\(second.text)")
                #expect(try group[1].keyCount() == 0)

                group[0].kill()
                try await group[0].start()
                let third = try await drain(group[1], in: group)
                #expect(third.exit == 0, "\(third.text)")
            }
        }

        @Test("another host can't drain a leased node, but can continue an interrupted drain")
        func owner() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let command = ["drain", group.names[0], group.names[0], "--apply", "--yes"]
                let other = ["XDG_STATE_HOME": group.directory.file("elsewhere")]
                _ = try await group.doctor(command + ["--wait", "30s"], environment: ["RCDOCTOR_TEST_DIE_AFTER": "4"])
                try #require(try await isLeased(group[0], in: group))
                let continued = try await group.doctor(command + ["--wait", "30s"], environment: other)
                try #require(continued.exit == 0, "\(continued.text)")
                #expect(try await group.doctor(command, environment: other).exit == 0)

                let refused = try await group.doctor(command)
                #expect(refused.exit == 3, "\(refused.text)")
                let release = try #require(refused.errors.firstMatch(of: /rcdoctor drain .*--release.*/))
                #expect(try await group.shell(String(release.0)).exit == 0)
                #expect(try await group.doctor(command).exit == 0)
            }
        }

        @Test("of two drains at the same time, only one succeeds")
        func simultaneous() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let options = ["--wait", "10s", "--apply", "--yes"]
                async let first = group.doctor(["drain", group.names[0], group.names[0]] + options)
                async let second = group.doctor(
                    ["drain", group.names[0], group.names[1]] + options,
                    environment: ["XDG_STATE_HOME": group.directory.file("elsewhere")]
                )
                let runs = try await [first, second]
                #expect(runs.map(\.exit).sorted() == [0, 3], "\(runs.map(\.text))")
            }
        }

        @Test(
            "an undo, a failover and the command that spread prints end a lease",
            arguments: ["undo", "failover", "spread"]
        )
        func release(way: String) async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try #require(try await drain(group[1], in: group).exit == 0)
                #expect(try await isLeased(group[1], in: group))
                let run: ProcessRun
                switch way {
                case "undo": run = try await group.doctor("fix", "--undo", "--yes")
                case "failover": run = try await group.applyMaintenance("failover", group.names[1])
                default:
                    let spread = try await group.applyMaintenance("spread")
                    let command = try #require(spread.output.firstMatch(of: /rcdoctor drain .*/), "\(spread.text)")
                    run = try await group.shell(String(command.0))
                }
                #expect(run.exit == 0, "\(run.text)")
                #expect(try await !isLeased(group[1], in: group))
                try #require(try await drain(group[1], in: group).exit == 0)
                #expect(try await isLeased(group[1], in: group))
            }
        }

        @Test("after a repeated drain and the end of its lease, a bare undo still moves the master back")
        func undoAfterRelease() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                for _ in 1...2 { try #require(try await drain(group[0], in: group).exit == 0) }
                try #require(try await group.applyMaintenance("drain", group.names[0], "--release").exit == 0)
                let undo = try await group.doctor("fix", "--undo", "--yes")
                #expect(try group[0].info("role") == "master", "\(undo.text)")
            }
        }

        @Test("leased replicas don't count for min-replicas-to-write, and ok-to-stop alone leases nothing")
        func requiredReplicas() async throws {
            try await TestCluster.withDaemons(nodes: 3, settings: { _ in ["min-replicas-to-write 1"] }) { group in
                let before = try await elsewhere(
                    "ok-to-stop",
                    group.names[0],
                    group.names[2],
                    "--wait",
                    "20s",
                    in: group
                )
                #expect(before.exit == 0, "\(before.text)")
                #expect(try group[2].info("number_of_cached_scripts") == "0")
                try #require(try await drain(group[1], in: group).exit == 0)
                #expect(try await elsewhere("ok-to-stop", group.names[0], group.names[1], in: group).exit == 0)
                #expect(try await elsewhere("ok-to-stop", group.names[0], group.names[2], in: group).exit == 1)
                #expect(try await elsewhere("drain", group.names[0], group.names[2], "--apply", in: group).exit == 3)
            }
        }

        @Test("a leased Sentinel does not count for the quorum")
        func sentinel() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                let names = group.sentinels.map(\.name)
                let drain = try await group.doctor("drain", names[0], names[1], "--wait", "30s", "--apply")
                try #require(drain.exit == 0, "\(drain.text)")
                #expect(try await elsewhere("ok-to-stop", names[0], names[2], in: group).exit == 1)
                group.sentinels[1].kill()
                try await group.sentinels[1].start()
                let after = try await elsewhere("ok-to-stop", names[0], names[2], "--wait", "30s", in: group)
                #expect(after.exit == 0, "\(after.text)")
            }
        }

        @Test("a lease covers only the periods of its marks")
        func expiry() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let run = try #require(try group[1].info("run_id"))
                let period = Int(Date.now.timeIntervalSince1970) / 300
                func mark(_ period: Int) -> String { "-- rcdoctor lease \(run) \(run) \(period) 0" }
                try group[1].askAll((period - 4..<period).map { ["SCRIPT", "LOAD", mark($0)] })
                #expect(try await !isLeased(group[1], in: group))
                try #require(try await drain(group[1], in: group).exit == 0)
                let found = try [3, 5].map { try group[1].ask("SCRIPT", "EXISTS", SHA1.hex(mark(period + $0).utf8)) }
                #expect(found.map { $0.array?.first?.integer } == [1, 0])
            }
        }

        @Test("a drain that can't set its lease names the permission")
        func denied() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                for server in group.members { try server.execute("ACL", "SETUSER", "default", "-script") }
                let run = try await drain(group[1], in: group)
                #expect(run.errors.contains("+script|load"), "\(run.text)")
            }
        }
    }
}
