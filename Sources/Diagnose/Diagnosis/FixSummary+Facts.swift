package import Facts
import Foundation
import RuleFormat

extension FixSummary {
    /// Converts the summary to snapshot rows, one per step, for the finding with this id.
    package func facts(of finding: String) throws -> [FixFact] {
        var fact = FixFact(finding: finding, available: available, risk: risk.rawValue)
        if !advice.isEmpty {
            let encoder = JSONEncoder()
            encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
            fact.advice = advice.text
            fact.adviceSteps = String(decoding: try encoder.encode(advice), as: UTF8.self)
        }
        if steps.isEmpty { return [fact] }
        return steps.enumerated().map { index, step in
            fact.step = index + 1
            fact.target = step.on
            fact.command = step.run
            fact.undo = step.undo
            return fact
        }
    }

    /// Rebuilds the summaries, keyed by finding id, from rows that are in step order.
    package static func from(_ facts: [FixFact]) -> [String: FixSummary] {
        Dictionary(grouping: facts, by: \.finding).compactMapValues { rows in
            guard let first = rows.first, let risk = Risk(rawValue: first.risk) else { return nil }
            let steps = rows.compactMap { row -> Step? in
                guard let target = row.target, let command = row.command else { return nil }
                return Step(on: target, run: command, undo: row.undo)
            }
            // Snapshots of version 1.1 have only the text.
            let advice =
                first.adviceSteps.flatMap { try? JSONDecoder().decode([Instruction].self, from: Data($0.utf8)) }
                ?? first.advice.map { [Instruction($0)] }
            return FixSummary(available: first.available, risk: risk, steps: steps, advice: advice ?? [])
        }
    }
}
