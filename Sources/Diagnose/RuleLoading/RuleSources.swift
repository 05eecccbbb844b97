import Foundation
import Platform
package import RuleFormat
import Rules

/// The parsed rule files below a path, and the errors of those that failed.
package struct RuleSources {
    package private(set) var files: [RuleFile] = []
    package private(set) var problems: [RuleFileError] = []
    package private(set) var brokenIDs: [String] = []
    /// Translation files, with their area.
    package private(set) var texts: [(area: String, file: RuleTextsFile)] = []
    package private(set) var brokenTranslationCount = 0
    /// The generated reference, if the directory has one.
    package let reference: RuleReferenceFile?

    package init(_ path: String) throws {
        let directory = RuleDirectory(path)
        reference = RuleReferenceFile(directory: path)
        for file in try directory.files() {
            do {
                files.append(try file.ruleWithTests())
            } catch let error as InvalidRulesError {
                problems += error.problems
                brokenIDs.append(file.id)
            }
        }
        let ruleIDs = Set(files.map(\.rule.id) + brokenIDs)
        if let orphan = try directory.tests().first(where: { !ruleIDs.contains($0.id) }) {
            throw InputError("\(orphan.path) contains tests, but the rule file is not in the same directory")
        }
        for file in try directory.texts() {
            do {
                let area = String(file.id.prefix { $0 != "/" })
                texts.append((area, try TextsReader.read(file.text(), file: file.path)))
            } catch let error as InvalidRulesError {
                problems += error.problems
                brokenTranslationCount += 1
            }
        }
    }
}

/// `README.md` of a directory of rules.
package struct RuleReferenceFile {
    let path: String
    private let text: String?

    /// Returns nil if the directory has no README.md that rcdoctor generated.
    init?(directory: String) {
        path = URL(fileURLWithPath: directory).appending(path: "README.md").path
        text = try? String(contentsOfFile: path, encoding: .utf8)
        guard text?.hasPrefix(RuleReference.marker) == true else { return nil }
    }

    package func isStale(_ rules: [Rule]) -> Bool { text != RuleReference.text(rules) }
}
