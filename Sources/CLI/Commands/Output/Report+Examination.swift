import Diagnosis
import Examination
import Foundation
import Hosts
import RepairPlanning
import Reports
import RuleFormat
import Samples

extension Report {
    /// The report of an examination, with what can be done about each finding.
    init(_ examination: Examination) throws {
        let snapshot = examination.snapshot
        // A capture has nothing to repair; each of its findings carries its advice.
        var plan = snapshot?.fixes == nil && examination.kind != .capture ? RepairPlanner.plan(examination) : nil
        // Such steps and their risk are only known after the comparison, which the next step recommends.
        if plan?.risk == .destructive, examination.kind == .live, !examination.undecidedPairs.isEmpty {
            plan = plan?.withoutDestructive(examination)
        }
        var fixes =
            snapshot?.fixes
            ?? (plan?.summaries(of: examination.diagnosis.findings.filter { !$0.isAdvisory }) ?? [:]).filter {
                examination.kind == .live || $1.available || !$1.advice.isEmpty
            }
        // Advisories, and findings that the original scan didn't check for, get advice but no plan.
        lazy var adviser = Adviser(examination)
        for finding in examination.diagnosis.findings where fixes[finding.id] == nil {
            fixes[finding.id] = FixSummary(advice: adviser.advice(for: finding))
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
        // Name the targets explicitly: a report may be read later, or on another host.
        repairTargets = examination.targets.map(Shell.path)
        connection = examination.sample.commandLine
        nextStep = snapshot == nil ? plan?.next : nil
        hasHosts = !examination.hosts.isLocalOnly || !examination.hosts.allContainers.isEmpty
    }
}
