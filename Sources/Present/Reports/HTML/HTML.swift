/// Escapes server text for HTML, so that it is never treated as markup.
enum HTML {
    /// Escapes text for element content and double-quoted attributes, and makes control characters visible.
    static func text(_ text: String) -> String { XML.text(text) }

    /// A bidi-isolated name, truncated to fit the page; the tooltip has the full name.
    static func name(_ name: String, limit: Int = 80) -> String {
        guard name.count > limit else { return "<bdi>\(text(name))</bdi>" }
        return "<bdi title=\"\(text(String(name.prefix(2000))))\">\(text(String(name.prefix(limit))))…</bdi>"
    }

    static func element(_ tag: String, attributes: [(String, String)] = [], content: String = "") -> String {
        let list = attributes.map { " \($0.0)=\"\(text($0.1))\"" }.joined()
        return "<\(tag)\(list)>\(content)</\(tag)>"
    }

    /// A square in the colour of this class, for a legend.
    static func swatch(_ style: String) -> String { "<span class=\"swatch \(style)\"></span>" }

    /// A random nonce for the page's content security policy, which blocks injected scripts and styles.
    static func nonce() -> String {
        (0..<4).map { _ in String(UInt64.random(in: .min ... .max), radix: 36) }.joined()
    }
}
