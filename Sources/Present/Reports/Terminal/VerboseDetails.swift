import ClusterModel
import Diagnosis
import Facts
import Foundation
import Localization
import Platform
import RuleFormat
import Rules

/// What -v adds: log events, rules that were not evaluated and why, rules that found nothing, and which nodes were
/// slow.
struct VerboseDetails {
    let report: Report
    let style: TerminalStyle

    private static let nodesShown = 5

    var text: String {
        // Most rules for captures need a kind of traffic that a typical capture lacks.
        if report.isCapture { return totals + brokenRules + unevaluatedByReason }
        return totals + logEvents + brokenRules + unevaluated + clean + slowest
    }

    /// The number of rules that were not evaluated, for each reason.
    var unevaluatedByReason: String {
        let reasons = report.diagnosis.outcomes.compactMap { outcome -> String? in
            if case .notEvaluated(let reason) = outcome.status { reason } else { nil }
        }
        return reasons.grouped(by: \.self).map {
            entry(style.localized("not evaluated"), text: "\(style.language.rules($0.count)): \($0[0])")
        }.joined()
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

    private var unevaluated: String {
        report.diagnosis.outcomes.compactMap { outcome in
            guard case .notEvaluated(let reason) = outcome.status else { return nil }
            return entry(style.localized("not evaluated"), text: "\(outcome.rule.id): \(reason)")
        }.joined()
    }

    private var clean: String {
        let ids = report.diagnosis.outcomes.compactMap { outcome -> String? in
            guard case .clean = outcome.status else { return nil }
            guard let hosts = outcome.hosts, hosts.seen < hosts.all else { return outcome.rule.id }
            return "\(outcome.rule.id) (\(hosts.seen)/\(hosts.all))"
        }
        let areas = Dictionary(grouping: ids) { String($0.prefix { $0 != "/" }) }
        return areas.sorted { $0.key < $1.key }.map { area, ids in
            entry(
                style.localized("passed"),
                text: "\(area): " + ids.map { $0.dropFirst(area.count + 1) }.joined(separator: ", ")
            )
        }.joined()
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
        TerminalText.entry(label, text: text, indent: 2, column: 15, width: style.width)
    }
}
