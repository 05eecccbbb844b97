extension BinaryInteger {
    /// With commas between the thousands: `16,384`.
    package var grouped: String {
        var digits = String(magnitude)
        var groups: [String] = []
        while digits.count > 3 {
            groups.insert(String(digits.suffix(3)), at: 0)
            digits.removeLast(3)
        }
        return (self < 0 ? "-" : "") + ([digits] + groups).joined(separator: ",")
    }

    /// `1 slot`, `2 slots`, `once`, `2 times`.
    ///
    /// - Parameter noun: a regular noun, or both forms as `node answers|nodes answer`.
    package func plural(_ noun: String) -> String {
        let forms = noun.split(separator: "|")
        if forms.count == 2 { return "\(grouped) \(forms[self == 1 ? 0 : 1])" }
        if self == 1 { return noun == "time" ? "once" : "1 \(noun)" }
        if noun.hasSuffix("ch") || noun.hasSuffix("s") { return "\(grouped) \(noun)es" }
        let vowelBefore = noun.dropLast().last.map { "aeiou".contains($0) } ?? false
        if noun.hasSuffix("y"), !vowelBefore { return "\(grouped) \(noun.dropLast())ies" }
        return "\(grouped) \(noun)s"
    }
}
