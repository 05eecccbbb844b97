/// The reply to `INFO`: sections of `field:value` lines, all kept, known or not.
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

        /// The field without `cmdstat_`: in the section `commandstats`, a name such as `get` or `config|set`.
        package var command: String { field.hasPrefix("cmdstat_") ? field.bytes(at: 8..<field.utf8.count).text : field }
    }

    /// The names in a reply, which most nodes of a cluster have in common.
    final class Layout: Sendable, Hashable {
        fileprivate struct Section: Hashable {
            let title: String
            let lowercasedTitle: String
            var indices: Range<Int>
        }

        fileprivate let sections: [Section]
        fileprivate let fields: [String]
        /// The first byte of each field, which rules out most fields in a search by prefix.
        fileprivate let initials: [UInt8?]
        fileprivate let index: NameIndex

        /// - Parameter outline: lines of the forms `# Title` and `field:`.
        convenience init(outline: String) {
            var title = ""
            var entries: [Entry] = []
            outline.forEachRawLine { _, _, line in
                if line.first == UInt8(ascii: "#") {
                    title = line.drop { $0 == UInt8(ascii: "#") || $0 == UInt8(ascii: " ") }.text
                } else {
                    entries.append(Entry(section: title, field: line.dropLast().text, value: ""))
                }
            }
            self.init(entries[...])
        }

        fileprivate init(_ entries: ArraySlice<Entry>) {
            var sections: [Section] = []
            for (index, entry) in entries.enumerated() {
                let title = entry.section
                if let last = sections.last, last.title == title {
                    sections[sections.count - 1].indices = last.indices.lowerBound..<(index + 1)
                } else {
                    sections.append(
                        Section(title: title, lowercasedTitle: title.lowercased(), indices: index..<(index + 1))
                    )
                }
            }
            self.sections = sections
            fields = entries.map(\.field)
            initials = fields.map { $0.utf8.first }
            index = NameIndex(fields)
        }

        static func == (left: Layout, right: Layout) -> Bool {
            left.sections == right.sections && left.fields == right.fields
        }

        func hash(into hasher: inout Hasher) { hasher.combine(fields) }
    }

    private let layout: Layout
    /// One for each field of the layout.
    private let values: [String]
    package private(set) var problems: [ParseProblem] = []
    package static let maxEntries = 10_000

    /// Reads the text of any version; no text can make it fail.
    package init(_ text: String, sharing lines: SharedLines? = nil) {
        var names: [UInt8] = []
        var values: [String] = []
        var problems: [ParseProblem] = []
        values.reserveCapacity(min(text.lineCount, Self.maxEntries))
        var title: [UInt8] = []
        text.forEachRawLine { number, place, line in
            if line.first == UInt8(ascii: "#") {
                title = Array(line) + [UInt8(ascii: "\n")]
            } else if let colon = line.firstIndex(of: UInt8(ascii: ":")), colon > 0 {
                guard values.count < Self.maxEntries else {
                    return problems.note(0, reason: .tooManyEntries(Self.maxEntries))
                }
                // Only titles with a field are kept, which bounds their number, too.
                if !title.isEmpty { names += exchange(&title, with: []) }
                names += UnsafeBufferPointer(rebasing: line[...colon])
                names.append(UInt8(ascii: "\n"))
                values.append(line[(colon + 1)...].text)
            } else {
                problems.note(number, reason: .noColon(text.bytes(at: place).excerpt))
            }
        }
        let outline = String(decoding: names, as: UTF8.self)
        (layout, self.values) = lines?.info(outline: outline, values: values) ?? (Layout(outline: outline), values)
        self.problems = problems
    }

    /// Builds it from parsed entries.
    package init(_ entries: [Entry]) {
        let kept = entries.prefix(Self.maxEntries)
        layout = Layout(kept)
        values = kept.map(\.value)
        if kept.count < entries.count { problems.note(0, reason: .tooManyEntries(Self.maxEntries)) }
    }

    /// In the order of the text.
    ///
    /// At most ``maxEntries``: a server that counts its errors by their text may list a million, and a hostile one more.
    ///
    /// - Complexity: O(n).
    package var entries: [Entry] { entries(withPrefix: "") }

    /// The value of a field, nil when it is missing; the first duplicate wins.
    ///
    /// A module writes its section after the server's own, so it can't shadow a field of the server.
    package subscript(_ field: String) -> String? {
        layout.index.firstIndex(of: field) { layout.fields[$0] }.map { values[$0] }
    }

    /// The value of a field as an integer; nil if missing or not an integer.
    package func integer(_ field: String) -> Int? { self[field].flatMap { Int($0) } }

    /// Whether a field is present, and is an integer greater than 0.
    package func isPositive(_ field: String) -> Bool {
        guard let value = integer(field) else { return false }
        return value > 0
    }

    /// The entries of one section, by its title without regard to case.
    package func entries(in section: String) -> [Entry] {
        let title = section.lowercased()
        return entries(in: layout.sections.filter { $0.lowercasedTitle == title }, withPrefix: "")
    }

    /// The number of entries.
    package var count: Int { values.count }

    /// The entries whose field begins with `prefix`, in the order of the text.
    package func entries(withPrefix prefix: String) -> [Entry] { entries(in: layout.sections, withPrefix: prefix) }

    /// Numbers of keys by database, for those that hold any.
    package var databases: [Int: Int] {
        var databases: [Int: Int] = [:]
        for entry in entries(in: "keyspace") where entry.field.hasPrefix("db") {
            guard let number = Int(entry.field.dropFirst(2)) else { continue }
            databases[number] = InfoPairs(entry.value).integer("keys") ?? 0
        }
        return databases
    }

    private func entries(in sections: [Layout.Section], withPrefix prefix: String) -> [Entry] {
        var entries: [Entry] = []
        if prefix.isEmpty { entries.reserveCapacity(sections.reduce(0) { $0 + $1.indices.count }) }
        let initial = prefix.utf8.first
        for section in sections {
            for index in section.indices {
                guard prefix.isEmpty || layout.initials[index] == initial && layout.fields[index].hasPrefix(prefix)
                else { continue }
                entries.append(Entry(section: section.title, field: layout.fields[index], value: values[index]))
            }
        }
        return entries
    }
}

extension InfoText {
    /// Returns `connected_clients` without the connections of rcdoctor; nil if the field is missing or negative.
    package func clientCount(ownConnections: Int) -> Int? {
        integer("connected_clients").flatMap { $0 < 0 ? nil : max(0, $0 - ownConnections) }
    }
}
