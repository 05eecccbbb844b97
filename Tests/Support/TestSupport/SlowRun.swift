import Foundation

/// A target of `make test-full` that runs tests or cases which both test levels leave out.
package enum SlowRun: String, Sendable {
    case variants, captures, scale, watched, procedures, hosts, restarts

    /// The value of RCDOCTOR_TEST_SLOW, which these targets set to their own name.
    package static let current = ProcessInfo.processInfo.environment["RCDOCTOR_TEST_SLOW"].flatMap(Self.init)

    /// The captures or faults to test: the value of RCDOCTOR_TEST_CASES, split at commas.
    package static let selectedCases =
        ProcessInfo.processInfo.environment["RCDOCTOR_TEST_CASES"]?.split(separator: ",").map(String.init) ?? []

    /// Whether the name begins with one of ``selectedCases``; true if none are selected.
    package static func includesCase(named name: String) -> Bool {
        selectedCases.isEmpty || selectedCases.contains(where: name.hasPrefix)
    }
}
