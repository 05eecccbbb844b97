import Foundation
import TestSupport
import Testing

/// The rules of this project, checked as an operator checks others; `make scale` does it on 1000 nodes.
@Suite(.scheduled) struct RuleDirectoryTests {
    @Test("every rule passes its own tests and all checks", .tags(.quick))
    func checked() async throws {
        let directory = try TemporaryDirectory("rules")
        defer { directory.remove() }
        let rules = try ProjectDirectory.url().appending(path: "rules").path
        let check = try await directory.doctor(["rules", "check", "--nodes", "6", rules])
        #expect(check.exit == 0, "\(check.text)")
    }
}
