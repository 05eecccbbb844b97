import Foundation
import TestSupport
import Testing

/// The rules of this project, checked as an operator checks others; `make scale` does it on 1000 nodes.
@Suite(.scheduled) struct RuleFolderTests {
    @Test("every rule passes its own tests and all checks", .tags(.quick))
    func checked() async throws {
        let folder = try TemporaryFolder("rules")
        defer { folder.remove() }
        let rules = try ProjectFolder.url().appending(path: "rules").path
        let check = try await folder.doctor(["rules", "check", "--nodes", "6", rules])
        #expect(check.exit == 0, "\(check.text)")
    }
}
