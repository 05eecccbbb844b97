import Foundation
import Glibc
import RESP
import TestSupport
import Testing

/// How an interrupted request relates to the requests that follow it.
extension RealClusters {
    @Suite struct RepeatedRequestTests {
        private static let applying = ["--apply", "--yes"]

        private func set(_ value: String, in group: TestCluster) -> [String] {
            ["set", group[0].name, "maxmemory", value] + Self.applying
        }

        /// Kills `set` after its first CONFIG SET, which follows a CONFIG REWRITE on each of the two servers.
        private func interruptSet(_ value: String, in group: TestCluster) async throws {
            let run = try await group.doctor(set(value, in: group), environment: ["RCDOCTOR_TEST_DIE_AFTER": "10"])
            try #require(run.exit == -Int(SIGKILL), "\(run.text)")
            try #require(try limits(in: group).count { $0 != "0" } == 1)
        }

        private func limits(in group: TestCluster) throws -> [String?] {
            try group.members.map { try $0.info("maxmemory") }
        }

        @Test("the undo of a repeated request restores the values from before its first run")
        func firstOriginals() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try await interruptSet("1gb", in: group)
                let scan = try await group.doctor("scan", group[0].name)
                #expect(scan.output.contains("rcdoctor fix --resume"), "\(scan.text)")
                #expect(try await group.doctor(set("1gb", in: group)).exit == 0)
                #expect(try await !group.doctor("scan", group[0].name).output.contains("--resume"))

                let undo = try await group.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 0, "\(undo.text)")
                #expect(try limits(in: group) == ["0", "0"])
                #expect(
                    group.members.allSatisfy { $0.directory.read("redis.conf")?.contains("maxmemory 1gb") == false }
                )
            }
        }

        @Test("the undo of a repair leaves an earlier, unrelated repair alone, although that was interrupted")
        func unrelatedRepair() async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster) { cluster in
                let replica = try cluster.replicas()[0]
                try await replica.lockOut()
                let fix = ["fix", cluster[0].name] + Self.applying
                _ = try await cluster.doctor(fix, environment: ["RCDOCTOR_TEST_DIE_AFTER": "5"])
                try await wait(for: "the link") { try replica.info("master_link_status") == "up" }
                try cluster.cutOffMove(of: 0)
                let second = try await cluster.doctor(fix)
                try #require(second.output.contains("MOVE SLOTS"), "\(second.text)")

                let undo = try await cluster.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 0, "\(undo.text)")
                #expect(undo.output.contains("MOVE SLOTS"))
                #expect(!undo.text.contains("masterauth"))
            }
        }

        @Test("a request with another value supersedes the interrupted one")
        func superseded() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try await interruptSet("1gb", in: group)
                let directory = group.stateDirectory + "/rcdoctor/journals/"
                let journal = try #require(try FileManager.default.contentsOfDirectory(atPath: directory).first)
                #expect(try await group.doctor(set("2gb", in: group)).exit == 0)

                #expect(try await group.doctor("fix", "--resume", "--yes").errors.contains("nothing to resume"))
                let named = try await group.doctor("fix", "--resume", directory + journal, "--yes")
                #expect(named.exit == 3)
                #expect(named.errors.contains("a later request has replaced"), "\(named.text)")
                #expect(try limits(in: group) == ["2147483648", "2147483648"])
            }
        }

        @Test("a bare undo does not reach past a request that changed nothing")
        func lastRequest() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                #expect(try await group.doctor(set("1gb", in: group)).exit == 0)
                #expect(try await group.doctor(["failover", group[0].name, group[0].name] + Self.applying).exit == 0)
                let undo = try await group.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 3)
                #expect(undo.errors.contains("changed nothing"), "\(undo.text)")
                #expect(try limits(in: group) == ["1073741824", "1073741824"])
            }
        }

        @Test("the start of a server has no undo")
        func start() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                _ = try await group.doctor(["scan"] + group.names)
                group[1].kill()
                let fix = try await group.doctor(["fix"] + group.names + Self.applying)
                try #require(fix.exit == 0, "\(fix.text)")
                #expect(!fix.output.contains("--undo"))
                let undo = try await group.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 3)
                #expect(undo.errors.contains("have no undo"), "\(undo.text)")
                #expect(try group[1].info("role") == "slave")
            }
        }
    }
}
