/// Where the evidence of a finding is quoted from.
package enum RuleEvidence: Sendable, Hashable {
    /// The line of INFO of the node in this column.
    case info(node: String, field: String)
    /// The CONFIG GET reply of the node in this column; a password is shown as set or not set.
    case config(node: String, name: String)
    /// A template filled from the row.
    case text(source: String, text: String)
}

/// What can be done about a finding.
package enum RuleFix: Sendable, Hashable {
    /// One command on one node.
    case command(RuleCommand)
    /// A procedure written in Swift, because steps depend on one another or on several nodes.
    case procedure(name: String, title: String, risk: Risk)
    /// What a person must do.
    case advice([AdviceStep])
}

extension Rule {
    /// The steps of all advice under `fix`.
    package var advice: [AdviceStep] {
        fixes.flatMap { if case .advice(let steps) = $0 { steps } else { [AdviceStep]() } }
    }
}

/// Whether a rule's `fix` runs by default or must be selected.
package enum FixKind: String, Sendable, CaseIterable {
    /// Fixes a current failure, or one that is certain at the next failover or restart; `--yes` runs it.
    case repair
    /// The current state may be intentional, so the fix runs only with `--only RULE`.
    case choice
}

/// A command of a repair, as templates.
package struct RuleCommand: Sendable, Hashable {
    package var title: String
    package var risk: Risk
    /// Result column with the node it runs on.
    package var node: String
    package var run: [String]
    package var undo: [String]
    package var resolvedWithinMilliseconds: Int?
    /// What is lost, if anything is.
    package var loses: String?

    package init(
        title: String,
        risk: Risk,
        node: String,
        run: [String],
        undo: [String],
        resolvedWithinMilliseconds: Int?,
        loses: String?
    ) {
        self.title = title
        self.risk = risk
        self.node = node
        self.run = run
        self.undo = undo
        self.resolvedWithinMilliseconds = resolvedWithinMilliseconds
        self.loses = loses
    }
}

/// Which tables the query of a rule reads.
package struct TableUsage: Sendable, Hashable {
    /// Tables that must be collected for an empty result to be meaningful: see `SQLTokens.optionalTables`.
    package var needed: [String]
    /// See `SQLTokens.rowSources`.
    package var rowSources: [[String]]
    /// Every table that it reads.
    package var tables: [String]

    package init(needed: [String], rowSources: [[String]], tables: [String]) {
        self.needed = needed
        self.rowSources = rowSources
        self.tables = tables
    }

    /// Whether the query may return a row although these tables have none.
    package func mayHaveRows(without emptyTables: Set<String>) -> Bool {
        rowSources.contains { emptyTables.isDisjoint(with: $0) }
    }

    package init(_ query: Rule) {
        let tokens = SQLTokens(query.statement)
        self.init(
            needed: tokens.requiredTables.subtracting(query.optionalTables).sorted(),
            rowSources: tokens.rowSources.map { $0.sorted() }.sorted { $0.lexicographicallyPrecedes($1) },
            tables: tokens.requiredTables.union(tokens.optionalTables).subtracting(tokens.commonTableExpressions.keys)
                .sorted()
        )
    }
}
