import Foundation
import RuleFormat

/// Reads every rule file below a directory and writes their archives as the string constants of one Swift file.
///
/// Run by the EmbedRules plugin.
@main
struct RuleEmbedder {
    static func main() {
        let arguments = CommandLine.arguments
        guard arguments.count == 3 else { fail("usage: RuleEmbedder RULES-FOLDER OUTPUT.swift") }
        do {
            let directory = URL(fileURLWithPath: arguments[1])
            let files = try FileManager.default.subpathsOfDirectory(atPath: directory.path)
                .filter { $0.hasSuffix(".yaml") }
                .sorted()
            var problems: [RuleFileError] = []
            var rules: [Rule] = []
            var dependencies = Dependencies(needs: [:])
            var examples: [String: RuleExample] = [:]
            var texts: [String: RuleTexts] = [:]
            var symptoms: [String: String] = [:]
            for file in files {
                let kind = RuleFileKind(file)
                if kind == .tests { continue }
                let path = directory.appending(path: file)
                let text = try String(contentsOf: path, encoding: .utf8)
                if kind == .symptoms {
                    symptoms[file] = text
                    continue
                }
                do throws(InvalidRulesError) {
                    if kind == .dependencies {
                        dependencies = try Dependencies(text, file: path.path)
                        continue
                    }
                    if case .texts = kind {
                        let area = file.prefix { $0 != "/" }
                        for (name, words) in try TextsReader.read(text, file: path.path).texts {
                            texts["\(area)/\(name)"] = words
                        }
                        continue
                    }
                    let read = try RuleReader.read(text, id: String(file.dropLast(5)), file: path.path)
                    rules.append(read.rule)
                    let testsPath = RuleFileKind.testsPath(ofRule: path.path)
                    guard let tests = try? String(contentsOfFile: testsPath, encoding: .utf8) else {
                        fail("\(testsPath): error: the tests of the rule are missing or unreadable")
                    }
                    examples[read.rule.id] = try RuleExample(
                        RuleReader.readTests(tests, of: read, file: testsPath).tests
                    )
                } catch {
                    problems += error.problems
                }
            }
            guard problems.isEmpty else { fail(InvalidRulesError(problems: problems).description) }
            let archives: KeyValuePairs = [
                "rules": RuleArchive.text(of: rules.map(dependencies.completing).map(addingTableUsage)),
                "ids": RuleArchive.text(of: rules.map(\.id)),
                "dependencies": RuleArchive.text(of: dependencies),
                "chineseTexts": RuleArchive.text(of: texts),
                "examples": RuleArchive.text(of: examples),
                "symptoms": RuleArchive.text(of: symptoms),
            ]
            let constants = archives.map { "    static let \($0): StaticString = \($1.debugDescription)\n" }
            let source = "// Generated from rules/**/*.yaml. Do not edit.\nenum Archives {\n\(constants.joined())}\n"
            // Most edits of tests change no example, and then need no compilation.
            if (try? String(contentsOfFile: arguments[2], encoding: .utf8)) == source { return }
            try source.write(toFile: arguments[2], atomically: true, encoding: .utf8)
        } catch {
            fail("cannot embed the rules below \(arguments[1]): \(error)")
        }
    }

    /// Notes which tables each query reads, so that no scan has to find that out.
    private static func addingTableUsage(to rule: Rule) -> Rule {
        var rule = rule
        rule.tableUsage = TableUsage(rule)
        for (index, part) in rule.cases.enumerated() where part.sql != nil {
            rule.cases[index].tableUsage = TableUsage(rule.applying(part.name))
        }
        return rule
    }

    private static func fail(_ message: String) -> Never {
        FileHandle.standardError.write(Data((message + "\n").utf8))
        exit(1)
    }
}
