import ClusterModel
import Diagnosis
import Facts
import Foundation
import Localization
import Platform
import Rules
import UserText

/// What -v adds after the problems: log events, why rules were not evaluated, and which nodes were slow.
struct VerboseDetails {
    let report: Report
    let style: TerminalStyle

    private static let nodesShown = 5

    var text: String {
        let rules = totals + brokenRules + unevaluated
        return report.isCapture ? rules : logEvents + rules + slowest
    }

    var unevaluated: String {
        report.unevaluatedRules(in: style.language).map { entry(style.localized("not evaluated"), text: $0) }.joined()
    }

    /// The rules that failed, which every report lists.
    var brokenRules: String {
        report.diagnosis.outcomes.compactMap { outcome in
            guard case .broken(let reason) = outcome.status else { return nil }
            // The reason names the rule itself.
            return entry(style.localized("broken"), text: reason)
        }.joined()
    }

    private var totals: String {
        TerminalText.paragraph(TerminalTotals(report: report, style: style).rules, indent: 2, width: style.width)
    }

    private var logEvents: String {
        withWarningOnFailure("the log events can't be shown") {
            try report.facts.map { try RecentLogEvents($0) }
        }?
        .text(style, labels: report.labels) ?? ""
    }

    /// Time spent waiting for each node; nodes are queried in parallel.
    private var slowest: String {
        let times = report.diagnosis.collection.reduce(into: [String: Double]()) { times, fact in
            if let milliseconds = fact.milliseconds { times[fact.node.text, default: 0] += milliseconds }
        }
        let worst = times.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.prefix(Self.nodesShown)
        guard !worst.isEmpty else { return "" }
        let timings = worst.map { "\(report.labels[$0.key]) \(String(format: "%.1f", $0.value)) ms" }
        return entry(style.localized("slowest"), text: timings.joined(separator: ", "))
    }

    private func entry(_ label: String, text: String) -> String {
        TerminalText.entry(label, text: text.printable, indent: 2, column: 15, width: style.width)
    }
}
