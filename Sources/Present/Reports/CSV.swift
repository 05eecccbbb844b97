import UserText

/// Tables as comma-separated values (RFC 4180).
enum CSV {
    /// One line for each row, sanitized for terminals and spreadsheets.
    static func text(_ rows: [[String]]) -> String {
        rows.map { $0.map(cell).joined(separator: ",") + "\r\n" }.joined()
    }

    /// A spreadsheet would run a text that begins with `= + - @` as a formula, so it gets an apostrophe.
    private static func cell(_ text: String) -> String {
        var text = text.printableLines
        let isNegativeNumber = text.hasPrefix("-") && Double(text)?.isFinite == true
        if let first = text.unicodeScalars.first(where: { $0 != " " }), "=+-@".unicodeScalars.contains(first),
            !isNegativeNumber
        {
            text = "'" + text
        }
        guard text.unicodeScalars.contains(where: ",;\"\n".unicodeScalars.contains) else { return text }
        return "\"" + text.escaping { $0 == "\"" ? "\"\"" : nil } + "\""
    }
}
