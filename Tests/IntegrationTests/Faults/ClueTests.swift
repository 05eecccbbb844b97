import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// What a report shows when no rule names the cause.
    @Suite struct ClueTests {
        /// A fault of the lab, the rule that names its cause, and the fact from which a person would find that cause.
        struct Case: Sendable, CustomTestStringConvertible {
            let fault: String
            let rule: String
            let fact: String

            var testDescription: String { fault }
        }

        private static let cases = [
            Case(
                fault: "min-replicas-blocks-writes",
                rule: "replication/min-replicas-blocks-writes",
                fact: "min-replicas-to-write 2"
            ),
            Case(fault: "slot-owner-dropped", rule: "slots/slot-owner-dropped", fact: "CLUSTER DELSLOTS has been run"),
            Case(fault: "replication-user-noperm", rule: "replication/replication-user-noperm", fact: "no permission"),
            Case(fault: "masteruser-missing", rule: "replication/masterauth-wrong", fact: "AUTH to 127.0.0.1"),
            Case(fault: "announce-ip-wrong", rule: "network/announce-ip-wrong", fact: "cluster-announce-ip 127.255"),
            Case(fault: "announce-port-wrong", rule: "network/announce-ip-wrong", fact: "cluster-announce-port 1"),
        ]

        @Test(
            "without the rule for a cause, the report names no root cause and shows the deciding fact",
            arguments: cases
        )
        func withoutRule(_ test: Case) async throws {
            try await TestCluster.withLab { cluster in
                _ = try await cluster.inject(test.fault)
                var report = ""
                try await wait(for: "the clue '\(test.fact)'") {
                    report = try await cluster.doctor("scan", cluster.names[4], "--ignore", test.rule).output
                    let clues = clueLines(in: report).joined().split(separator: " ").joined(separator: " ")
                    guard clues.contains(test.fact) else { throw NotYetError(report) }
                    return true
                }
                #expect(clueLines(in: report).count <= 8, "\(report)")
                #expect(!report.contains("Root cause:"), "\(report)")
                #expect(!report.contains(/bus-port-blocked|has moved/), "\(report)")
            }
        }

        @Test("slots without an owner are a symptom in the terminal and in JSON, and a healthy report has no clues")
        func symptom() async throws {
            try await TestCluster.with { cluster in
                #expect(try await cluster.scan().report.problems.flatMap(\.clues).isEmpty)

                try await cluster.uncover([100])
                let report = try await cluster.scan { $0.problems.first?.rule == "slots/slot-uncovered" }
                #expect(report.headline.hasSuffix("The root cause is unknown."))
                #expect(report.problems.first?.causeKnown == false)
                let clues = try #require(report.problems.first?.clues)
                #expect(clues.contains { $0.text.hasPrefix("CLUSTER DELSLOTS has been run") })
            }
        }

        @Test("why shows a flush, a MONITOR client and a memory peak that are over")
        func pastEvents() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let server = group[0]
                try server.writeKeys(count: 20, prefix: "large", size: 1_000_000)
                try server.execute("CONFIG", "SET", "maxmemory", "10mb")
                #expect(try server.ask("SET", "key", "value").error != nil)
                try server.execute("MONITOR")
                try server.execute("FLUSHALL")

                let run = try await group.doctor("why", "OOM command not allowed", server.name)
                let text = run.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
                #expect(text.contains("FLUSHALL has been run on \(server.name)"), "\(run.text)")
                #expect(text.contains("MONITOR has been run on \(server.name)"), "\(run.text)")
                #expect(text.contains("The memory use of \(server.name) peaked at"), "\(run.text)")
            }
        }

        /// The lines of the first list of clues.
        private func clueLines(in report: String) -> [Substring] {
            let lines = report.split(separator: "\n").drop { !$0.contains("These facts may explain it") }.dropFirst()
            return Array(lines.prefix { $0.hasPrefix("  - ") || $0.hasPrefix("    ") })
        }
    }
}
