import Foundation
package import Testing

/// Which tests run: the value of RCDOCTOR_TEST_LEVEL, which `scripts/test` sets.
enum TestLevel: String {
    /// `make test`, and the default: the unit tests, and `ServerTests`.
    case quick
    /// `make integration`: `IntegrationTests`, and the slow suites among the unit tests.
    case integration
    case all

    static let current = ProcessInfo.processInfo.environment["RCDOCTOR_TEST_LEVEL"].flatMap(Self.init) ?? .quick
}

/// Leaves tests to `make integration`, unless they are in `ServerTests`.
package struct IntegrationTrait: SuiteTrait, TestTrait {
    package var isRecursive: Bool { true }

    package func prepare(for test: Test) async throws {
        guard !test.isSuite else { return }
        let level: TestLevel = test.id.moduleName == "ServerTests" ? .quick : .integration
        // swift-testing 6.3 can't filter by tag or trait.
        let names = [test.id.moduleName] + test.id.nameComponents
        guard level == .quick || names.contains(where: { $0.contains("Integration") }) else {
            throw TestError("`make integration` would miss \(test.name): put Integration into the name of its suite")
        }
        let target = level == .quick ? "test" : "integration"
        try await ConditionTrait.enabled(if: [level, .all].contains(.current), "run by `make \(target)`")
            .prepare(for: test)
    }
}

extension Trait where Self == IntegrationTrait {
    /// For a suite among the unit tests that is slow or needs a tool; `.scheduled` implies it.
    package static var integration: Self { IntegrationTrait() }
}

/// A part of the cases of a slow test: a fixed sample for `make test`, or the rest for `make integration`.
package enum CaseSelection: Sendable {
    case sample, rest

    /// The sample is every fifth case.
    package func includes(index: Int) -> Bool { index.isMultiple(of: 5) == (self == .sample) }

    package func of<Case>(_ cases: [Case]) -> [Case] { cases.indices.filter(includes).map { cases[$0] } }
}
