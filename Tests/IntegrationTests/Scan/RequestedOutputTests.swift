import ConfigFiles
import TestSupport
import Testing

extension RealClusters {
    /// Whatever a report asks for is understood when it is pasted after the first text.
    @Suite struct RequestedOutputTests {
        private func summary(of output: RequestedOutput) -> String {
            switch output {
            case .config: "1 server"
            case .log: "log line"
            case .info, .replication: "INFO"
            case .nodes: "CLUSTER NODES"
            }
        }

        @Test("the output of each requested command is read completely, with or without its prompt")
        func requestedOutputs() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let member = cluster.members[0]
                try member.execute("CONFIG", "REWRITE")
                try cluster.directory.write(member.log, to: "log")
                let paste = cluster.directory.file("paste")
                let first = try ProjectDirectory.text("fixtures/pastes/slowlog-keys-without-prompt.txt")
                for output in RequestedOutput.allCases {
                    let command = output.command(on: member.endpoint)
                        .replacing("CONFIGFILE", with: member.configFile).replacing(
                            "LOGFILE",
                            with: cluster.directory.file("log")
                        )
                    let run = try await ProcessRun.start(
                        "sh",
                        arguments: ["-c", command],
                        environment: cluster.environment
                    ).end()
                    for prompt in ["", "$ \(command)\n"] {
                        try cluster.directory.write(first + prompt + run.output, to: "paste")
                        let inputs = try #require(try await cluster.scan(from: [paste]).report.inputs)
                        let details = inputs.compactMap(\.detail).joined(separator: "; ")
                        #expect(details.contains("SLOWLOG"), "\(command)")
                        #expect(details.contains(summary(of: output)), "\(command)")
                        #expect(
                            inputs.filter { $0.kind == "text" || $0.skipped != nil }.isEmpty,
                            "\(command): \(inputs)"
                        )
                    }
                }
            }
        }
    }
}
