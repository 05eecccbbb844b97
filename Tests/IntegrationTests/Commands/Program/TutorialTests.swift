import TestSupport
import Testing

extension RealClusters {
    @Suite struct TutorialTests {
        @Test("the tutorial runs as printed, and both READMEs quote it accurately", .tags(.long))
        func tutorial() async throws {
            var shell = try DocumentationShell(tolerating: .addressesAndVersions)
            defer { shell.removeDirectories() }
            let commands = try shell.commands(of: "docs/guides/tutorial.md")
            let repair = try #require(commands.firstIndex { $0.text == "rcdoctor fix" })
            let outage = try #require(commands.firstIndex { $0.text.hasPrefix("kill ") })
            let quotes = try ["README.md", "README.zh-CN.md"].flatMap(shell.commands(of:))
            #expect(quotes.count == 2)

            for command in commands[..<repair] { try await shell.run(command) }
            for quote in quotes {
                let output = try await shell.run(quote)
                #expect(output.count(where: \.isNewline) <= 24, "must fit one screen: \(output)")
            }
            for command in commands[repair..<outage] { try await shell.run(command) }
            try await restartReplica(in: &shell)
            for command in commands[outage...] { try await shell.run(command) }
        }

        /// Without earlier scans, only the neighbours show how a killed server was started.
        private func restartReplica(in shell: inout DocumentationShell) async throws {
            let replica = shell.ports[4]
            let fix = "XDG_STATE_HOME=$(mktemp -d -p .) rcdoctor fix 127.0.0.1:\(shell.ports[0]) --apply --yes"
            try await shell.run(DocumentedCommand(text: "kill -9 $(cat \(replica)/redis.pid)"))
            try await shell.run(DocumentedCommand(text: fix, output: "start the server"))
            try await shell.run(DocumentedCommand(text: "redis-cli -p \(replica) role", output: "connected"))
        }
    }
}
