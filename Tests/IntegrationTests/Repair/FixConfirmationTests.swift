import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct FixConfirmationTests {
        @Test("at a terminal the word is typed; another word, none, or --confirm with a wrong one changes nothing")
        func typed() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let odd = cluster.members[1]
                try odd.execute("CONFIG", "SET", "cluster-node-timeout", "9000")
                let setting = { try cluster.settings("cluster-node-timeout")[1] }
                for (typed, options) in [("no\\n", ""), ("", ""), ("yes\\n", "--confirm nonsense")] {
                    let run = try await type(typed, in: cluster, options: options)
                    #expect(run.exit == 3, "\(run.text)")
                    #expect(run.output.contains("Nothing was changed"), "\(run.text)")
                    #expect(try setting() == "9000")
                }
                let silent = try await cluster.doctor(
                    "fix",
                    cluster.names[0],
                    "--only",
                    "config/critical-config-drift",
                    "--apply"
                )
                #expect(silent.exit == 3 && silent.errors.contains("Add --yes"), "\(silent.text)")
                // A typo repeats the prompt.
                let run = try await type("yse\\nyes\\n", in: cluster)
                #expect(run.exit == 0, "\(run.text)")
                #expect(run.output.contains("Type yes to continue"))
                #expect(try setting() == "15000")

                try odd.execute("CONFIG", "SET", "cluster-node-timeout", "9000")
                let ready = try await cluster.doctor(
                    "fix",
                    cluster.names[0],
                    "--only",
                    "config/critical-config-drift",
                    "--apply",
                    "--confirm",
                    cluster.names[0]
                )
                #expect(ready.exit == 0, "\(ready.text)")
                #expect(try setting() == "15000")
            }
        }

        /// Runs `fix --apply` at a terminal of its own and types into it.
        private func type(_ text: String, in cluster: TestCluster, options: String = "") async throws -> ProcessRun {
            let call =
                "\(try BuiltBinary.path()) fix \(cluster.names[0]) --only config/critical-config-drift --apply \(options)"
            // script gives rcdoctor a terminal and records its output.
            let line = """
                shown=$(mktemp)
                (until grep -Eq 'Type|Nothing' "$shown"; do sleep 0.1; done; printf '\(text)'; sleep 1) |
                    script -qfec '\(call)' "$shown"
                """
            return try await ProcessRun.start("sh", arguments: ["-c", line], environment: cluster.environment).end()
        }
    }
}
