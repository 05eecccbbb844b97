import Foundation
package import Localization
import Platform
package import RuleFormat

/// How text may look: colour, glyphs, width.
///
/// Meaning never depends on colour alone.
package struct TerminalStyle: Sendable {
    package var color: Bool
    package var unicode: Bool
    package var width: Int
    package var language: Language

    package init(color: Bool, unicode: Bool, width: Int, language: Language = .english) {
        self.color = color
        self.unicode = unicode
        self.width = width
        self.language = language
    }

    /// Detects the style from the file descriptor, NO_COLOR, CLICOLOR_FORCE, TERM, COLUMNS and the locale.
    ///
    /// The width defaults to 80 columns, and is clamped to between 40 and 120.
    package static func detect(
        _ descriptor: Int32,
        environment: [String: String] = Environment.variables
    ) -> TerminalStyle {
        let isTerminal = isatty(descriptor) == 1
        let forced = environment["CLICOLOR_FORCE"].map { !$0.isEmpty && $0 != "0" } ?? false
        let refused = environment["NO_COLOR"].map { !$0.isEmpty } ?? false || environment["TERM"] == "dumb"
        let locale =
            [environment["LC_ALL"], environment["LC_CTYPE"], environment["LANG"]]
            .compactMap { $0 }.first { !$0.isEmpty } ?? ""
        let isUTF8 = locale.uppercased().replacing("-", with: "").hasSuffix("UTF8")
        let columns = columns(of: descriptor) ?? environment["COLUMNS"].flatMap { Int($0) } ?? 80
        return TerminalStyle(
            color: !refused && (forced || isTerminal),
            unicode: isUTF8,
            width: min(max(columns, 40), 120),
            language: Language.detect(environment)
        )
    }

    /// The width of a terminal; nil for any other descriptor, and for a terminal that does not report it.
    package static func columns(of descriptor: Int32) -> Int? {
        var window = winsize()
        return ioctl(descriptor, UInt(TIOCGWINSZ), &window) == 0 && window.ws_col > 0 ? Int(window.ws_col) : nil
    }

    package func localized(_ message: Message) -> String { language.localized(message) }

    package func bold(_ text: String) -> String { paint(text, code: "1") }
    package func dim(_ text: String) -> String { paint(text, code: "2") }
    package func green(_ text: String) -> String { paint(text, code: "32") }

    /// The severity as a word in its colour.
    package func label(_ severity: Severity) -> String {
        paint(language.name(of: severity).uppercased(), code: Self.code(severity))
    }

    package func painted(_ text: String, as severity: Severity) -> String { paint(text, code: Self.code(severity)) }

    /// Colours that can be read on light and on dark backgrounds.
    private static func code(_ severity: Severity) -> String {
        switch severity {
        case .critical: "1;31"
        case .error: "31"
        case .warning: "33"
        case .notice: "36"
        }
    }

    /// All codes that `paint` is given, and the one that ends a colour.
    static let codes = ["0", "1", "2", "32"] + Severity.allCases.map(code)

    var branch: String { unicode ? "├" : "|" }
    var corner: String { unicode ? "└" : "`" }
    var trunk: String { unicode ? "│" : "|" }
    var cross: String { unicode ? "✗" : "x" }
    package var arrow: String { unicode ? "→" : "->" }
    var ellipsis: String { unicode ? "…" : "..." }

    private func paint(_ text: String, code: String) -> String {
        color ? "\u{1B}[\(code)m\(text)\u{1B}[0m" : text
    }
}
