import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct FixUsersTests {
        private let secret = "s3cr3t-user"

        @Test(
            "a replication user without permissions, or missing on some nodes, may replicate on all; hashes stand nowhere"
        )
        func replicationUser() async throws {
            try await TestCluster.with { cluster in
                // The user exists only on the first three nodes, and lacks the permissions.
                for member in cluster.members.prefix(3) {
                    try member.execute("ACL", "SETUSER", "repl", "on", ">\(secret)", "+ping")
                }
                for member in cluster.members {
                    try member.execute("CONFIG", "SET", "masterauth", secret)
                    try member.execute("CONFIG", "SET", "masteruser", "repl")
                }
                for shard in try cluster.shards() { try shard.master.ask("CLIENT", "KILL", "TYPE", "replica") }
                for replica in try cluster.replicas() {
                    try await wait(for: "the link of \(replica.name) to break") {
                        try cluster.linkStatus(of: replica) == "down"
                    }
                }
                let scan = try await cluster.scan()
                // Between two attempts a link counts as syncing, so only the predicted failure is known.
                let named = ["replication/replication-user-noperm", "replication/replication-user-latent"]
                #expect(named.contains { !scan.report.findings(of: $0).isEmpty }, "\(scan.report.findings.map(\.rule))")
                let unasked = try await cluster.apply()
                #expect(!unasked.output.contains("journal"), "\(unasked.text)")
                let fix = try await cluster.apply(
                    "--only",
                    try #require(unasked.choices.first(where: named.contains), "\(unasked.text)")
                )
                #expect(fix.exit == 0, "\(fix.text)")
                for replica in try cluster.replicas() { #expect(try cluster.linkStatus(of: replica) == "up") }
                for member in cluster.members {
                    let rules = try member.ask("ACL", "LIST").array?.compactMap(\.string) ?? []
                    #expect(rules.contains { $0.hasPrefix("user repl on ") && $0.contains("+psync") }, "\(member.name)")
                    let kept = cluster.directory.read("\(member.port)/redis.conf") ?? ""
                    #expect(kept.contains("user repl"), "\(member.name)")
                }
                let hash =
                    try cluster.members[0].ask("ACL", "GETUSER", "repl")["passwords"]?.array?.first?.string ?? "?"
                #expect(hash.count == 64)
                for text in [fix.text, try cluster.journals()] {
                    #expect(!text.contains(hash) && !text.contains(secret))
                }
                // Permissions are restored, and users that the repair created are deleted.
                let undo = try await cluster.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 0, "\(undo.text)")
                for (index, member) in cluster.members.enumerated() {
                    let rules = try member.ask("ACL", "LIST").array?.compactMap(\.string).filter {
                        $0.hasPrefix("user repl")
                    }
                    #expect(rules?.count == (index < 3 ? 1 : 0) && rules?.contains { $0.contains("psync") } == false)
                }
            }
        }

        @Test("permissions are the operator's decision: no repair restores a deleted user")
        func drift() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                for member in cluster.members {
                    try member.execute("ACL", "SETUSER", "leaked", "on", ">\(secret)", "~*", "+@all")
                }
                let revoked = cluster.members[1]
                try revoked.ask("ACL", "DELUSER", "leaked")
                let fix = try await cluster.apply("--only", "auth/acl-users-drift")
                #expect(fix.exit == 1 && fix.output.contains("ACL DELUSER leaked"), "\(fix.text)")
                #expect(try revoked.ask("ACL", "GETUSER", "leaked").isNull)
            }
        }

        @Test("a replica that lacks only its masteruser keeps the password of that user")
        func missingUser() async throws {
            try await TestCluster.withLab { lab in
                try await lab.inject("masteruser-missing")
                let found = try await lab.scan { !$0.findings(of: "replication/masterauth-wrong").isEmpty }
                let replica = try #require(lab.members.first { $0.name == found.findings.first?.nodes.first })
                let fix = try await lab.apply()
                #expect(fix.exit == 0 && !fix.text.contains("CONFIG SET masterauth"), "\(fix.text)")
                #expect(try replica.ask("CONFIG", "GET", "masteruser").array?.last?.string == "repl")
            }
        }
    }
}
