import Diagnosis
import Localization
import RuleFormat

extension Report {
    /// The three answers, with their reasons in a column.
    func answerLines(_ style: TerminalStyle) -> String {
        let answers = AnswerText.all(of: self, in: style.language)
        let questionWidth = (answers.map { TextWidth.of($0.question) }.max() ?? 0) + 2
        let valueWidth =
            max(TextWidth.of(style.localized("not known")), answers.map { TextWidth.of($0.value) }.max() ?? 0) + 2
        return answers.map { text in
            let label = text.question + String(repeating: " ", count: questionWidth - TextWidth.of(text.question))
            let column = questionWidth + valueWidth
            let lines = TerminalText.entry(
                label + text.value,
                text: text.reasonAfterProblems,
                indent: 2,
                column: column,
                width: style.width
            )
            return lines.replacing(label + text.value, with: label + painted(text, style), maxReplacements: 1)
        }.joined()
    }

    private func painted(_ text: AnswerText, _ style: TerminalStyle) -> String {
        switch text.answer.value {
        case .yes: style.green(text.value)
        case .no: style.painted(text.value, as: text.answer.finding?.severity ?? .warning)
        case .notKnown, .notApplicable: text.value
        }
    }
}
