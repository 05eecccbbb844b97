import Diagnosis
import Examination
import Foundation
import Hosts
import Nodes
import RepairPlanning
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
        repairOptions = examination.sample.commandLine.options + examination.sample.commandLine.ownOptions
        isOfFiles = examination.kind == .files
        hasMachines = !examination.machines.isEmpty
    }

    /// What a plan would do about a running cluster or its files; elsewhere each finding carries its advice.
    private static func fixes(_ examination: Examination) -> [String: FixSummary] {
        let findings = examination.diagnosis.findings
        if examination.kind != .capture {
            return RepairPlanner.plan(examination).summaries(of: findings).filter {
                examination.kind == .live || $1.available || $1.advice != nil
            }
        }
        return [:]
    }
}
