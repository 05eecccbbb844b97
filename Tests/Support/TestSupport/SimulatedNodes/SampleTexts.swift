/// Replies of a real server, on which simulated replies are based.
struct SampleTexts: Sendable {
    /// INFO of a master and of a replica by section, titles included, without node-specific fields.
    let masterInfo: [Section]
    let replicaInfo: [Section]
    let settings: [String]

    struct Section: Sendable {
        let title: String
        let lines: [String]

        func changed(_ values: [String: String]) -> Section {
            Section(
                title: title,
                lines: lines.map { line in
                    let field = String(line.prefix { $0 != ":" })
                    return values[field].map { "\(field):\($0)" } ?? line
                }
            )
        }
    }

    init(isSick: Bool, isBusy: Bool) throws {
        let directory = "fixtures/samples/redis-7.0.15"
        let parts = try ProjectDirectory.text("\(directory)/info-all.txt")
            .split(separator: "# ====", omittingEmptySubsequences: true)
        guard parts.count >= 2 else { throw TestError("\(directory)/info-all.txt holds no two answers") }
        let changes = (isSick ? FaultyTexts.info : [:]).merging(isBusy ? FaultyTexts.busy : [:]) { $1 }
        masterInfo = Self.sections(parts[0]).map { $0.changed(changes) }
        replicaInfo = Self.sections(parts[1]).map { $0.changed(changes) }
        let fields = try ProjectDirectory.text("\(directory)/config-get.txt").split(
            separator: "\n",
            omittingEmptySubsequences: false
        ).map(String.init)
        settings = fields.indices.map { index in
            let isValue = isSick && !index.isMultiple(of: 2)
            return isValue ? FaultyTexts.settings[fields[index - 1]] ?? fields[index] : fields[index]
        }
    }

    private static func sections(_ text: Substring) -> [Section] {
        var sections: [Section] = []
        for line in text.split(whereSeparator: \.isNewline).dropFirst() {
            if line.hasPrefix("# ") {
                sections.append(Section(title: String(line.dropFirst(2)), lines: []))
            } else if let last = sections.popLast() {
                sections.append(Section(title: last.title, lines: last.lines + [String(line)]))
            }
        }
        return sections
    }
}
