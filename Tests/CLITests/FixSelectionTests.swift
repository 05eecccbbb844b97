import CommandSupport
import TestSupport
import Testing

/// What `fix --only` says if the plan has no steps.
@Suite struct FixSelectionTests {
    private func fix(_ options: String...) async throws -> String {
        let run = try await ProjectFiles.fixture("published-port-that-the-server-does-not-use").run(["fix"] + options)
        return run.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    @Test("a rule without a finding")
    func noFinding() async throws {
        let text = try await fix("--only", "config/refused-by-server")
        #expect(text.hasPrefix("The rule config/refused-by-server has no finding"))
        #expect(text.contains("Next step: Read all findings and their advice: rcdoctor scan "))
    }

    @Test("a rule that was not evaluated")
    func notEvaluated() async throws {
        let text = try await fix("--only", "topology/empty-master")
        #expect(text.hasPrefix("The rule topology/empty-master was not evaluated: "))
    }

    @Test("a finding that has only advice")
    func onlyAdvice() async throws {
        let text = try await fix("--only", "network/published-port-unused")
        #expect(text.contains("rcdoctor has no automatic repair for this finding. manual steps"))
    }

    @Test("a rule that is ignored")
    func ignored() async throws {
        let text = try await fix("--only", "network/published-port-unused", "--ignore", "network/published-port-unused")
        #expect(text.hasPrefix("The rule network/published-port-unused is ignored"))
    }

    @Test("a finding that is in the baseline")
    func baseline() async throws {
        try await ProjectFiles.fixture("published-port-that-the-server-does-not-use").withDirectory { directory in
            let (project, snapshot) = (directory.file("project"), directory.file("known.rcd"))
            _ = try await directory.jsonScan([project], saveAs: snapshot)
            let run = try await directory.run([
                "fix", project, "--only", "published-port-unused", "--baseline", snapshot,
            ])
            #expect(run.output.contains("are muted or in the baseline"), "\(run.text)")
        }
    }
}
