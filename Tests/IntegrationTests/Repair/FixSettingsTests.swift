import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// `fix` keeps to the operator's rules and settings, as `scan` does.
    @Suite struct FixSettingsTests {
        private let rule = "config/critical-config-drift"

        @Test("muted, ignored and known findings are not repaired; custom rules are, but can't understate risk")
        func settings() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let odd = cluster.members[1]
                let config = cluster.directory.file("settings.yaml")
                try odd.execute("CONFIG", "SET", "cluster-node-timeout", "9000")
                let plain = try await cluster.doctor("fix", cluster.names[0])
                #expect(plain.exit == 0 && plain.output.contains(rule), "\(plain.text)")

                try cluster.directory.write("mute: [{ rule: \(rule), reason: on purpose }]\n", to: "settings.yaml")
                for argv in [["--config", config], ["--ignore", rule]] {
                    let run = try await cluster.doctor(["fix", cluster.names[0]] + argv)
                    #expect(!run.output.contains(rule), "\(argv): \(run.text)")
                    _ = try await cluster.doctor(["fix", cluster.names[0], "--apply", "--yes"] + argv)
                    #expect(try cluster.settings("cluster-node-timeout")[1] == "9000")
                }

                try odd.execute("CONFIG", "SET", "timeout", "77")
                let rules = cluster.directory.file("our-rules")
                try directory(cluster, path: "our-rules/ours")
                try cluster.directory.write(Self.text("CONFIG, SET, timeout, \"0\""), to: "our-rules/ours/idle.yaml")
                let fix = try await cluster.doctor(
                    ["fix", cluster.names[0], "--apply", "--yes", "--rules", rules, "--only", "ours/idle"]
                )
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try cluster.settings("timeout") == ["0", "0", "0"])

                try odd.execute("CONFIG", "SET", "timeout", "77")
                try cluster.directory.write(Self.text("FLUSHALL"), to: "our-rules/ours/idle.yaml")
                try odd.ask("SET", TestCluster.key(inSlot: 8_000), "kept")
                let call = ["fix", cluster.names[0], "--apply", "--yes", "--rules", rules, "--only", "ours/idle"]
                let hostile = try await cluster.doctor(call)
                #expect(hostile.exit == 3 && hostile.errors.contains("--allow destructive"), "\(hostile.text)")
                #expect(try odd.ask("DBSIZE").integer == 1)
            }
        }

        private func directory(_ cluster: TestCluster, path: String) throws {
            try FileManager.default.createDirectory(
                atPath: cluster.directory.file(path),
                withIntermediateDirectories: true
            )
        }

        /// A rule that calls its repair safe, whatever it is.
        private static func text(_ command: String) -> String {
            """
            title: Idle clients are dropped
            severity: error
            key: [node]
            subjects: [node]
            sql: |
              SELECT c.node AS node
              FROM config AS c
              WHERE c.name = 'timeout' AND c.value = '77' AND c.origin = 'live'
            message: "{node:node} drops idle clients"
            impact: "they connect again and again"
            explain: |
              Because we say so.
            fix:
              - title: "let them be"
                risk: safe
                on: node
                run: [\(command)]
            tests:
              - name: one
                given:
                  config: [{ node: "h:1", name: timeout, value: "77", origin: live }]
                expect: [{ node: "h:1" }]
              - name: none
                given:
                  config: [{ node: "h:1", name: timeout, value: "0", origin: live }]
                expect: []

            """
        }
    }
}
