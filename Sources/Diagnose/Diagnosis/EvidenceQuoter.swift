import ClusterModel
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
    /// Whether the nodes are known only from their files: then nothing else is quoted.
    let isPredicted: Bool
    /// For the sources of quotations; the quoted text keeps its addresses.
    let labels: NodeLabels

    init(db: Database, labels: NodeLabels) throws {
        self.labels = labels
        self.db = db
        isPredicted =
            try Bool.fetchOne(db, sql: "SELECT EXISTS (SELECT 1 FROM node WHERE origin = 'predicted')") ?? false
    }

    /// The lines of evidence for a row of the rule, in the rule's language.
    func quote(_ evidence: [RuleEvidence], of rule: Rule, for row: ResultRow) throws -> [Evidence] {
        let lines = try evidence.flatMap { item in
            switch item {
            case .info(let column, let field): try info(field, of: row[column]?.text)
            case .config(let column, let name): try config(name, of: row[column]?.text)
            case .text(let source, let text): try quoteTemplate(Template(source), text: Template(text), row: row)
            }
        }
        let translation = try EvidenceTranslation(of: rule, for: row, labels: labels)
        return lines.map { line in
            let readable = Evidence(
                source: line.source.withReadableServerNames,
                text: line.text.withReadableServerNames
            )
            return translation.applied(to: readable)
        }
    }

    /// Text that refers to an unknown value proves nothing and is omitted.
    private func quoteTemplate(_ source: Template, text: Template, row: ResultRow) throws -> [Evidence] {
        let isKnown = (source.columns + text.columns).allSatisfy { row[$0]?.isNull == false }
        guard isKnown else { return [] }
        let origin = source.filled(asSourceWith: row, labels: labels)
        guard let origin = isPredicted ? Self.inFiles(origin) : origin else { return [] }
        return [Evidence(source: origin, text: text.filled(with: row))]
    }

    static let filesSuffix = ", according to its files"

    /// Rewords a source for a scan of files; nil for a command or a connection attempt, since none was made.
    private static func inFiles(_ source: String) -> String? {
        // These only list what the files set.
        if let command = source.firstRange(of: #/ (CONFIG GET|ACL LIST)/#) {
            return source[..<command.lowerBound] + filesSuffix
        }
        let isRequest = source.contains(#/^connect |(^| )(?!TLS|RDB|AOF)[A-Z]{3,}( |,|$)/#)
        return isRequest && !source.hasPrefix("/") ? nil : source
    }

    /// The lines of files that give these nodes their roles.
    func roles(of nodes: [String]) throws -> [Evidence] {
        let sql = """
            SELECT file, id || ' ' || flags || coalesce(' ' || master_id, '') || coalesce(' ' || nullif(slots, ''), '')
            FROM nodes_conf_member WHERE is_self AND (node = ?1 OR ?1 IS NULL)
            UNION SELECT a.source, 'sentinel monitor ' || m.name || ' ' || host_of(a.address) || ' ' || port_of(a.address)
            FROM sentinel_monitor AS m
            JOIN configured_address AS a ON a.node = m.node AND a.source = m.source AND a.purpose = 'monitor'
            WHERE ?1 IN (m.node, m.master)
            ORDER BY 1 LIMIT 6
            """
        // A finding without nodes is about all of them.
        let subjects: [String?] = nodes.isEmpty ? [nil] : nodes
        return try subjects.flatMap { node in
            try config("replicaof", of: node)
                + Row.fetchAll(db, sql: sql, arguments: [node]).map { Evidence(source: $0[0], text: $0[1]) }
        }.map { Evidence(source: $0.source.withReadableServerNames, text: $0.text) }.withoutDuplicates
    }

    private func info(_ field: String, of node: String?) throws -> [Evidence] {
        guard let node else { return [] }
        // Some fields repeat a setting, such as maxmemory_policy.
        if isPredicted { return try config(field.replacing("_", with: "-"), of: node) }
        return try lines(of: field)[node] ?? []
    }

    /// The INFO lines with this field, keyed by node.
    private func lines(of field: String) throws -> [String: [Evidence]] {
        if let known = fields[field] { return known }
        var lines: [String: [Evidence]] = [:]
        let sql = "SELECT node, section, value FROM info WHERE field = ? ORDER BY rowid"
        let rows = try Row.fetchCursor(db, sql: sql, arguments: [field])
        while let row = try rows.next() {
            let node: String = row[0]
            // The facts of a rule's test may omit the section.
            let source = [labels[node], "INFO", row[1] as String?].compactMap(\.self).joined(separator: " ")
            let line = Evidence(source: source, text: "\(field):\(row[2] as String)")
            lines[node, default: []].append(line)
        }
        fields[field] = lines
        return lines
    }

    private func config(_ name: String, of node: String?) throws -> [Evidence] {
        guard let node else { return [] }
        let source = "\(labels[node]) CONFIG GET \(name)"
        if let secret = try secrets(called: name)[node] {
            return [
                Evidence(source: secret.place ?? source, text: secret.isSet ? "\(name) <set>" : "\(name) <not set>")
            ]
        }
        let sql = """
            SELECT value, coalesce(file || ':' || line, file), line FROM config
            WHERE node = ? AND name = ? AND shadowed IS NULL
            """
        return try Row.fetchAll(db.cachedStatement(sql: sql), arguments: [node, name]).map { row in
            let value: String = row[0]
            let place: String? = row[1]
            let line: Int? = row[2]
            // CONFIG GET shows what was never set as empty; only for save does that mean something else.
            let isUnset = value.isEmpty && line == nil && name != "save"
            return Evidence(source: place ?? source, text: isUnset ? "\(name) <not set>" : "\(name) \"\(value)\"")
        }
    }

    /// Whether the named secret is set, and its file location, keyed by node.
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
    /// The text with synthetic config paths made readable: `compose.yaml/[cache@6379]` becomes `compose.yaml (cache)`.
    ///
    /// The facts use such paths for servers that have no config file of their own. A node ID that pasted text
    /// gives only in part ends with an ellipsis.
    package var withReadableServerNames: String {
        if utf8.count >= 40, let digits = firstRange(of: NodeID.unknownDigits) {
            return self[..<digits.lowerBound].dropLast(8) + "..."
                + String(self[digits.upperBound...]).withReadableServerNames
        }
        guard utf8.contains(UInt8(ascii: "[")), contains("/[") else { return self }
        return replacing(#//\[([\w-]+)(?:@\d+)?\]/#) { " (\($0.output.1))" }
    }
}

extension RuleEvidence {
    /// Whether the evidence comes from a command, an option or a setting that only clusters have.
    var needsCluster: Bool {
        switch self {
        case .info: false
        case .config(_, let text), .text(let text, _):
            ["CLUSTER ", "--cluster", "cluster-"].contains(where: text.contains)
        }
    }
}
