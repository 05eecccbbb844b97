import UserText

/// An English text with values in it, written as a string literal.
///
/// The text without the values is the key of its translation in `zh.strings`: `"\(some) of \(all, "node") answered"`
/// has the key `{1} of {2:node} answered`.
package struct Message: ExpressibleByStringInterpolation, StringInterpolationProtocol, Sendable {
    private(set) var key = ""
    private(set) var english = ""
    private var values: [String] = []

    package init(stringLiteral text: String) { appendLiteral(text) }
    package init(stringInterpolation message: Message) { self = message }
    package init(literalCapacity: Int, interpolationCount: Int) {}

    package mutating func appendLiteral(_ text: String) {
        key += text
        english += text
    }

    /// A value stays within its line, whatever it contains.
    package mutating func appendInterpolation(_ value: some Any) { appendInterpolation(lines: "\(value)".printable) }

    /// A text that rcdoctor has composed, and that may have several lines.
    package mutating func appendInterpolation(lines text: String) {
        values.append(text)
        key += "{\(values.count)}"
        english += text
    }

    /// A number of things: English gets the noun in the right form, a translation only the number.
    package mutating func appendInterpolation(_ number: some BinaryInteger, _ noun: String) {
        values.append(number.grouped)
        key += "{\(values.count):\(noun)}"
        english += number.plural(noun)
    }

    /// Distinguishes equal English texts that are translated differently; it is not shown.
    package mutating func appendInterpolation(hint: String) { key += "[\(hint)]" }

    /// Puts the values into a translation, in place of `{1}`, `{2}` and so on.
    func fill(_ translation: String) -> String {
        var text = ""
        var rest = translation[...]
        while let open = rest.firstIndex(of: "{") {
            text += rest[..<open]
            rest = rest[open...].dropFirst()
            let digits = rest.prefix { $0 != "}" }
            if let number = Int(digits), values.indices.contains(number - 1) {
                text += values[number - 1]
                rest = rest.dropFirst(digits.count + 1)
            } else {
                text += "{"
            }
        }
        return text + rest
    }
}
