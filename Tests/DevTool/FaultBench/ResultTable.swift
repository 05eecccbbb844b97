/// The results as Markdown, beside what redis-cli reported.
struct ResultTable {
    let results: BenchResults

    var markdown: String {
        if !results.advice.isEmpty { return AdviceTable(trials: results.advice).markdown }
        if results.faults.isEmpty, results.repairs != nil { return RepairTable(results: results).markdown }
        var lines = [
            "| fault injected | conditions | rcdoctor finding | other findings | redis-cli --cluster check |",
            "|---|---|---|---|---|",
        ]
        lines += results.faults.sorted { ($0.area, $0.name) < ($1.area, $1.name) }.map(row)
        lines += ["", summary, ""]
        lines += [
            "| unusual but healthy | conditions | errors and criticals | warnings and notices |", "|---|---|---|---|",
        ]
        lines += results.states.map { state in
            let alarms = state.failure.map { "not tried: \($0)" } ?? list(state.alarms)
            return tableRow("\(state.name): \(state.summary)", state.conditions.text, cell(alarms), list(state.remarks))
        }
        if results.repairs != nil { lines += ["", RepairTable(results: results).markdown] }
        return lines.joined(separator: "\n")
    }

    /// The totals, with redis-cli's column.
    var summary: String {
        let judged = results.judged
        let found = judged.filter(\.isFound).count
        let asked = judged.filter { $0.verdict != .notAsked }
        let silent = results.states.filter(\.isSilent).count
        func count(_ verdict: CheckResult.Verdict) -> Int { asked.filter { $0.verdict == verdict }.count }
        return """
            rcdoctor identified the cause and the node for \(found) of \(judged.count) faults. redis-cli --cluster check \
            was run on \(asked.count) of these faults. It found \(count(.found)), reported \(count(.passed)) as healthy, \
            misdiagnosed \(count(.misnamed)), and hung on \(count(.hung)). rcdoctor reported no error in \(silent) of \
            \(results.states.count) unusual but healthy states.
            """
    }

    private func row(_ trial: FaultTrial) -> String {
        let verdict =
            trial.failure.map { "not tried: \($0)" }
            ?? (!trial.isKnown
                ? "no rule yet (\(trial.rule))"
                : trial.isFound ? trial.rule : "**\(trial.outcome.rawValue)** (\(trial.rule))")
        let under = trial.cause.map { ", below \($0)" } ?? ""
        return tableRow(
            trial.name,
            trial.conditions.text,
            cell(verdict) + under,
            list(trial.others),
            cell(trial.checkText)
        )
    }

    private func tableRow(_ cells: String...) -> String { "| \(cells.joined(separator: " | ")) |" }

    private func list(_ texts: [String]) -> String { texts.isEmpty ? "nothing" : texts.joined(separator: ", ") }

    private func cell(_ text: String) -> String {
        let line = text.replacing("|", with: "/").replacing("\n", with: " ")
        return line.count > 110 ? String(line.prefix(109)) + "…" : line
    }

    var block: ReadmeBlock { ReadmeBlock(name: "faults", summary: summary) }
}

extension FaultTrial {
    var area: Substring { rule.split(separator: "/").first ?? "" }

    var verdict: CheckResult.Verdict { check?.verdict(on: rule) ?? .notAsked }

    var checkText: String {
        guard let check else { return "not asked" }
        let complaint = check.complaints.first.map { ": \($0)" } ?? ""
        return "\(verdict.rawValue)\(verdict == .passed && complaint.isEmpty ? ", exit 0" : complaint)"
    }
}
