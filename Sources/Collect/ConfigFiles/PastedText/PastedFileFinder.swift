import ClusterModel

/// Finds where files begin and end in pasted text, with or without Markdown fences.
struct PastedFileFinder {
    private let lines: [Substring]
    /// The end of the last run of YAML lines; no run is searched twice.
    private var endOfYAML = 0

    /// The keys with which a compose file or a manifest usually begins.
    private static let yamlStarts = [
        "version:", "services:", "name:", "x-", "networks:", "volumes:", "apiVersion:", "kind:",
    ]

    /// Words that show a line to be a sentence, although it begins with the name of a directive.
    private static let proseWords: Set<Substring> = [
        "is", "are", "was", "were", "has", "have", "and", "or", "to", "the", "of", "in", "for", "with", "not", "it",
        "when", "should", "error", "setting", "=",
    ]

    init(_ lines: [Substring]) { self.lines = lines }

    static func isFence(_ line: Substring) -> Bool {
        let start = line.utf8.drop { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: ">") }
        return start.starts(with: "~~~".utf8)
            || start.starts(with: "```".utf8) && !line.drop { "`> ".contains($0) }.contains("```")
    }

    /// Returns the script, unit or Dockerfile that fills the fenced block with this first line.
    func fencedFile(at start: Int) -> PastedFile? {
        let block = lines[start...].prefix { !Self.isFence($0) }
        guard let file = wholeFile(block), !file.hasDirectives, !file.name.hasSuffix(".yaml") else { return nil }
        return file
    }

    /// Returns the compose file or the manifests that begin at this line.
    mutating func yamlFile(at start: Int) -> PastedFile? {
        let indent = lines[start].prefix { $0 == " " }
        guard start >= endOfYAML, Self.yamlStarts.contains(where: lines[start].trimmingPrefix(indent).hasPrefix) else {
            return nil
        }
        let block = lines[start...].prefix { !Self.isFence($0) && Self.isYAML($0.trimmingPrefix(indent)) }
        endOfYAML = block.endIndex
        return wholeFile(block, indent: indent).flatMap { $0.name.hasSuffix(".yaml") ? $0 : nil }
    }

    private static func isYAML(_ line: Substring) -> Bool {
        guard let first = line.first, !first.isWhitespace, !"#-{".contains(first) else { return true }
        return first.isLowercase && line.prefix { !$0.isWhitespace }.hasSuffix(":")
    }

    private func wholeFile(_ block: ArraySlice<Substring>, indent: Substring = "") -> PastedFile? {
        let text = block.map { $0.trimmingPrefix(indent) }.joined(separator: "\n")
        // A line or two are a quotation, not a file.
        guard block.count >= 3, let name = PastedFile.conventionalName(of: text) else { return nil }
        return PastedFile(name: name, range: block.indices, text: Secret(text))
    }

    /// Returns the config file or ACL file that begins at this line.
    ///
    /// - Parameters:
    ///   - prompt: the command that printed the lines, if any.
    ///   - isFenced: whether the line is between Markdown fences.
    func configFile(at start: Int, after prompt: Prompt?, isFenced: Bool) -> PastedFile? {
        let isPrinted = prompt?.printsFile == true
        let block = configLines(at: start, isOneFile: isPrinted)
        let directives = block.filter(Self.isDirective)
        let isMonitor = directives.first?.tokens.starts(with: ["sentinel", "monitor"]) == true
        guard directives.count >= (isPrinted || isFenced || isMonitor ? 1 : 2) else { return nil }
        let names = Set(directives.map { $0.tokens[0] })
        var file = PastedFile(
            name: names == ["user"] ? "users.acl" : names.contains("sentinel") ? "sentinel.conf" : "redis.conf",
            range: start..<start + block.count,
            text: Secret(block.map { Self.isOmission($0) ? "" : $0.text }.joined(separator: "\n"))
        )
        let looksComplete = isPrinted || directives.count >= 3 && names.contains("port")
        let followsOmission = start > 0 && Self.isOmission(PastedLine(lines[start - 1]))
        file.isExcerpt =
            !looksComplete || prompt?.selectsLines == true || followsOmission || block.contains(where: Self.isOmission)
        return file
    }

    /// Collects lines up to the last directive, or up to the gap before the next server's file.
    private func configLines(at start: Int, isOneFile: Bool) -> [PastedLine] {
        var block: [PastedLine] = []
        var count = 0
        var countAtGap = 0
        var positions: [[Substring]: Int] = [:]
        for raw in lines[start...] {
            let line = PastedLine(raw)
            guard !Self.isFence(raw), block.isEmpty || line.label == block[0].label else { break }
            if line.tokens.isEmpty || line.text.hasPrefix("#") {
                countAtGap = count
            } else if Self.isDirective(line) || Self.isOmission(line) || Self.isUnknownDirective(line) {
                if let key = Self.uniqueKey(of: line), !isOneFile {
                    if let earlier = positions[key], earlier < countAtGap { return Array(block.prefix(countAtGap)) }
                    positions[key] = block.count
                }
                // After a gap, an unknown word belongs to the file only if directives follow it.
                if count == block.count || !Self.isUnknownDirective(line) { count = block.count + 1 }
            } else {
                break
            }
            block.append(line)
        }
        return Array(block.prefix(count))
    }

    /// The first words of a directive that a file has only once.
    private static func uniqueKey(of line: PastedLine) -> [Substring]? {
        if line.tokens.starts(with: ["sentinel", "monitor"]) { return Array(line.tokens.prefix(3)) }
        return line.tokens[0] == "port" ? ["port"] : nil
    }

    /// Whether a line sets a known directive, rather than being a sentence or a command that begins with its name.
    static func isDirective(_ line: PastedLine) -> Bool {
        let tokens = line.tokens
        guard hasDirectiveShape(line) else { return false }
        switch tokens[0] {
        case "sentinel":
            let isOption = tokens[1].contains("-") || ["monitor", "myid"].contains(tokens[1])
            return tokens.count >= 3 && isOption && !tokens[1].contains("-addr")
        // The shell command of this name has a command after the number.
        case "timeout": return tokens.count == 2 || tokens[2].hasPrefix("#")
        case "user": return tokens.dropFirst(2).contains { ["on", "off"].contains($0) || $0.hasPrefix("+") }
        default: return KnownDirectives.contains(String(tokens[0]))
        }
    }

    /// Whether a line looks like a misspelt directive, or one of a module.
    private static func isUnknownDirective(_ line: PastedLine) -> Bool {
        guard hasDirectiveShape(line), !isDirective(line), line.tokens.count <= 3 else { return false }
        let name = line.tokens[0]
        let hasUsualValue =
            ["yes", "no"].contains(line.tokens[1]) || line.tokens[1].first?.isNumber == true
            || name.contains("-") || name.contains("pas") || name.contains("auth")
        return hasUsualValue && name.count > 6 && name.allSatisfy { $0.isLetter || "-_.".contains($0) }
            && !["redis", "valkey", "docker", "sentinel", "timeout"].contains(where: name.hasPrefix)
    }

    private static func hasDirectiveShape(_ line: PastedLine) -> Bool {
        line.tokens.count >= 2 && line.text.first?.isLowercase == true
            && (!line.text.hasSuffix(":") || line.text.hasSuffix("::"))
            && proseWords.isDisjoint(with: line.tokens.prefix { !$0.hasPrefix("#") })
    }

    private static func isOmission(_ line: PastedLine) -> Bool {
        line.isEllipsis && !isDirective(line) && !line.text.hasPrefix("#")
    }
}
