import Foundation
package import Testing

/// Which tests run: the value of RCDOCTOR_TEST_LEVEL, which `scripts/test` sets.
enum TestLevel: String {
    /// `make test`, and the default: the unit tests with a sample of each ``Sweep``, and `ServerTests`.
    case quick
    /// `make integration`: also `IntegrationTests`, the unit tests that need tools, and all cases of each sweep.
    case all

    static let current = ProcessInfo.processInfo.environment["RCDOCTOR_TEST_LEVEL"].flatMap(Self.init) ?? .quick
}

extension Trait where Self == ConditionTrait {
    /// Leaves a unit test or suite that is slow or needs a tool to `make integration`.
    package static var integration: Self { .enabled(if: TestLevel.current == .all, "run by `make integration`") }
}

/// The cases of a slow test: a fixed sample in `make test`, and all of them in `make integration`.
package enum Sweep {
    /// - Parameter sample: by default, every tenth case, beginning with the first.
    package static func of<Case>(_ cases: [Case], sample: [Case]? = nil) -> [Case] {
        guard TestLevel.current == .quick else { return cases }
        return sample ?? stride(from: 0, to: cases.count, by: 10).map { cases[$0] }
    }
}
