import ClusterModel
package import Diagnosis
package import Foundation
import RuleFormat
import Rules

extension JSONReport {
    /// The JSON of `why`: that of the scan, if there was one, with the keys that docs/guides/errors.md lists.
    ///
    /// `answer` is nil if the text was not understood; `symptom` is null then, and there may be guesses.
    package static func data(_ answer: Answer?, guesses: [Guess] = [], report: Report?, toolVersion: String) throws
        -> Data
    {
        var members: [String: JSONValue] = [
            "schema": 1, "tool": ["name": "rcdoctor", "version": .string(toolVersion)], "findings": .array([]),
        ]
        if case .object(let scan)? = report.map(document) { members = scan }
        members["symptom"] = answer.map(symptom) ?? .null
        members["candidates"] = .array((answer?.causes ?? []).map(candidate))
        members["guesses"] = .array(
            guesses.map { ["kind": .string($0.kind.rawValue), "name": .string($0.name), "title": .string($0.title)] }
        )
        members["observations"] = .strings(answer?.observations ?? [])
        members["gaps"] = .strings(answer?.gaps ?? [])
        members["events"] = .array((answer?.events ?? []).map(clue))
        members["clues"] = .array((answer?.clues ?? []).map(clue))
        return try data(JSONValue.object(members))
    }

    private static func symptom(_ answer: Answer) -> JSONValue {
        let complaint = answer.complaint
        return [
            "name": .string(complaint.symptom.name),
            "title": text(answer.titles.first),
            "library": text(complaint.library?.name), "slot": number(complaint.slot),
            "address": text(complaint.address?.description), "user": text(complaint.user),
            "command": text(complaint.command), "timeout_ms": number(complaint.timeoutMilliseconds),
            "settings": .strings(answer.settings), "others": .strings(complaint.others.map(\.name)),
        ]
    }

    private static func candidate(_ cause: Answer.Cause) -> JSONValue {
        let fix = cause.status == .confirmed || cause.isImplied ? cause.fix : nil
        return [
            "cause": .string(cause.name), "title": .string(cause.title), "status": .string(cause.status.rawValue),
            "evidence": .array(cause.evidence.map { ["source": .string($0.source), "text": .string($0.text)] }),
            "findings": .strings(cause.findings.map(\.id)), "check": .string(cause.check.text),
            "checkSteps": steps(cause.check), "fixSteps": steps(fix ?? []),
            "fix": text(fix?.text), "options": .strings(cause.options),
            "summary": text(cause.summary),
        ]
    }

    private static func text(_ text: String?) -> JSONValue { text.map { .string($0) } ?? .null }
    private static func number(_ number: Int?) -> JSONValue { number.map { .integer($0) } ?? .null }
}
