import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// What a comparison of datasets may do in a dry run, before a confirmation, and in its temporary server.
    @Suite struct ComparisonStepTests {
        /// A crashed master with an AOF, and a replica without one, so that only their keys can be compared.
        private func withCrashedMaster(
            settings: [String] = [],
            writing writes: (TestCluster) async throws -> [[String]] = { _ in [["SET", "key", "value"]] },
            body: (TestCluster) async throws -> Void
        ) async throws {
            try await TestCluster.withDaemons(nodes: 2) { index in
                (index == 0 ? ["appendonly yes"] : []) + settings
            } body: { group in
                try group[0].write(try await writes(group))
                group[0].kill()
                try await wait(for: "the link to break") { try group.linkStatus(of: group[1]) == "down" }
                try await body(group)
            }
        }

        @Test("a dry run changes no setting, starts no server, and says what --apply does first")
        func dryRun() async throws {
            try await withCrashedMaster(settings: ["replica-serve-stale-data no"]) { group in
                // A temporary server could not be started without its directory.
                let run = try await group.doctor(["fix"] + group.names, environment: ["TMPDIR": "/missing"])
                let text = run.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
                #expect(run.exit == 1, "\(run.text)")
                #expect(
                    text.contains("load a copy of the AOF of \(group[0].name) in a temporary server"),
                    "\(run.text)"
                )
                #expect(text.contains("set replica-serve-stale-data to yes on \(group[1].name)"), "\(run.text)")
                #expect(run.nextStep.contains("--apply"), "\(run.text)")
                #expect(!run.nextStep.contains("--allow destructive"), "\(run.text)")
                #expect(try group[1].calls(of: "config|set") == 0)
            }
        }

        @Test("a comparison changes a setting only after its own confirmation", arguments: ["yes", "no", nil])
        func confirmation(answer: String?) async throws {
            try await withCrashedMaster(settings: ["replica-serve-stale-data no"]) { group in
                let command = "rcdoctor fix \(group.names.joined(separator: " ")) --apply"
                let run = try await group.shell(
                    answer.map { "printf '\($0)\\n\($0)\\n' | script -qfec '\(command)' /dev/null" } ?? command
                )
                #expect(run.output.contains("First step: compare") == (answer != nil), "\(run.text)")
                #expect((try group[1].calls(of: "config|set") > 0) == (answer == "yes"), "\(run.text)")
                #expect(group[0].isRunning == (answer == "yes"), "\(run.text)")
                let setting = try group[1].ask("CONFIG", "GET", "replica-serve-stale-data")
                #expect(setting.array?.last?.string == "no")
            }
        }

        @Test("--confirm with a wrong word does not confirm the comparison")
        func wrongWord() async throws {
            try await withCrashedMaster(settings: ["replica-serve-stale-data no"]) { group in
                let run = try await group.doctorOnAll("fix", "--apply", "--confirm", "no")
                #expect(try group[1].calls(of: "config|set") == 0, "\(run.text)")
            }
        }

        @Test("the temporary server has the modules and the renamed commands of the real one", .requires(.compiler))
        func modulesAndNames() async throws {
            let secretName = "set-4f9a1c"
            try await withCrashedMaster(settings: ["rename-command APPEND \(secretName)"]) { group in
                let module = try await group.buildModule()
                for server in group.members {
                    try server.appendToConfig("loadmodule \(module)")
                    #expect(try await server.restartCleanly())
                }
                #expect(try await group[1].syncs(from: group[0]))
                return [["MARK", "marked"], [secretName, "appended", "value"]]
            } body: { group in
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes", "--log-level", "debug")
                #expect(fix.output.contains("equal keys"), "\(fix.text)")
                #expect(try group[0].keyCount() == 2)
                #expect(try !(fix.text + group.journals()).contains(secretName))
            }
        }

        @Test("a module that the temporary server can't load leaves the comparison open")
        func missingModule() async throws {
            try await withCrashedMaster { group in
                try group[0].appendToConfig("loadmodule /bin/sh secret-argument")
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(!fix.output.contains("equal keys"), "\(fix.text)")
                #expect(!fix.text.contains("secret-argument"))
                #expect(try group[1].keyCount() == 1)
            }
        }

        @Test("the dry run of a restore does not load an AOF")
        func restore() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .unconnected) { _ in
                ["appendonly yes"]
            } body: { group in
                try group[0].writeKeys(count: 5, prefix: "key")
                group[0].kill()
                let run = try await group.doctor("fix", group[1].name, "--restore", group[0].path, "--dry-run")
                #expect(run.exit == 1)
                #expect(run.output.contains("a dry run starts none"), "\(run.text)")
                let command = try #require(run.output.split(separator: "\n").last)
                #expect(try await group.shell(command + " --yes").exit == 0)
                #expect(try group[1].keyCount() == 5)
            }
        }
    }
}
