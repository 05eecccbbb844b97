/// One setting in a config file.
package struct ConfigDirective: Sendable, Hashable {
    /// Counted from 1.
    package let line: Int
    /// As written, in lower case; see `ConfigName.canonical(_:)`.
    package let name: String
    /// All arguments without their quotes, joined by single spaces, as `CONFIG GET` shows most of them.
    package let value: ConfigValue
    /// The arguments without their quotes; empty for a secret, which only `value` holds.
    package let arguments: [String]
    package let argumentCount: Int
    /// Byte ranges of the name and arguments in the file.
    let nameRange: Range<Int>
    let argumentRange: Range<Int>

    /// The value as it may be stored and shown; nil for a secret.
    ///
    /// For an invalid value, only the first word is kept, minus anything before an `@`: the rest may be another option
    /// or a URI with a password. For a module, only the path is kept, since any argument may be a password.
    package var shownValue: String? {
        if ["loadmodule", "loadmodule-ex"].contains(name) {
            return argumentCount == 1 && value.text?.hasSuffix(".so") == false ? values.first : arguments.first
        }
        guard let text = value.text, SettingTable.expectation(of: self) != nil else { return value.text }
        let first = text.prefix { $0 != " " }
        let shown = first.lastIndex(of: "@").map { "…" + first[$0...] } ?? String(first)
        return first.count < text.count ? shown + " …" : shown
    }

    /// For a setting with several values, which may also be quoted as one (7.0+).
    package var values: [String] {
        arguments.count == 1 ? arguments[0].split(separator: " ").map(String.init) : arguments
    }
}
