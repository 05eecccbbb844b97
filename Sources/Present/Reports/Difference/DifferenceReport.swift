package import Diagnosis
package import Facts
import RuleFormat
import Rules

/// The diff of two snapshots for the terminal.
package struct DifferenceReport {
    private let difference: Difference
    private let style: TerminalStyle
    private let verbose: Bool

    package init(_ difference: Difference, style: TerminalStyle, verbose: Bool = false) {
        self.difference = difference
        self.style = style
        self.verbose = verbose
    }

    /// Which scans are compared.
    package func heading(before: SnapshotTitle, after: SnapshotTitle) -> String {
        TerminalText.clean(
            style.either(
                "Comparing  \(before.words)\n     with  \(after.words)\n\n",
                "比较  \(before.words)\n与    \(after.words)\n\n"
            )
        )
    }

    package var text: String {
        guard !difference.isEmpty else {
            let same = difference.sameFindings.count
            let also =
                same == 0
                ? ""
                : style.either(" \(Formatter.plural(Int64(same), "finding")) in both.", "两者都有的发现：\(same) 个。")
            return style.green(style.either("No differences.", "没有差异。")) + also + "\n"
        }
        var text = ""
        for change in difference.changes { text += entry(change) }
        if !difference.changes.isEmpty { text += "\n" }
        text += findings(style.either("new", "新增"), difference.newFindings)
        text += findings(style.either("gone", "消失"), difference.goneFindings)
        if verbose { text += findings(style.either("same", "相同"), difference.sameFindings) }
        let (new, gone) = (difference.newFindings.count, difference.goneFindings.count)
        let same = difference.sameFindings.count
        let counts = [
            style.either(
                Formatter.plural(Int64(difference.changes.count), "change"),
                "\(difference.changes.count) 处变化"
            ),
            style.either("findings: \(new) new, \(gone) gone, \(same) same", "发现：新增 \(new)，消失 \(gone)，相同 \(same)"),
        ]
        return text + "  " + counts.joined(separator: "   ") + "\n"
    }

    private func entry(_ change: Difference.Change) -> String {
        TerminalText.entry(change.kind.rawValue, change.words(style), indent: 2, column: 15, width: style.width)
    }

    /// One line for each rule; all findings in verbose mode.
    private func findings(_ word: String, _ findings: [Finding]) -> String {
        var order: [String] = []
        var groups: [String: [Finding]] = [:]
        for finding in findings {
            let key = verbose ? finding.id : finding.rule.id
            if groups[key] == nil { order.append(key) }
            groups[key, default: []].append(finding)
        }
        return order.compactMap { groups[$0] }.map { group in
            let more = group.count > 1 ? style.language.andMoreLikeIt(group.count - 1) : ""
            let first = group[0]
            return TerminalText.entry(
                word,
                "\(style.language.name(of: first.severity).uppercased()) \(first.rule.id): \(first.message)\(more)",
                indent: 2,
                column: 15,
                width: style.width
            )
        }.joined()
    }
}

extension Difference.Change {
    /// What changed, as a sentence.
    package func words(_ style: TerminalStyle) -> String {
        func shown(_ value: String?) -> String {
            guard let value else { return style.either("(none)", "（无）") }
            return value.isEmpty ? "\"\"" : value
        }
        // Three of them by name, and how many there are.
        let some = nodes.prefix(3).joined(separator: ", ")
        let names =
            nodes.count > 3 ? style.either("\(nodes.count) nodes (\(some), …)", "\(nodes.count) 个节点（\(some) 等）") : some
        switch (before, after) {
        case (nil, let after?) where kind == .member:
            return style.either("\(names) joined as \(after)", "\(names) 加入，角色 \(after)")
        case (_?, nil) where kind == .member: return style.either("\(names) is no longer a member", "\(names) 不再是成员")
        case (_, _) where kind == .restart: return style.either("\(names) was restarted", "\(names) 重启了")
        case (_, "set") where kind == .password:
            return style.either("\(name ?? "") was set on \(names)", "\(names) 设置了 \(name ?? "")")
        case (_, "not set") where kind == .password:
            return style.either("\(name ?? "") was removed from \(names)", "\(names) 删除了 \(name ?? "")")
        case (let before, let after):
            let subject = name.map { style.either("\($0) on \(names)", "\(names) 的 \($0)") } ?? names
            return "\(subject): \(shown(before)) \(style.arrow) \(shown(after))"
        }
    }
}
