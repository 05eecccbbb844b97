/// Which values one release accepts.
///
/// A release line that was not measured accepts a value if the lines before and after it both do.
extension SettingTable {
    /// How a release line reads a directive, if that differs from the table of all releases.
    private enum Reading {
        case kind(Kind)
        /// The directive is obsolete, and any value is skipped.
        case ignored
    }

    /// Whether a release accepts the value of a directive, provided that it has the directive at all.
    package static func acceptance(of directive: ConfigDirective, by version: ServerVersion) -> Acceptance {
        let verdicts = Set(neighbours(of: version).map { acceptance(of: directive, byLine: $0) })
        return verdicts.count == 1 ? verdicts.first ?? .unknown : .unknown
    }

    /// The expected value, if this release rejects a value that another one accepts; otherwise nil.
    package static func expectation(of directive: ConfigDirective, in version: ServerVersion) -> String? {
        guard expectation(of: directive) == nil, acceptance(of: directive, by: version) == .rejected,
            let line = neighbours(of: version).last, let kind = kind(of: directive.name, in: line)
        else { return nil }
        return kind.description
    }

    /// Whether a release skips this obsolete directive.
    package static func isIgnored(_ name: String, by version: ServerVersion) -> Bool {
        let lines = neighbours(of: version)
        return !lines.isEmpty && lines.allSatisfy { if case .ignored = readings[name]?[$0] { true } else { false } }
    }

    private static func acceptance(of directive: ConfigDirective, byLine line: ServerVersion) -> Acceptance {
        if case .ignored = readings[directive.name]?[line] {
            return directive.argumentCount == 1 ? .accepted : .unknown
        }
        if let grammar = SettingGrammar(rawValue: ConfigName.canonical(directive.name)) {
            guard grammar.accepts(directive) else { return .rejected }
            return line.number >= 70_000 || grammar.hasOriginalForm(directive) ? .accepted : .unknown
        }
        guard let kind = kind(of: directive.name, in: line) else { return .unknown }
        guard kind.accepts(directive) else { return .rejected }
        guard case .number(let range) = kind, let text = directive.arguments.first, let number = Int(text) else {
            return .accepted
        }
        // Servers reject leading zeros, and don't name the range of an unsigned setting.
        if text != "\(number)" { return .rejected }
        return number < 0 && range.lowerBound == .min ? .unknown : .accepted
    }

    private static func kind(of name: String, in line: ServerVersion) -> Kind? {
        if case .kind(let kind) = readings[name]?[line] { kind } else { kinds[name] }
    }

    /// The measured line of a version, or else the two around it; empty for an older or a newer version.
    private static func neighbours(of version: ServerVersion) -> [ServerVersion] {
        // Valkey was forked from Redis 7.2.
        let ancestry = lines.filter { $0.flavour == version.flavour || $0.flavour == .redis && $0.number == 70_200 }
        let number = version.number - version.patch
        guard let before = ancestry.last(where: { $0.number <= number }) else { return [] }
        if before.number == number { return [before] }
        return ancestry.first { $0.number > number }.map { [before, $0] } ?? []
    }

    private static func line(named name: Substring) -> ServerVersion? {
        let parts = name.split(separator: "-")
        return Flavour(rawValue: String(parts[0])).flatMap { ServerVersion($0, text: parts[parts.count - 1]) }
    }

    private static let lines = measuredReleases.split(whereSeparator: \.isWhitespace).compactMap(line(named:))

    private static let readings: [String: [ServerVersion: Reading]] = {
        var readings: [String: [ServerVersion: Reading]] = [:]
        for fields in differences.split(separator: "\n").map({ $0.split(separator: " ") }) {
            for line in fields[1].split(separator: ",").compactMap(line(named:)) {
                readings[String(fields[0]), default: [:]][line] =
                    Kind(fields.dropFirst(2)).map(Reading.kind) ?? .ignored
            }
        }
        return readings
    }()
}
