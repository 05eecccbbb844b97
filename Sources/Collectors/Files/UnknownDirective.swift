import ClusterModel

/// An unknown directive, in a form that is safe to show.
///
/// It may be a password that slipped onto a line of its own or was glued to its directive, so it is quoted only where
/// it looks like a directive with a value; the line number says the rest.
struct UnknownDirective {
    let text: String
    let nearest: String?
    /// It looks like a directive but resembles no known one: servers newer than our tables may have it.
    let mayBeNewer: Bool

    init(_ directive: ConfigDirective) {
        let name = directive.name
        let letters = name.utf8.allSatisfy { (UInt8(ascii: "a")...UInt8(ascii: "z")).contains($0) || $0 == 0x2D }
        guard letters, !directive.value.isEmpty, name.utf8.count <= 64 else {
            let isInvisible = name.unicodeScalars.contains { ["\u{FEFF}", "\u{A0}", "\u{200B}"].contains($0) }
            text =
                isInvisible
                ? "with an invisible character (a byte order mark or a non-breaking space)"
                : "a word of \(name.count) characters that is not shown"
            nearest = nil
            mayBeNewer = false
            return
        }
        nearest = KnownDirectives.nearest(to: name)
        mayBeNewer = nearest == nil && name.contains("-")
        let isShown = nearest != nil || name.contains("-")
        text = isShown ? name : "a word of \(name.count) characters that is not shown"
    }
}
