import Reports
import TestSupport
import Testing

@Suite struct CommandFoldingTests {
    @Test(
        "a shell reads the same arguments from a folded command",
        arguments: [
            "rcdoctor fix 10.0.0.11:7000 --gone 10.0.0.12:7000,10.0.0.13:7000 --password-file /etc/redis/password",
            #"rcdoctor why 'a long text with  two spaces that is wider than the line' "and \" this one" a\ b --ssh"#,
            "rcdoctor scan 10.0.0.11:7000 10.0.0.12:7000 10.0.0.13:7000 # a comment that must stay one",
            "rcdoctor scan 10.0.0.11:7000 10.0.0.12:7000 10.0.0.13:7000 \\\n      --ssh",
        ]
    )
    func sameArguments(command: String) async throws {
        func arguments(of line: String) async throws -> String {
            let script = "rcdoctor() { printf '<%s>' \"$@\"; }\n" + line
            return try await ProcessRun.start("/bin/sh", arguments: ["-c", script], environment: [:]).end().text
        }
        let folded = CommandFolding.applied(to: "    " + command, width: 40)
        #expect(folded.count { $0 == "\n" } > command.count { $0 == "\n" })
        #expect(try await arguments(of: folded) == arguments(of: command))
    }

    @Test("config lines, comments and prose are left alone")
    func otherLines() {
        let text = """
                sentinel monitor a-group-with-a-long-name 10.0.0.11 6379 2
                # redis-cli -u redis://10.0.0.11:7000 CLUSTER RESET HARD
            rcdoctor 3.0.0   10.0.0.11:7000   Redis 7.0.15   6 of 6 nodes responded
            """
        #expect(CommandFolding.applied(to: text, width: 40) == text)
    }
}
