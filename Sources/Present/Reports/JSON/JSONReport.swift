import ClusterModel
package import Diagnosis
import Facts
package import Foundation
import RuleFormat
import Rules

/// The report as JSON, schema 1: keys may be added, but are never removed or changed.
///
/// The format is defined by `fixtures/schema/report-1.schema.json`.
package enum JSONReport {
    package static func data(_ report: Report) throws -> Data { try data(document(report)) }

    package static func data(_ document: JSONValue) throws -> Data {
        try JSONText.pretty(document)
    }

    package static func document(_ report: Report) -> JSONValue {
        let diagnosis = report.diagnosis
        var document: [String: JSONValue] = [
            "schema": 1,
            "tool": ["name": "rcdoctor", "version": .string(report.toolVersion)],
            "source": [
                "kind": .string(report.source.kind),
                "targets": .strings(report.source.targets),
                "started": .string(report.source.started),
                "seconds": .number((report.source.seconds * 1000).rounded() / 1000),
            ],
            "cluster": cluster(diagnosis.cluster),
            "verdict": .string(diagnosis.verdict.rawValue),
            "headline": .string(report.headline(report.language)),
            "problems": .array(diagnosis.problems.map(problem)),
            "findings": .array(diagnosis.findings.map { finding($0, fix: report.fixes[$0.id]) }),
            "rules": rules(diagnosis.outcomes),
            "notes": .strings(diagnosis.notes),
            "collection": .array(diagnosis.collection.map(collection)),
            "leftOut": .array(
                diagnosis.leftOut.map { ["what": .string($0.what), "count": .integer($0.count)] }
            ),
            "aclLine": PermissionsAdvice.line(diagnosis).map { .string($0) } ?? .null,
        ]
        document["impact"] = diagnosis.cluster.impact.json
        if !diagnosis.answers.isEmpty { document["answers"] = answers(of: report) }
        document["nodes"] = report.nodeTable()?.json
        if !diagnosis.inputs.isEmpty { document["inputs"] = .array(diagnosis.inputs.map(input)) }
        if !diagnosis.missingOutputs.isEmpty { document["missing"] = .strings(diagnosis.missingOutputs) }
        if let next = report.requiredStep(in: report.language) {
            var step: [String: JSONValue] = [
                "precondition": .string(next.text), "command": .string(next.command ?? report.repairCommand),
            ]
            step["alternative"] = next.alternative.map {
                ["precondition": .string($0.precondition), "command": .string($0.command)]
            }
            document["next"] = .object(step)
        }
        if !report.recentProblems.isEmpty { document["lately"] = .array(report.recentProblems.map(recentProblem)) }
        if let capture = report.capture { document["capture"] = capture.json }
        return .object(document)
    }

    package static func cluster(_ summary: ClusterSummary) -> JSONValue {
        [
            "state": .string(summary.state),
            "nodes": .integer(summary.nodes),
            "reachable": .integer(summary.reachable),
            "masters": .integer(summary.masters),
            "replicas": .integer(summary.replicas),
            "slots_served": .integer(summary.slotsServed),
            "topology": .string(summary.topology.rawValue),
            "sentinels": .integer(summary.sentinels),
        ]
    }

    private static func answers(of report: Report) -> JSONValue {
        let entries = AnswerText.all(of: report, in: report.language).map { text -> (String, JSONValue) in
            let answer = text.answer
            let entry: JSONValue = [
                "answer": .string(answer.value.rawValue), "reason": .string(text.reason),
                "finding": answer.finding.map { .string($0.id) } ?? .null,
                "rule": answer.finding.map { .string($0.rule.id) } ?? .null,
            ]
            return (answer.question.rawValue, entry)
        }
        return .object(Dictionary(entries) { first, _ in first })
    }

    private static func input(_ input: InputFact) -> JSONValue {
        [
            "path": .string(input.path), "kind": .string(input.kind),
            "detail": input.detail.map { .string($0) } ?? .null,
            "skipped": input.skipped.map { .string($0) } ?? .null,
        ]
    }

    private static func recentProblem(_ failure: PastProblem) -> JSONValue {
        [
            "subject": .string(failure.subject), "node": failure.node.map { .string($0) } ?? .null,
            "count": .integer(failure.count), "last": .string(failure.last), "text": .string(failure.text),
        ]
    }

    /// One entry for what a person would count as one problem.
    private static func problem(_ problem: Problem) -> JSONValue {
        [
            "rule": .string(problem.rule.id),
            "severity": .string(problem.severity.rawValue),
            "title": .string(problem.rule.title),
            "findings": .strings(problem.findings.map(\.id)),
            "consequences": .strings(problem.consequences.map(\.id)),
            "causeKnown": .bool(!problem.isUnexplained),
            "clues": .array(problem.clues.map(clue)),
        ]
    }

    static func clue(_ clue: Clue) -> JSONValue {
        [
            "kind": .string(clue.kind.rawValue),
            "nodes": .strings(clue.nodes.map(\.text)),
            "text": .string(clue.text),
            "secondsAgo": clue.secondsAgo.map { .integer($0) } ?? .null,
        ]
    }

    private static func finding(_ finding: Finding, fix: FixSummary?) -> JSONValue {
        [
            "id": .string(finding.id),
            "rule": .string(finding.rule.id),
            "severity": .string(finding.severity.rawValue),
            "title": .string(finding.rule.title),
            "message": .string(finding.message),
            "observation": .string(finding.observation),
            "cause": finding.cause.map { .string($0) } ?? .null,
            "basis": .string((finding.rule.basis ?? .observation).rawValue),
            "restsOn": finding.restsOn.map { .string($0) } ?? .null,
            "over": .bool(finding.isOver),
            "impact": .string(finding.impact),
            "nodes": .strings(finding.nodes.map(\.text)),
            "key": .facts(finding.key),
            "data": .facts(finding.row.cells),
            "evidence": .array(
                finding.evidence.map { ["source": .string($0.source), "text": .string($0.text)] }
            ),
            "causedBy": finding.causedBy.map { .string($0) } ?? .null,
            "witness": finding.witness.map {
                ["kind": .string($0.name), "text": .string($0.text(in: finding.rule.language))]
            } ?? .null,
            "possibleCauses": .strings(finding.possibleCauseIDs),
            "causes": .strings(finding.consequenceIDs),
            "muted": .bool(finding.isMuted),
            "mutedBecause": finding.muteReason.map { .string($0) } ?? .null,
            "fix": fix.map(self.fix) ?? .null,
        ]
    }

    private static func fix(_ fix: FixSummary) -> JSONValue {
        [
            "available": .bool(fix.available),
            "risk": .string(fix.risk.rawValue),
            "steps": .array(
                fix.steps.map { step in
                    ["on": .string(step.on), "run": .string(step.run), "undo": step.undo.map { .string($0) } ?? .null]
                }
            ),
            "advice": fix.advice.isEmpty ? .null : .string(fix.advice.text),
            "adviceSteps": steps(fix.advice),
        ]
    }

    static func steps(_ advice: [Instruction]) -> JSONValue {
        .array(
            advice.map {
                [
                    "text": .string($0.text), "risk": .string($0.risk.rawValue), "notes": .strings($0.notes),
                    "commands": .strings($0.commands),
                ]
            }
        )
    }

    private static func rules(_ outcomes: [RuleOutcome]) -> JSONValue {
        var fired = 0
        var clean = 0
        var skipped: [JSONValue] = []
        var broken: [JSONValue] = []
        // Evaluated, but not for all hosts.
        let partly = outcomes.compactMap { outcome -> JSONValue? in
            guard let hosts = outcome.hosts, hosts.seen > 0, hosts.seen < hosts.all else { return nil }
            return [
                "rule": .string(outcome.rule.id), "machines": .integer(hosts.seen), "of": .integer(hosts.all),
            ]
        }
        for outcome in outcomes {
            switch outcome.status {
            case .fired: fired += 1
            case .clean: clean += 1
            case .notEvaluated(let reason):
                skipped.append(["rule": .string(outcome.rule.id), "because": .string(reason)])
            case .broken(let reason):
                broken.append(["rule": .string(outcome.rule.id), "because": .string(reason)])
            }
        }
        return [
            "evaluated": .integer(fired + clean), "fired": .integer(fired), "clean": .integer(clean),
            "notEvaluated": .array(skipped), "broken": .array(broken), "partly": .array(partly),
        ]
    }

    private static func collection(_ fact: CollectionFact) -> JSONValue {
        var entry: [String: JSONValue] = [
            "node": .string(fact.node.text),
            "collector": .string(fact.collector.rawValue),
            "status": .string(fact.status.rawValue),
            "ms": fact.milliseconds.map { .number(($0 * 100).rounded() / 100) } ?? .null,
        ]
        if let detail = fact.detail { entry["detail"] = .string(detail) }
        return .object(entry)
    }
}
