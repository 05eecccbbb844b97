import ClusterModel
import TestSupport
import Testing

@testable import Commands

@Suite struct DocumentationTests {
    @Test("the command lines in the documentation are valid, including those that no test can run")
    func commandLines() throws {
        let documents = try ProjectDirectory.files(below: "docs", ending: ".md").map { "docs/\($0)" }
        var count = 0
        for page in Sweep.of(["README.md", "README.zh-CN.md"] + documents) {
            for line in try ProjectDirectory.text(page).replacing("\\\n", with: "").split(separator: "\n") {
                guard line.contains("rcdoctor "),
                    let command = line.wholeMatch(of: /(?:\$ | {4})(?:sudo |.* \| )?rcdoctor (.*?)(?: +[#|>&].*)?/)
                else { continue }
                let arguments = try #require(ArgumentSplitter.arguments(in: String(command.1)), "\(page): \(line)")
                #expect(throws: Never.self, "\(page): \(line)") { _ = try Suggestion.parseCommand(arguments) }
                count += 1
            }
        }
        #expect(count > 0)
    }
}
