/// How the servers of a deployment are organized.
package enum Topology: String, Sendable, Hashable, CaseIterable {
    /// Redis Cluster or Valkey Cluster.
    case cluster
    /// A server alone, or a master with replicas, with or without Sentinels.
    case replication
}

/// One fault: one file below `rules/`, with an SQL query whose rows are findings.
///
/// Rows carry data; all text is in templates with named placeholders such as `{replica:node}`. The format is described
/// in docs/internals/writing-rules.md.
package struct Rule: Sendable, Hashable {
    /// `<area>/<name>`, the same as the file's path.
    package var id: String
    package var title = ""
    package var severity = Severity.notice
    /// Nil for a custom rule that does not say, which counts as an observation.
    package var basis: Basis?
    /// The template for what an inference rests on.
    package var restsOn: String?
    /// Server versions that it applies to, such as `>=3.0`.
    package var applies = ">=3.0"
    /// The topology that the rule applies to; nil for any topology that fills its tables.
    package var topology: Topology?
    /// Result columns that identify a finding between two runs.
    package var key: [String] = []
    /// The result columns that identify what is affected: nodes, a shard, slots or a link.
    package var subjects: [RuleSubject] = []
    /// The delay in milliseconds before a second scan, which must return the same row.
    package var confirmMilliseconds: Int?
    /// Numbers and texts that its query uses as `:name`, and that the settings of an operator may change.
    package var parameters: [RuleParameter] = []
    /// The query as written in the file; empty if only its cases have queries.
    package var sql = ""
    /// Tables that the query can do without, besides those that it joins with LEFT JOIN.
    package var optionalTables: [String] = []
    package var tables: [RuleTable] = []
    package var cases: [RuleCase] = []
    /// The name of the case that `sql` comes from; nil for the rule's own query.
    package var queryName: String?
    /// The template that describes the observation.
    package var message = ""
    /// The template for the cause; nil if the rule names none, or if the observation is the fault itself.
    package var cause: String?
    package var impact = ""
    package var explain = ""
    /// The functions (see `Dependencies`) that fail because of this fault.
    package var breaks: [String] = []
    /// The functions and the ids of rules whose failures or findings follow only sometimes, and so need a witness.
    package var mayCause: [String] = []
    /// The witnesses that a cause needs, for the functions under `symptomOf` that fail by degrees.
    package var neededWitnesses: [String: [WitnessKind]] = [:]
    /// The functions whose failure, whatever its cause, produces this finding.
    package var symptomOf: [String] = []
    /// Whether its findings describe an effect with many possible causes, and so are never called the root cause.
    package var isSymptom = false
    /// Something unusual that may be harmless: reported only with a consequence that nothing else explains.
    package var isSuspect = false
    /// Reported only if no other finding covers the same observation.
    package var isFallback = false
    /// Whether its findings say that data has been lost or may be lost; a short report never omits that warning.
    package var warnsOfDataLoss = false
    /// The work that is refused while the rule has a finding.
    package var blocks: [BlockedWork] = []
    /// The obstacles in the table `outlook` that its findings report.
    package var obstacles: [String] = []
    /// Whether files alone prove its findings; nil if the tables that its query reads decide that.
    package var isProvedByFiles: Bool?
    /// Whether a finding about the running state also holds for stopped nodes, once they start from their files.
    package var predictsStartup = false
    /// Ids of rules whose findings on the same subject are consequences of this one, whatever `breaks` says.
    package var explains: [String] = []
    /// Templates for the settings or error codes that a finding concerns; a cause and its consequence must share one.
    package var topics: [String] = []
    /// An operator has set the severity, so a `severity` column does not change it.
    package var hasFixedSeverity = false
    package var harm = Harm.now
    /// A non-NULL `client_effect` column overrides this value.
    package var clientEffect = ClientEffect.unproved
    package var evidence: [RuleEvidence] = []
    package var falsePositives: [String] = []
    package var references: [String] = []
    package var fixes: [RuleFix] = []
    package var fixKind = FixKind.choice
    /// The tables that its query reads, precomputed for checked rules; nil for a rule just read from a file.
    package var tableUsage: TableUsage?
    /// Whether the rule is an operator's custom rule; such rules get less time and memory than stock rules.
    package var isCustom: Bool { customFile != nil }
    /// The path of the file that a custom rule was read from; nil for a stock rule.
    package var customFile: String?
    /// The language of its texts.
    package var languageCode = "en"
    /// For the English templates of evidence that rcdoctor words itself, those in the language of its texts.
    package var evidenceTranslations: [String: String] = [:]
    /// For a column that holds codes, the template that a placeholder prints for each code.
    package var words: [String: [String: String]] = [:]

    /// - Parameter parts: the file's top-level values for the keys that a case can override.
    package init(id: String, parts: RuleCase = RuleCase("")) {
        self.id = id
        replace(with: parts)
    }
}

