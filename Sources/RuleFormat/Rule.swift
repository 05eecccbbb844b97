/// How servers belong together.
package enum Topology: String, Sendable, Hashable, CaseIterable {
    /// Redis Cluster or Valkey Cluster.
    case cluster
    /// A server alone, or a master with replicas, with or without Sentinels.
    case replication
}

/// One rule: one file below `rules/`, one SQL query, whose rows are findings.
///
/// Rows carry data; all text is in templates with named placeholders such as `{replica:node}`.
package struct Rule: Sendable, Hashable {
    /// `<area>/<name>`, the same as the file's path.
    package var id: String
    package var title: String
    package var severity: Severity
    /// Server versions it applies to, e.g.
    ///
    /// `>=3.0`.
    package var applies: String
    /// The topology that it applies to; nil for whatever its tables are filled for.
    package var topology: Topology?
    /// Result columns that identify a finding between two runs.
    package var key: [String]
    /// Result columns with what it is about: nodes, a shard, slots, a link.
    package var subjects: [RuleSubject]
    /// The facts are collected a second time after this number of milliseconds, and the row must still be there.
    package var confirmMilliseconds: Int?
    /// Numbers and texts that its query uses as `:name`, and that the settings of an operator may change.
    package var parameters: [RuleParameter] = []
    package var sql: String
    package var message: String
    package var impact: String
    package var explain: String
    /// Ids of rules whose findings on the same subject are consequences of this one.
    package var explains: [String]
    /// Ids of former rules that this one replaced: settings, mutes and baselines may still name them.
    package var replaces: [String] = []
    /// Templates for the settings or error codes that it is about; a cause and its consequence must share one.
    package var topics: [String] = []
    /// An operator has set the severity, so a `severity` column does not change it.
    package var hasFixedSeverity = false
    package var harm = Harm.now
    package var evidence: [RuleEvidence]
    package var falsePositives: [String]
    package var references: [String]
    package var fixes: [RuleFix]
    /// What is known of its query beforehand, because `rules check` has seen it: nil for a rule just read from a file.
    package var reading: RuleReading?
    /// It comes from an operator's folder, not from the binary: it gets less time and memory.
    package var isUserMade = false
    /// The language of its texts.
    package var language = Language.english
    /// Translations of the text values in its rows.
    package var words: [String: String] = [:]

    package init(
        id: String,
        title: String,
        severity: Severity,
        applies: String,
        topology: Topology? = nil,
        key: [String],
        subjects: [RuleSubject],
        confirmMilliseconds: Int?,
        parameters: [RuleParameter] = [],
        sql: String,
        message: String,
        impact: String,
        explain: String,
        explains: [String],
        replaces: [String] = [],
        topics: [String] = [],
        harm: Harm = .now,
        evidence: [RuleEvidence],
        falsePositives: [String],
        references: [String],
        fixes: [RuleFix],
        reading: RuleReading? = nil
    ) {
        self.id = id
        self.title = title
        self.severity = severity
        self.applies = applies
        self.topology = topology
        self.key = key
        self.subjects = subjects
        self.confirmMilliseconds = confirmMilliseconds
        self.parameters = parameters
        self.sql = sql
        self.message = message
        self.impact = impact
        self.explain = explain
        self.explains = explains
        self.replaces = replaces
        self.topics = topics
        self.harm = harm
        self.evidence = evidence
        self.falsePositives = falsePositives
        self.references = references
        self.fixes = fixes
        self.reading = reading
    }
}
