import CommandSupport
import Foundation
import TestSupport
import Testing

/// The rules of this project, checked as an operator checks others.
@Suite struct RuleDirectoryTests {
    @Test("every rule passes its own tests and all checks")
    func checked() async throws {
        let directory = try TemporaryDirectory("rules")
        defer { directory.remove() }
        let rules = try ProjectDirectory.url().appending(path: "rules").path
        let check = try await directory.run(["rules", "check", rules])
        #expect(check.exit == 0, "\(check.text)")
    }
}
