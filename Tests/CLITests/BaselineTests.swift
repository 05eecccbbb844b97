import CommandSupport
import Foundation
import TestSupport
import Testing

/// A baseline that was saved with the rule `ours/old`, and is used with other rules.
@Suite struct BaselineTests {
    private static func rule(key: String = "port", severity: String = "warning") -> String {
        """
        title: A node has a config file
        severity: \(severity)
        key: [\(key)]
        subjects: [node]
        sql: SELECT node, port FROM config_file WHERE port IN (9001, 9007)
        message: "{node} has the port {port}"
        impact: somebody wonders
        explain: Because we say so.

        """
    }

    @Test(
        "a known finding stays hidden after its rule has changed, and the same fault on another node is reported",
        arguments: [["old": rule(key: "node")], ["renamed": rule()], ["first": rule(), "second": rule(key: "node")]]
    )
    func changed(rules: [String: String]) async throws {
        let reported = try await reportedFindings(under: rules)
        #expect(reported == rules.keys.sorted().map { "ours/\($0) 9007" })
    }

    @Test("the finding of a new rule is reported, although the baseline has its facts")
    func added() async throws {
        let reported = try await reportedFindings(under: ["old": Self.rule(), "new": Self.rule()])
        #expect(reported == ["ours/new 9001", "ours/new 9007", "ours/old 9007"])
    }

    @Test("a rule that is ignored has no successor")
    func ignored() async throws {
        let rules = ["old": Self.rule(), "new": Self.rule()]
        #expect(
            try await reportedFindings(under: rules, adding: "--ignore", "old") == ["ours/new 9001", "ours/new 9007"]
        )
    }

    @Test("a finding that is worse than the one it replaces is reported")
    func worse() async throws {
        let reported = try await reportedFindings(under: ["renamed": Self.rule(severity: "error")])
        #expect(reported == ["ours/renamed 9001", "ours/renamed 9007"])
    }

    /// Saves a baseline, adds the node 9007, and scans with the given rules.
    private func reportedFindings(under rules: [String: String], adding more: String...) async throws -> [String] {
        try await FileClusterDirectory.with { cluster in
            func options(for rules: [String: String], in name: String) throws -> [String] {
                let directory = cluster.directory.file(name)
                try FileManager.default.createDirectory(atPath: directory + "/ours", withIntermediateDirectories: true)
                for (id, text) in rules { try cluster.directory.write(text, to: "\(name)/ours/\(id).yaml") }
                return ["scan", cluster.path, "--json", "--rules", directory]
            }
            let baseline = cluster.directory.file("baseline.rcd")
            _ = try await cluster.doctor(options(for: ["old": Self.rule()], in: "before") + ["--save", baseline])
            try cluster.add(9007)
            let run = try await cluster.doctor(options(for: rules, in: "after") + ["--baseline", baseline] + more)
            let reported = try ScanReport(run).findings.filter { $0.rule.hasPrefix("ours/") && $0.muted != true }
            return reported.map { "\($0.rule) \($0.message.suffix(4))" }.sorted()
        }
    }
}