extension Rule {
    /// The result column that selects a case.
    package static let caseColumn = "case"

    /// One variant of the rule for each of its queries.
    package var queries: [Rule] {
        (sql.isEmpty ? [] : [self]) + cases.filter { $0.sql != nil }.map { applying($0.name) }
    }

    /// The rule with only some of its queries; nil if none is left.
    package func keepingQueries(where isWanted: (Rule) -> Bool) -> Rule? {
        var rule = self
        if !sql.isEmpty, !isWanted(self) { rule.sql = "" }
        rule.cases.removeAll { $0.sql != nil && !isWanted(applying($0.name)) }
        return rule.sql.isEmpty && rule.cases.allSatisfy { $0.sql == nil } ? nil : rule
    }

    /// Returns the rule with the overrides of the named case applied; unchanged if there is no such case.
    package func applying(_ name: String?) -> Rule {
        guard let new = cases.first(where: { $0.name == name }) else { return self }
        var rule = self
        rule.replace(with: new)
        if new.sql != nil { rule.queryName = name }
        return rule
    }

    /// The rule's parameters, then those of its cases, each described with its case; a name may occur in both.
    package var allParameters: [RuleParameter] {
        var all = parameters
        for part in cases {
            for var parameter in part.parameters {
                parameter.meaning += " (only in the case '\(part.name)')"
                all.append(parameter)
            }
        }
        return all
    }

    /// The rule with other values for parameters, wherever they are declared; unknown names are ignored.
    package func setting(parameters values: [String: RuleScalar]) -> Rule {
        func set(_ parameters: inout [RuleParameter]) {
            for (index, parameter) in parameters.enumerated() {
                parameters[index].value = values[parameter.name] ?? parameter.value
            }
        }
        var rule = self
        set(&rule.parameters)
        for index in cases.indices { set(&rule.cases[index].parameters) }
        return rule
    }

    private mutating func replace(with new: RuleCase) {
        if let sql = new.sql {
            self.sql = sql
            tableUsage = new.tableUsage
            optionalTables = new.optionalTables
            confirmMilliseconds = nil
        }
        parameters = parameters.filter { own in !new.parameters.contains { $0.name == own.name } } + new.parameters
        title = new.title ?? title
        severity = hasFixedSeverity ? severity : new.severity ?? severity
        restsOn = new.restsOn ?? (new.basis == nil ? restsOn : nil)
        basis = new.basis ?? basis
        harm = new.harm ?? harm
        clientEffect = new.clientEffect ?? clientEffect
        topology = new.topology ?? topology
        key = new.key ?? key
        subjects = new.subjects ?? subjects
        confirmMilliseconds = new.confirmMilliseconds ?? confirmMilliseconds
        // A case that overrides the message does not inherit the cause.
        cause = new.cause ?? (new.message == nil ? cause : nil)
        message = new.message ?? message
        impact = new.impact ?? impact
        breaks = new.breaks ?? breaks
        mayCause = new.mayCause ?? mayCause
        blocks = new.blocks ?? blocks
        symptomOf = new.symptomOf ?? symptomOf
        isSymptom = new.isSymptom ?? isSymptom
        isSuspect = new.isSuspect ?? isSuspect
        explains = new.explains ?? explains
        topics = new.topics ?? topics
        evidence = new.evidence ?? evidence
        fixes = new.fixes ?? fixes
        fixKind = new.fixKind ?? fixKind
    }

    /// The SQL to prepare: the query, preceded by the rule's constant tables in a WITH clause.
    package var statement: String {
        guard !tables.isEmpty else { return sql }
        let definitions = "WITH " + tables.map(\.definition).joined(separator: ", ")
        let keywords = SQLTokens(sql, limit: 2).all.prefix { $0.isWord("WITH") || $0.isWord("RECURSIVE") }
        guard let first = keywords.first, let last = keywords.last else { return definitions + " " + sql }
        // Pad the comma to the width of WITH, so that all offsets shift by the same amount.
        let bytes = Array(sql.utf8)
        let comma = Array(("," + String(repeating: " ", count: last.end - first.start - 1)).utf8)
        return definitions
            + String(decoding: bytes[..<first.start] + comma + bytes[last.end...], as: UTF8.self)
    }
}
