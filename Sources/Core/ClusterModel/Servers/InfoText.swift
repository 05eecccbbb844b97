/// The answer to `INFO`: sections of `field:value` lines, all kept, known or not.
///
/// Source: `genRedisInfoString` in `server.c`. Values stay text, in the server's units. Parsing never fails: other
/// lines are skipped.
package struct InfoText: Sendable, Hashable {
    package struct Entry: Sendable, Hashable {
        /// Title of the section, as written, `""` before the first title: `Replication`, `Cluster Info`.
        package let section: String
        package let field: String
        package let value: String

        package init(section: String, field: String, value: String) {
            self.section = section
            self.field = field
            self.value = value
        }
    }

    /// In the order of the text.
    ///
    /// At most ``maxEntries``: a server that counts its errors by their text may list a million, and a hostile one more.
    package private(set) var entries: [Entry] = []
    package private(set) var problems: [ParseProblem] = []
    private var index = NameIndex()
    package static let maxEntries = 10_000

    /// Reads the text of any version; no text can make it fail.
    package init(_ text: String, sharing lines: SharedLines? = nil) {
        var section = ""
        entries.reserveCapacity(min(text.lineCount, Self.maxEntries))
        text.forEachRawLine { number, place, line in
            if line.first == UInt8(ascii: "#") {
                section = text.bytes(at: place).drop { $0 == UInt8(ascii: "#") || $0 == UInt8(ascii: " ") }.text
            } else if let colon = line.firstIndex(of: UInt8(ascii: ":")), colon > 0 {
                let field = line[..<colon].text
                add(Entry(section: section, field: lines?.intern(field) ?? field, value: line[(colon + 1)...].text))
            } else {
                problems.note(number, reason: .noColon(text.bytes(at: place).excerpt))
            }
        }
        index = NameIndex(entries.map(\.field))
    }

    /// Builds it from parsed entries.
    package init(_ entries: [Entry]) {
        for entry in entries { add(entry) }
        index = NameIndex(self.entries.map(\.field))
    }

    /// The value of a field, nil when it is missing; the first duplicate wins.
    ///
    /// A module writes its section after the server's own, so the first one can't be a module's imitation.
    package subscript(_ field: String) -> String? {
        index.firstIndex(of: field) { entries[$0].field }.map { entries[$0].value }
    }

    /// The value of a field as an integer; nil if missing or not an integer.
    package func integer(_ field: String) -> Int? { self[field].flatMap { Int($0) } }

    /// The entries of one section, by its title without regard to case.
    package func entries(in section: String) -> [Entry] {
        let title = section.lowercased()
        return entries.filter { $0.section.lowercased() == title }
    }

    /// Numbers of keys by database, for those that hold any.
    package var databases: [Int: Int] {
        var databases: [Int: Int] = [:]
        for entry in entries(in: "keyspace") where entry.field.hasPrefix("db") {
            guard let number = Int(entry.field.dropFirst(2)) else { continue }
            databases[number] = InfoPairs(entry.value).integer("keys") ?? 0
        }
        return databases
    }

    private mutating func add(_ entry: Entry) {
        guard entries.count < Self.maxEntries else { return problems.note(0, reason: .tooManyEntries(Self.maxEntries)) }
        entries.append(entry)
    }
}
