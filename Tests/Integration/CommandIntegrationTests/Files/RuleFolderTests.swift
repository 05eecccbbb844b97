import Foundation
import TestSupport
import Testing

/// The rules of this project, checked as an operator checks others.
@Suite(.scheduled) struct RuleFolderTests {
    @Test("every rule passes its own tests and all checks, also on a thousand nodes, and the reference is theirs")
    func checked() async throws {
        let folder = try TemporaryFolder("rules")
        defer { folder.remove() }
        let rules = try ProjectFolder.url().appending(path: "rules").path
        let check = try await folder.doctor(["rules", "check", rules])
        #expect(check.exit == 0, "\(check.text)")
    }
}
