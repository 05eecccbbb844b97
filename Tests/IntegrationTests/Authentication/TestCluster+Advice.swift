import TestSupport
import Testing

extension TestCluster {
    /// Runs the commands in the advice of a rule's findings, as an operator would paste them.
    func pasteAdvice(of rule: String, in report: ScanReport) async throws {
        let commands = report.findings(of: rule).flatMap { $0.fix?.adviceSteps ?? [] }.flatMap(\.commands)
        try #require(!commands.isEmpty, "\(report.overview)")
        let valkeyTools = "PATH=$PATH:$(dirname '\(ServerExecutable.valkey91.path)')/bin"
        let run = try await shell(([valkeyTools] + commands).joined(separator: "\n"))
        #expect(run.exit == 0, "\(commands)\n\(run.text)")
        #expect(!run.output.contains(/ERR|NOPERM|NOAUTH/), "\(commands)\n\(run.text)")
    }
}

extension ScanReport {
    /// The rules with findings about passwords, users or permissions.
    var credentialRules: Set<String> {
        Set(findings.map(\.rule).filter { $0.contains(/masterauth|password|acl-|-refused|rights|user|dangerous/) })
    }
}
