import UserText

/// Which values servers accept in their config files.
///
/// A server reads its file line by line and stops at the first value that it rejects. The table is built from the
/// servers' error replies; where versions differ, a value is valid if any accepts it.
package enum SettingTable {
    /// The expected value, if no server accepts this one; nil if it is valid or unknown.
    package static func expectation(of directive: ConfigDirective) -> String? {
        if let grammar = SettingGrammar(rawValue: ConfigName.canonical(directive.name)) {
            return grammar.accepts(directive) ? nil : grammar.description
        }
        guard let kind = kinds[directive.name] else { return nil }
        return kind.accepts(directive) ? nil : kind.description
    }

    /// The expected value, if CONFIG SET rejects this one in every version or it is probably a mistake; else nil.
    ///
    /// - Parameters:
    ///   - value: the argument of CONFIG SET.
    ///   - name: the canonical name.
    package static func expectation(forValue value: String, of name: String) -> String? {
        let grammar = SettingGrammar(rawValue: name)
        let description = grammar?.description ?? kinds[name]?.description ?? "one line of text"
        guard value == value.printable else { return description }
        if let grammar {
            let argument = String(decoding: ArgumentQuoting.quoted(Array(value.utf8)), as: UTF8.self)
            let directive = ConfigFile(text: "\(name) \(argument)").directives.first
            return directive.map(grammar.accepts) == true ? nil : description
        }
        switch kinds[name] {
        case nil: return nil
        case .flags(let choices):
            let words = value.split(separator: " ").map(String.init)
            return !words.isEmpty && words.allSatisfy { Kind.choice(choices).accepts($0) } ? nil : description
        // A server reads an empty size as 0, so an unset shell variable would remove a limit.
        case .bytes where value.isEmpty, .bytesOrPercent where value.isEmpty: return description
        case let kind?: return kind.accepts(value) ? nil : description
        }
    }

    /// Whether a server may keep the value as it is written, which is assumed for an unknown setting.
    package static func isCaseSensitive(_ name: String) -> Bool {
        switch kinds[name] {
        case nil: SettingGrammar(rawValue: name).map { ![.save, .outputLimits].contains($0) } ?? true
        case .text, .fileName, .hostname, .letters, .octal: true
        case .yesNo, .choice, .flags, .number, .bytes, .bytesOrPercent: false
        }
    }

    /// Whether the value is a set of words, which a server reports in an order of its own.
    static func isSet(_ name: String) -> Bool { if case .flags = kinds[name] { true } else { false } }

    /// The flaw of a directive that has an ``expectation(of:)``.
    package static func flaw(of directive: ConfigDirective) -> LineFlaw {
        guard let kind = kinds[directive.name], let word = directive.values.first(where: { !kind.accepts($0) }),
            word.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") })
        else { return .likelyMistake }
        switch kind {
        case .letters where word.count { !kind.accepts(String($0)) } == 1: return .unlisted
        case .yesNo where directive.argumentCount == 1:
            return flaw(ofChoice: word, among: ["yes", "no"]) == .unlisted ? .notYesOrNo : .likelyMistake
        case .choice(let choices) where directive.argumentCount == 1: return flaw(ofChoice: word, among: choices)
        case .flags(let choices): return flaw(ofChoice: word, among: choices)
        default: return .likelyMistake
        }
    }

    private static func flaw(ofChoice word: String, among choices: [String]) -> LineFlaw {
        let word = word.lowercased()
        let otherSwitches = [
            "true", "false", "on", "off", "1", "0", "y", "n", "enable", "enabled", "disable", "disabled",
        ]
        let isSwitch = choices.contains("yes") && otherSwitches.contains(word)
        let isPartOfChoice = choices.contains { $0.lowercased().contains(word) }
        return isSwitch || isPartOfChoice ? .likelyMistake : LineFlaw(of: word, among: choices.map { $0.lowercased() })
    }

    enum Kind: CustomStringConvertible {
        case text
        case fileName
        case letters(String)
        case hostname
        case octal
        case yesNo
        case choice([String])
        case flags([String])
        case number(ClosedRange<Int>)
        /// With a unit or without.
        case bytes(least: Int)
        case bytesOrPercent

        init?(_ fields: ArraySlice<Substring>) {
            let rest = fields.dropFirst()
            switch fields.first {
            case "text": self = .text
            case "letters": self = .letters(rest.first.map(String.init) ?? "")
            case "hostname": self = .hostname
            case "octal": self = .octal
            case "yes-no": self = .yesNo
            case "choice": self = .choice(rest.map(String.init))
            case "flags": self = .flags(rest.map(String.init))
            case "file-name": self = .fileName
            case "bytes": self = .bytes(least: rest.first.flatMap { Int($0) } ?? 0)
            case "bytes-or-percent": self = .bytesOrPercent
            case "number":
                let limits = rest.compactMap { Int($0) }
                self = .number(limits.count == 2 ? limits[0]...limits[1] : Int.min...Int.max)
            default: return nil
            }
        }

        func accepts(_ directive: ConfigDirective) -> Bool {
            if case .flags = self { return directive.values.allSatisfy { accepts($0) } }
            return directive.argumentCount == 1 && directive.arguments.allSatisfy { accepts($0) }
        }

        func accepts(_ value: String) -> Bool {
            switch self {
            case .text: true
            case .fileName: !value.contains { $0 == "/" || $0 == "\\" }
            case .letters(let letters): value.allSatisfy(letters.contains)
            case .hostname: value.utf8.allSatisfy(Self.isHostname)
            case .octal: Int(value, radix: 8).map((0...0o777).contains) ?? false
            case .yesNo: ["yes", "no"].contains(value.lowercased())
            case .choice(let choices), .flags(let choices): choices.contains { $0.lowercased() == value.lowercased() }
            case .number(let range): Self.number(value).map(range.contains) ?? false
            case .bytes(let least): if let size = Self.size(value) { size >= least } else { false }
            case .bytesOrPercent:
                if let size = Self.size(value) {
                    size >= 0
                } else if value.hasSuffix("%"), let percent = Self.number(String(value.dropLast())) {
                    percent <= 100
                } else {
                    false
                }
            }
        }

        private static func isHostname(_ byte: UInt8) -> Bool {
            byte == 0x2D || byte == 0x2E || (0x30...0x39).contains(byte) || (0x61...0x7A).contains(byte | 0x20)
        }

        /// An empty value is zero.
        private static func size(_ text: String) -> Int? {
            text.isEmpty ? 0 : SettingText.bytes(text)
        }

        /// Digits alone: no sign `+`, no unit.
        private static func number(_ text: String) -> Int? {
            text.utf8.allSatisfy { (0x30...0x39).contains($0) || $0 == 0x2D } ? Int(text) : nil
        }

        var description: String {
            switch self {
            case .text: "one word, quoted if it contains spaces"
            case .fileName: "a name, not a path: the directory is set with dir"
            case .letters(let letters): "letters from \(letters)"
            case .hostname: "a name of letters, digits, hyphens and dots"
            case .octal: "a mode such as 700"
            case .yesNo: "yes or no"
            case .choice(let choices): "one of " + choices.joined(separator: ", ")
            case .flags(let choices): "some of " + choices.joined(separator: ", ")
            case .number(let range) where range.upperBound >= Int(Int32.max):
                range.lowerBound < -1 ? "a whole number" : "a whole number, at least \(range.lowerBound)"
            case .number(let range): "a whole number from \(range.lowerBound) to \(range.upperBound)"
            case .bytes(let least) where least > 0: "a size of at least \(least) bytes"
            case .bytes: "a size in bytes, such as 100mb or 2gb"
            case .bytesOrPercent: "a size such as 100mb, or a percentage such as 5%"
            }
        }
    }

    static let kinds: [String: Kind] = {
        var kinds: [String: Kind] = [:]
        values.forEachLine { _, line in
            let fields = line.split(separator: UInt8(ascii: " ")).map { Substring($0) }
            if let name = fields.first { kinds[String(name)] = Kind(fields.dropFirst()) }
        }
        return kinds
    }()
}
