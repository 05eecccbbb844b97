import ClusterModel

/// An unknown directive, in a form that is safe to show.
///
/// It may be a password that slipped onto a line of its own or was glued to its directive, so it is quoted only where
/// it looks like a directive with a value; the line number identifies it otherwise.
struct UnknownDirective {
    /// The name, or a code for what it is instead: `invisible_character`, `plain_text`, `no_space`, `not_shown`.
    let text: String
    private(set) var nearest: String?
    private(set) var flaw = LineFlaw.invalid
    /// It looks like a directive but resembles no known one, so a module, a fork or a later patch release may have it.
    private(set) var isPlausible = false

    init(_ directive: ConfigDirective) {
        let name = directive.name
        let start = String(name.prefix { $0.isASCII && $0.isLetter || $0 == "-" })
        guard name.wholeMatch(of: /[a-z][a-z0-9_-]{0,63}/) != nil, directive.argumentCount > 0 else {
            text = Self.code(for: name, beginningWith: start)
            return
        }
        // Different words can be close, such as host and port, or minmemory and maxmemory.
        nearest = KnownDirectives.nearest(to: name).flatMap { known in
            guard !KnownDirectives.mayBelongToModule(name) else { return nil }
            let isLong = name.contains("-") || name.count > 7 && name.count != known.count
            return isLong || known.prefix(2) == name.prefix(2) || known.sorted() == name.sorted() ? known : nil
        }
        flaw = nearest.map { LineFlaw(of: name.replacing("_", with: "-"), among: [$0]) } ?? .unlisted
        isPlausible = nearest == nil && name.contains("-")
        let hasDigits = name.contains(where: \.isNumber)
        text =
            nearest != nil && (!hasDigits || flaw == .likelyMistake) || isPlausible && !hasDigits ? name : "not_shown"
        if text != name { nearest = nil }
    }

    private static func code(for name: String, beginningWith start: String) -> String {
        let scalars = name.unicodeScalars
        if scalars.contains(where: { ["\u{FEFF}", "\u{A0}", "\u{200B}"].contains($0) }) {
            return "invisible_character"
        }
        if scalars.contains(where: { !$0.isASCII && $0.properties.isAlphabetic }) { return "plain_text" }
        let isGlued = name.dropFirst(start.count).first.map { ":=：".contains($0) } ?? false
        return isGlued && KnownDirectives.contains(start) ? "no_space" : "not_shown"
    }
}
