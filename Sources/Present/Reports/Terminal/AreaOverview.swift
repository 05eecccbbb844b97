import Diagnosis
import RuleFormat
import Rules

/// A status mark for each rule area, to show at a glance where the problems are.
struct AreaOverview {
    private let areas: [(name: String, mark: String)]
    private let style: TerminalStyle

    init(_ diagnosis: Diagnosis, style: TerminalStyle) {
        self.style = style
        var worst: [String: Severity] = [:]
        var fired: [String: Set<String>] = [:]
        for finding in diagnosis.unmutedFindings {
            let area = Self.area(finding.rule.id)
            worst[area] = max(worst[area] ?? .notice, finding.severity)
            fired[area, default: []].insert(finding.rule.id)
        }
        var clean: [String: Int] = [:]
        // Counts of machine rules with partial coverage, by coverage.
        var partly: [String: [MachineCount: Int]] = [:]
        for outcome in diagnosis.outcomes {
            let isClean = if case .clean = outcome.status { 1 } else { 0 }
            let area = Self.area(outcome.rule.id)
            clean[area, default: 0] += isClean
            if let machines = outcome.machines, machines.seen < machines.all {
                partly[area, default: [:]][machines, default: 0] += 1
            }
        }
        let sizes = Dictionary(grouping: diagnosis.outcomes) { Self.area($0.rule.id) }.mapValues(\.count)
        let cluster = diagnosis.cluster
        // These areas would look clean merely because they don't apply.
        let absent = ["sentinel": cluster.sentinels == 0, "slots": cluster.topology != .cluster]
        let isSilent = cluster.nodes > 0 && cluster.reachable == 0
        areas = clean.sorted { $0.key < $1.key }.map { area, count in
            let mark =
                switch (worst[area], count) {
                case (let severity?, _):
                    style.painted("\(Self.glyph(severity, style: style)) \(fired[area]?.count ?? 0)", as: severity)
                // No rule in the area could be evaluated.
                case (nil, 0): "-"
                case (nil, _) where absent[area] == true || isSilent: "-"
                // The finding is reported under the area of its cause.
                case (nil, _) where area == "slots" && cluster.slotsDown > 0: "-"
                // Most of the area's rules examine machines, and not all machines were examined.
                case (nil, _) where (partly[area]?.values.reduce(0, +) ?? 0) * 2 > sizes[area] ?? 0:
                    partly[area]?.max { $0.value < $1.value }.map { "\($0.key.seen)/\($0.key.all)" } ?? "-"
                case (nil, _): style.green(style.tick)
                }
            return (area, mark)
        }
    }

    /// Columns of equal width.
    var text: String {
        let names = areas.map { TerminalText.clean($0.name) }
        let name = names.map { TextWidth.of($0) }.max() ?? 0
        let column = name + 7
        let perLine = max(1, (style.width - 2) / column)
        var text = ""
        for (index, area) in areas.enumerated() {
            let isLast = index % perLine == perLine - 1 || index == areas.count - 1
            let pad = String(repeating: " ", count: name - TextWidth.of(names[index]) + 1)
            let width = TextWidth.withoutColours(area.mark)
            text += (index % perLine == 0 ? "  " : "") + names[index] + pad + area.mark
            text += isLast ? "\n" : String(repeating: " ", count: max(1, column - name - 1 - width))
        }
        return text
    }

    private static func area(_ id: String) -> String { String(id.prefix { $0 != "/" }) }

    private static func glyph(_ severity: Severity, style: TerminalStyle) -> String {
        switch severity {
        case .critical, .error: style.cross
        case .warning: "!"
        case .notice: style.unicode ? "·" : "."
        }
    }
}
