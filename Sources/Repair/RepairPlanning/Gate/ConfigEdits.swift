import Examination
import Facts
import GRDB
import Localization
import Platform

/// Lines of config files that their running servers have not loaded, and that CONFIG REWRITE would replace.
struct ConfigEdits {
    private var seen: Set<String> = []
    private var edits: [String: [(name: String, place: String)]] = [:]
    private let language: Language

    /// If the facts can't be read, no file counts as seen.
    init(_ examination: Examination) {
        language = examination.language
        // A file that is older than its server was loaded as it is.
        let sql = """
            SELECT r.node, d.name, d.file || ':' || d.line AS place FROM runs_from AS r
            JOIN config_file AS f ON f.file = r.origin AND f.node = r.node
            LEFT JOIN config_difference AS d ON d.node = r.node AND d.file = r.origin AND d.lost_on_restart IS NULL
            """
        let rows = withWarningOnFailure("config files can't be checked for edits that CONFIG REWRITE would erase") {
            try examination.store.read { db in
                try Row.fetchAll(db, sql: sql).map {
                    (node: $0[0] as String, name: $0[1] as String?, place: $0[2] as String?)
                }
            }
        }
        for row in rows ?? [] {
            seen.insert(row.node)
            if let name = row.name, let place = row.place { edits[row.node, default: []].append((name, place)) }
        }
    }

    func hasReadFile(of node: String) -> Bool { seen.contains(node) }

    /// Why the node's file must not be rewritten; nil if it has no pending edits other than to `settings`.
    func objection(toRewriting node: String, except settings: Set<String>) -> String? {
        let others = (edits[node] ?? []).filter { !settings.contains($0.name) }
        guard !others.isEmpty else { return nil }
        let list = others.map { "\($0.name) (\($0.place))" }.joined(separator: ", ")
        return language.localized(
            """
            The config file of \(node) is not rewritten: that would erase \(list), which may be waiting for a \
            restart. Add the changed settings to the file by hand.
            """
        )
    }
}
