/// A test of a rule: facts given, findings expected.
package struct RuleTest: Sendable, Hashable {
    package var name: String
    /// Table name and its rows, column by column.
    package var given: [GivenTable]
    /// Each finding must contain these columns; the number of findings must agree.
    package var expect: [[String: RuleScalar]]
    /// Parameter overrides.
    package var parameters: [String: RuleScalar] = [:]
    /// Line of the test in its file.
    package var line: Int
}

/// Rows of one table, given to a test.
package struct GivenTable: Sendable, Hashable {
    package var table: String
    package var rows: [[String: RuleScalar]]
}

/// A cell in a rule test.
package enum RuleScalar: Sendable, Hashable {
    case null
    case integer(Int64)
    case real(Double)
    case text(String)
}

/// A rule file as read: the rule, its tests, and where in the file everything is.
package struct RuleFile: Sendable, Hashable {
    package var rule: Rule
    package var tests: [RuleTest]
    package var source: RuleSource
    /// The file with the tests: `NAME.tests.yaml`, unless a custom rule contains its tests.
    package var testSource: RuleSource

    /// One variant of the file for each query of its rule.
    package var queries: [RuleFile] { rule.queries.map { applying($0.queryName) } }

    /// Returns the file with the overrides of the named case applied to its rule and source positions.
    package func applying(_ name: String?) -> RuleFile {
        guard let name else { return self }
        var file = self
        file.rule = rule.applying(name)
        file.source.cases.insert(name, at: 0)
        return file
    }
}
