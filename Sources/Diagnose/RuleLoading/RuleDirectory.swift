import Foundation
import Platform
package import RuleFormat

/// The rule files below a path.
package struct RuleDirectory {
    package struct File: Sendable {
        let path: String
        let kind: RuleFileKind
        /// `<area>/<name>`, from the path: that of the rule, or of the texts.
        package let id: String

        init(_ path: URL) {
            self.path = path.path
            kind = RuleFileKind(path.path)
            let suffix = kind == .tests ? RuleFileKind.testsSuffix : ".yaml"
            let name = path.lastPathComponent.dropLast(suffix.count)
            id = "\(path.deletingLastPathComponent().lastPathComponent)/\(name)"
        }

        func text() throws -> String {
            try String(textFile: path)
        }

        /// Parses a rule file, and the tests beside it.
        package func ruleWithTests() throws -> RuleFile {
            let ruleFile = try RuleReader.read(text(), id: id, file: path)
            let testsPath = RuleFileKind.testsPath(ofRule: path)
            guard FileManager.default.fileExists(atPath: testsPath) else { return ruleFile }
            return try RuleReader.readTests(String(textFile: testsPath), of: ruleFile, file: testsPath)
        }
    }

    private let root: URL

    package init(_ path: String) {
        root = URL(fileURLWithPath: path)
    }

    /// The rules.
    package func files() throws -> [File] { try all().filter { $0.kind == .rule } }

    /// The tests of these rules.
    func tests() throws -> [File] { try all().filter { $0.kind == .tests } }

    /// The files of `rcdoctor why`.
    package func symptoms() throws -> [File] { try all().filter { $0.kind == .symptoms } }

    /// The translation files; their ids begin with the area.
    func texts() throws -> [File] {
        try all().filter { if case .texts = $0.kind { true } else { false } }
    }

    private func all() throws -> [File] {
        var isDirectory: ObjCBool = false
        guard FileManager.default.fileExists(atPath: root.path, isDirectory: &isDirectory) else {
            throw InputError("there is no rule file or directory \(root.path)")
        }
        guard isDirectory.boolValue else {
            // A rule comes with its tests, whichever of the two files is named.
            let stem = root.path.dropLast(File(root).kind == .tests ? RuleFileKind.testsSuffix.count : 5)
            let both = [URL(fileURLWithPath: "\(stem).yaml"), URL(fileURLWithPath: stem + RuleFileKind.testsSuffix)]
            let there = both.filter { FileManager.default.fileExists(atPath: $0.path) }
            return (there.contains { $0.path == root.path } ? there : [root]).map(File.init)
        }
        return try FileManager.default.subpathsOfDirectory(atPath: root.path).filter { $0.hasSuffix(".yaml") }.sorted()
            .map { File(root.appending(path: $0)) }
    }
}
