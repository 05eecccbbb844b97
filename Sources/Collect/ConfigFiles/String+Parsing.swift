import Foundation

extension String {
    var trimmed: String { trimmingCharacters(in: .whitespacesAndNewlines) }

    /// Whether it holds this text; much faster than `contains` for a whole file.
    package func mentions(_ text: String) -> Bool { withCString { strstr($0, text) != nil } }

    /// The parts before and after the first separator.
    func halves(at separator: Character) -> (head: String, tail: String)? {
        guard let position = firstIndex(of: separator) else { return nil }
        return (String(self[..<position]), String(self[index(after: position)...]))
    }

    /// The string without digits, so that sibling names such as node1 and node12 compare equal.
    package var withoutDigits: String { filter { !$0.isNumber } }
}

extension Character {
    var isPartOfVariableName: Bool { isASCII && (isLetter || isNumber || self == "_") }
}
