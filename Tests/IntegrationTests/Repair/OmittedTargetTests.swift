import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// `fix` without a target or a journal.
    @Suite struct OmittedTargetTests {
        @Test("a change without a prompt needs a target once a second cluster has been examined")
        func secondCluster() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try await group[1].lockOut()
                _ = try await group.doctor("status", "127.0.0.1:\(try Ports.claim())")
                _ = try await group.doctor("scan", group[1].name)
                _ = try await group.doctor("status", "localhost:\(group[0].port)")
                let fix = try await group.doctor("fix", "--apply", "--yes")
                try #require(fix.exit == 0, "\(fix.text)")
                #expect(fix.output.contains("CONFIG SET masterauth <password of "))
                #expect(!fix.output.contains("has masterauth set to"))

                try await TestCluster.withDaemons(nodes: 1) { other in
                    let status = try await group.doctor("status", other[0].name)
                    try #require(status.exit == 0, "\(status.text)")
                }
                for command in [
                    "fix --apply", "fix --apply --yes", "fix --apply --confirm yes", "fix --undo --yes",
                    "fix --resume --yes",
                    "password --undo --yes --new-password-file new",
                ] {
                    let run = try await group.doctor(command.components(separatedBy: " "))
                    #expect(run.exit == 64, "\(command)")
                    #expect(run.errors.contains("more than one cluster"), "\(command)")
                }
                #expect(try await group.doctor("fix").exit == 0)
                #expect(try await group.apply().exit == 0)

                try #require(
                    try await group.doctor("set", group[0].name, "timeout", "600", "--apply", "--yes").exit == 0
                )
                let undo = try await group.doctor("fix", group[1].name, "--undo", "--yes")
                #expect(undo.exit == 0, "\(undo.text)")
                #expect(try group.settings("timeout") == ["0", "0"])
            }
        }

        @Test("a watch under another address is not a second cluster")
        func watchedUnderAnotherAddress() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let watch = try group.startDoctor(["watch", "localhost:\(group[1].port)"])
                try await wait(for: "the record of the watch") {
                    try await group.shell("grep -rl localhost \(group.directory.path) | grep -q recent").exit == 0
                }
                watch.process.signal(SIGINT)
                _ = try await watch.end()
                _ = try await group.doctor("scan", group[0].name)
                let fix = try await group.doctor("fix", "--apply", "--yes")
                #expect(fix.exit == 0, "\(fix.text)")
            }
        }

        @Test("a name selects the journal to resume, and a list supplies its only cluster")
        func namedCluster() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let list = ["--clusters", group.directory.file("clusters.yaml")]
                let entry = "clusters:\n  - { name: shop, nodes: ['\(group[0].name)'] }\n"
                try group.directory.write(entry, to: "clusters.yaml")
                #expect(try await group.doctor(["status"] + list).output.contains(group[1].name))
                _ = try await group.doctor(
                    ["set", "shop", "timeout", "600", "--apply", "--yes"] + list,
                    environment: ["RCDOCTOR_TEST_DIE_AFTER": "4"]
                )
                try await TestCluster.withDaemons(nodes: 1) { other in
                    let change = try await group.doctor("set", other[0].name, "timeout", "300", "--apply", "--yes")
                    try #require(change.exit == 0, "\(change.text)")
                }
                let resumed = try await group.doctor(["fix", "shop", "--resume", "--yes"] + list)
                #expect(resumed.exit == 0, "\(resumed.text)")
                #expect(try group.settings("timeout") == ["600", "600"])

                try group.directory.write(entry + "  - { name: cart, nodes: [':1'] }\n", to: "clusters.yaml")
                let ambiguous = try await group.doctor(["scan"] + list)
                #expect(ambiguous.exit == 64)
                #expect(ambiguous.errors.contains("shop, cart"))
            }
        }

        @Test("after a refused connection, fix names the missing option instead of itself")
        func refusedConnection() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let address = "127.0.0.1:\(try Ports.claim())"
                #expect(try await group.doctor("scan", address).errors.contains("rcdoctor fix"))
                let fix = try await group.doctor("fix", address)
                #expect(fix.errors.contains("--server-config"))
                #expect(!fix.errors.contains("rcdoctor fix"))
            }
        }
    }
}
