import Collectors
import Diagnosis
import Examination
import Foundation
import Repair
import Reports
import RuleFormat

extension Report {
    /// The report of an examination, with what can be done about each finding.
    init(_ examination: Examination) throws {
        let snapshot = examination.snapshot
        var fixes = snapshot?.fixes ?? Self.fixes(examination)
        // Findings that the original scan didn't check for get advice but no plan.
        for finding in examination.diagnosis.findings where fixes[finding.id] == nil {
            fixes[finding.id] = FixSummary(adviceFor: finding)
        }
        self.init(
            diagnosis: examination.diagnosis,
            source: ReportSource(
                kind: snapshot == nil ? examination.kind.rawValue : "snapshot",
                targets: snapshot?.file.map { [$0.path] } ?? examination.targets,
                started: examination.started,
                seconds: examination.seconds
            ),
            toolVersion: Version.text,
            fixes: fixes,
            facts: examination.store,
            capture: try CaptureOverview(examination.store)
        )
        // fix finds a live target by itself; a page or a folder may be read later or elsewhere.
        repairTargets = examination.targets.map(Shell.path)
        isOfFiles = examination.kind == .files
        hasMachines = !examination.sample.machines.isEmpty
    }

    /// What a plan would do about a running cluster or its files; elsewhere each finding carries its advice.
    private static func fixes(_ examination: Examination) -> [String: FixSummary] {
        let findings = examination.diagnosis.findings
        if examination.kind == .live { return RepairPlanner.plan(examination).chosen(nil).summaries(of: findings) }
        let edits = examination.kind == .files ? FilePlanner.plan(examination.diagnosis).steps : []
        let own = Dictionary(grouping: edits, by: \.finding)
        return Dictionary(findings.map { ($0.id, summary($0, own[$0.id] ?? [])) }) { first, _ in first }
    }

    private static func summary(_ finding: Finding, _ edits: [FileStep]) -> FixSummary {
        guard !edits.isEmpty else { return FixSummary(adviceFor: finding) }
        return FixSummary(
            available: true,
            risk: edits.map(\.risk).max() ?? .safe,
            steps: edits.map { FixSummary.Step(on: $0.file, run: $0.words, undo: nil) },
            advice: nil
        )
    }
}
