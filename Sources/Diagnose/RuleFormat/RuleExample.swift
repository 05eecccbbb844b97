/// The facts of the first test in which a rule fires, from which `explain` builds its example finding.
package struct RuleExample: Sendable, Hashable {
    package var given: [GivenTable]
    package var parameters: [String: RuleScalar]

}

extension RuleExample {
    package init?(_ tests: [RuleTest]) {
        guard let test = tests.first(where: { !$0.expect.isEmpty }) else { return nil }
        given = test.given
        parameters = test.parameters
    }

}
