package import Keyspace
import Localization
import RuleFormat

/// A ``KeyReport`` for the terminal.
package struct KeysText {
    private let report: KeyReport
    private let style: TerminalStyle

    package init(_ report: KeyReport, style: TerminalStyle) {
        self.report = report.withNodeLabels
        self.style = style
    }

    package var text: String {
        let layout = KeyLayout(style: style)
        let messages = KeyReportMessages(report: report, language: style.language)
        var blocks = [layout.wrapped(messages.headline).map(style.bold) + layout.wrapped(messages.origin)]
        if !messages.gaps.isEmpty {
            let title = style.painted(style.localized("INCOMPLETE"), as: .warning)
            blocks.append([title] + messages.gaps.flatMap(layout.item))
        }
        blocks += KeyTables(report: report, language: style.language).all.map(layout.lines)
        blocks.append(messages.remarks.flatMap(layout.wrapped).map(style.dim))
        if let hint = messages.hotKeysHint { blocks.append(layout.suggestion(hint.text, command: hint.command)) }
        return layout.text(of: blocks)
    }
}
