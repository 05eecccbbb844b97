import ClusterModel
import Facts
import GRDB
import Localization
import RuleFormat
import Rules

/// Collects what an expert would look at when no rule names the cause of a symptom; see docs/internals/causes.md.
struct ClueFinder {
    private static let maxOtherFindings = 3

    private let db: Database
    private let labels: NodeLabels
    private let language: Language
    /// The texts that the report shows anyway.
    private let quotations: [String]
    private let isPasted: Bool

    /// - Parameter shown: the problems whose first evidence the report prints.
    init(db: Database, labels: NodeLabels, language: Language, shown: [Problem]) throws {
        self.db = db
        self.labels = labels
        self.language = language
        quotations = shown.compactMap(\.findings.first).flatMap { [$0.message] + $0.mainEvidence.map(\.text) }
        isPasted = try String.fetchOne(db, sql: "SELECT kind FROM run") == "pasted"
    }

    /// Gives each problem with an unknown cause its clues; a clue belongs to the first problem that it concerns.
    static func addClues(to problems: inout [Problem], from store: FactStore, labels: NodeLabels) throws {
        var listed: Set<Clue> = []
        let errors = problems.filter { $0.severity >= .error }
        let all = problems.flatMap { $0.findings + $0.consequences }
        for (index, problem) in problems.enumerated() where problem.isUnexplained && problem.severity >= .warning {
            let rivalIDs = problem.findings.flatMap(\.possibleCauseIDs)
            let rivals = all.filter { rivalIDs.contains($0.id) }.map(\.rule.id).withoutDuplicates
            let others = problems.filter { !$0.isUnexplained && !$0.isAdvisory && !rivals.contains($0.rule.id) }
            let language = problem.rule.language
            let clues = try store.read { db in
                try ClueFinder(db: db, labels: labels, language: language, shown: errors + [problem])
                    .clues(for: problem, beside: others)
            }
            let text = language.localized("Possible causes, without evidence of a link: \(language.list(rivals))")
            let possible = rivals.isEmpty ? [] : [Clue(.finding, text: text)]
            problems[index].clues = Array(
                (possible + selection(of: clues.filter { !listed.contains($0) })).prefix(Clue.limit)
            )
            listed.formUnion(clues)
        }
    }

    /// The first clue of each kind, then the second of each, and so on, so that no kind displaces the others.
    static func selection(of clues: [Clue]) -> [Clue] {
        let byKind = Clue.Kind.allCases.map { kind in clues.filter { $0.kind == kind } }
        let alternating = (0..<Clue.limit).flatMap { round in byKind.compactMap { $0.dropFirst(round).first } }
        return Array(alternating.prefix(Clue.limit))
    }

    /// The clues about some nodes, the most telling of each kind first.
    ///
    /// - Parameter scope: the addresses of the nodes; nil for all nodes.
    func clues(about scope: Set<String>?) throws -> [Clue] {
        func isInScope(_ node: String) -> Bool { scope?.contains(node) ?? true }
        // The report of a pasted log lists its events in order.
        let sources = ClueSource.all.filter { !isPasted || $0.kind != .event }
        var details: Set<String> = []
        var clues: [Clue] = []
        for source in sources {
            let rows = try Row.fetchAll(db, sql: source.sql).filter { row in
                let parties: [String?] = [row["node"], row["peer"]]
                return parties.compactMap(\.self).contains(where: isInScope)
            }
            for group in rows.grouped(by: { $0["detail"] as String? }) {
                guard let first = group.first, let detail: String = first["detail"] else { continue }
                // A log line may be an event, a warning and the error of a connection.
                let isQuotation = first.hasColumn("source")
                if isQuotation, isQuoted(detail) || !details.insert(detail).inserted { continue }
                let nodes = group.compactMap { $0["node"] as NodeName? }.withoutDuplicates
                let match = ClueSource.Match(nodes: list(nodes), detail: detail, row: first, language: language)
                let text = readable(source.describe(match))
                clues.append(Clue(source.kind, text: text, nodes: nodes, secondsAgo: first["ago"]))
            }
        }
        for group in try GoverningSettings(in: db, where: isInScope).groups() {
            let text = "\(list(group.nodes)): \(group.settings.joined(separator: ", "))"
            clues.append(Clue(.setting, text: readable(text), nodes: group.nodes))
        }
        return clues
    }

    private func clues(for problem: Problem, beside others: [Problem]) throws -> [Clue] {
        guard let scope = try scope(of: problem) else { return try clues(about: nil) }
        let neighbours = others.filter { other in
            other.findings.flatMap(\.nodes).contains { scope.contains($0.text) }
        }
        guard !neighbours.isEmpty else { return try clues(about: scope) }
        let rules = language.list(neighbours.prefix(Self.maxOtherFindings).map(\.rule.id))
        return try clues(about: scope) + [Clue(.finding, text: language.localized("Also on this shard: \(rules)"))]
    }

    /// The shards of a problem's nodes, with their Sentinels; nil if any node may be the cause.
    private func scope(of problem: Problem) throws -> Set<String>? {
        let concernsAllNodes = problem.findings.contains { finding in
            finding.nodes.isEmpty || finding.rule.key.isEmpty || finding.subjects.slots != nil
        }
        guard !concernsAllNodes else { return nil }
        let sql = """
            SELECT node, coalesce(master, node) AS master FROM member WHERE node IS NOT NULL
            UNION SELECT node, master FROM sentinel_master WHERE master IS NOT NULL
            """
        let members = try Row.fetchAll(db, sql: sql).map {
            (node: $0["node"] as String, master: $0["master"] as String)
        }
        let affected = Set(problem.findings.flatMap(\.nodes).map(\.text))
        let masters = Set(members.filter { affected.contains($0.node) }.map(\.master))
        return affected.union(masters).union(members.filter { masters.contains($0.master) }.map(\.node))
    }

    private func isQuoted(_ text: String) -> Bool { quotations.contains { $0.contains(text) } }

    private func list(_ nodes: [NodeName]) -> String { language.shortList(of: nodes.map(\.text)) }

    /// Labels the nodes, except in the quotation that follows a colon.
    private func readable(_ text: String) -> String { labels.applied(toError: text).withReadableServerNames }
}
