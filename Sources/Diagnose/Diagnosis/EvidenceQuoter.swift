import Facts
import GRDB
import RuleFormat
import Rules

/// Fetches the lines that prove a finding from the facts, word for word.
///
/// Findings tend to quote the same fields, so each field is read for all nodes at once.
final class EvidenceQuoter {
    private let db: Database
    private var fields: [String: [String: [Evidence]]] = [:]
    private var secrets: [String: [String: (isSet: Bool, place: String?)]] = [:]
    /// Whether the nodes are predicted: if so, quote their files instead.
    private(set) lazy var isPredicted =
        (try? Bool.fetchOne(db, sql: "SELECT EXISTS (SELECT 1 FROM node WHERE origin = 'predicted')")) ?? false

    init(db: Database) { self.db = db }

    func quote(_ evidence: [RuleEvidence], for row: ResultRow) throws -> [Evidence] {
        let lines = try evidence.flatMap { item in
            switch item {
            case .info(let column, let field): try info(field, of: row[column]?.text)
            case .config(let column, let name): try config(name, of: row[column]?.text)
            case .text(let source, let text):
                try words(
                    try Template(isPredicted ? Self.fromFiles(source) : source),
                    text: try Template(text),
                    row: row
                )
            }
        }
        return lines.map { Evidence(source: $0.source.namingServers, text: $0.text.namingServers) }
    }

    /// Text that refers to an unknown value proves nothing and is omitted.
    private func words(_ source: Template, text: Template, row: ResultRow) throws -> [Evidence] {
        let isKnown = (source.columns + text.columns).allSatisfy { row[$0]?.isNull == false }
        guard isKnown else { return [] }
        var words = source.filled(with: row)
        // Derived tables name a command in this column, or else the path of a log.
        if isPredicted, source.parts == [.column("source", .plain)], !words.contains("/") {
            words = Self.fromFiles(words)
        }
        return [Evidence(source: words, text: text.filled(with: row))]
    }

    /// Names the files in place of a command that no server has answered.
    private static func fromFiles(_ source: String) -> String {
        var words = source
        for command in ["CLUSTER NODES", "CLUSTER INFO", "CLUSTER MYID"] {
            words = words.replacing(command, with: "nodes.conf")
        }
        if let command = words.firstRange(of: " INFO") { words = words[..<command.lowerBound] + ", by its files" }
        return words.hasPrefix("login to ") ? "predicted " + words : words
    }

    private func info(_ field: String, of node: String?) throws -> [Evidence] {
        // Files don't show whether a link is up, and a predicted replica is given its master's own port.
        let isOfLink = field.hasPrefix("master_link") || ["master_port", "connected_slaves"].contains(field)
        guard let node, !(isPredicted && isOfLink) else { return [] }
        return try lines(of: field)[node] ?? []
    }

    /// By node, its lines of INFO with this field.
    private func lines(of field: String) throws -> [String: [Evidence]] {
        if let known = fields[field] { return known }
        var lines: [String: [Evidence]] = [:]
        let sql = "SELECT node, section, value FROM info WHERE field = ? ORDER BY rowid"
        let rows = try Row.fetchCursor(db, sql: sql, arguments: [field])
        while let row = try rows.next() {
            let node: String = row[0]
            let source = isPredicted ? "\(node), by its files" : "\(node) INFO \(row[1] as String)"
            let line = Evidence(source: source, text: "\(field):\(row[2] as String)")
            lines[node, default: []].append(line)
        }
        fields[field] = lines
        return lines
    }

    private func config(_ name: String, of node: String?) throws -> [Evidence] {
        guard let node else { return [] }
        let source = "\(node) CONFIG GET \(name)"
        if let secret = try secrets(called: name)[node] {
            return [
                Evidence(source: secret.place ?? source, text: secret.isSet ? "\(name) <set>" : "\(name) <not set>")
            ]
        }
        let sql = """
            SELECT value, coalesce(file || ':' || line, file), line FROM config
            WHERE node = ? AND name = ? AND shadowed IS NULL
            """
        return try Row.fetchAll(db, sql: sql, arguments: [node, name]).map { row in
            let (value, place, line): (String, String?, Int?) = (row[0], row[1], row[2])
            // CONFIG GET shows what was never set as empty; only for save does that mean something else.
            let isUnset = value.isEmpty && line == nil && name != "save"
            return Evidence(source: place ?? source, text: isUnset ? "\(name) <not set>" : "\(name) \"\(value)\"")
        }
    }

    /// By node, whether the secret of this name is set, and where in a file.
    private func secrets(called name: String) throws -> [String: (isSet: Bool, place: String?)] {
        if let known = secrets[name] { return known }
        let sql = """
            SELECT node, is_set, coalesce(file || ':' || line, file)
            FROM secret WHERE name = ? AND origin IS NULL ORDER BY rowid
            """
        let rows = try Row.fetchAll(db, sql: sql, arguments: [name])
        let known = Dictionary(rows.map { ($0[0] as String, (isSet: $0[1] as Bool, place: $0[2] as String?)) }) {
            first,
            _ in first
        }
        secrets[name] = known
        return known
    }
}

extension String {
    /// A server without a config file of its own has a path in the facts: `compose.yaml/[cache@6379]` reads as
    /// `compose.yaml (cache)`.
    var namingServers: String {
        guard utf8.contains(UInt8(ascii: "[")), contains("/[") else { return self }
        return replacing(#//\[([\w-]+)(?:@\d+)?\]/#) { " (\($0.output.1))" }
    }
}
