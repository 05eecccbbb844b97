/// The translations, by the keys of their messages.
enum Catalogue {
    static let chinese = parse(EmbeddedFiles.zh_strings)

    /// Reads lines of the form `"key" = "translation";`, with the escapes `\n`, `\"` and `\\`.
    static func parse(_ text: String) -> [String: String] {
        var entries: [String: String] = [:]
        for line in text.unicodeScalars.split(separator: "\n") where line.first == "\"" {
            var fields = [""]
            var isEscaped = false
            for scalar in line {
                switch (scalar, isEscaped) {
                case ("\\", false): break
                case ("\"", false): fields.append("")
                case ("n", true): fields[fields.count - 1] += "\n"
                default: fields[fields.count - 1].unicodeScalars.append(scalar)
                }
                isEscaped = scalar == "\\" && !isEscaped
            }
            if fields.count == 5 { entries[fields[1]] = fields[3] }
        }
        return entries
    }
}
