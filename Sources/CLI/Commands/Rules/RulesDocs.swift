import ArgumentParser
import ClusterModel
import Foundation
import Platform
import RuleCompiler
import RuleFormat
import RuleLoading

struct RulesDocs: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "docs",
        abstract: "Write the reference of all rules, README.md in their folder.",
        discussion: """
              rcdoctor rules docs rules
              rcdoctor rules docs --check rules
            """
    )

    @Argument(help: ArgumentHelp("The folder.", valueName: "folder"), completion: .directory)
    var folder = "rules"

    @Flag(help: "Write nothing. Exit with 1 if the reference is outdated.")
    var check = false

    func run() throws {
        let sources = try RuleSources(folder)
        guard sources.problems.isEmpty else {
            for problem in sources.problems { Output.result("\(problem)\n") }
            throw ExitCode(ExitStatus.findings.rawValue)
        }
        let rules = sources.files.map(\.rule)
        if check {
            guard let reference = sources.reference, !reference.isStale(rules) else {
                throw CommandError(
                    .findings,
                    "\(folder)/README.md is older than the rules. Update it: rcdoctor rules docs \(folder)"
                )
            }
            return
        }
        let file = URL(fileURLWithPath: folder).appending(path: "README.md")
        if FileManager.default.fileExists(atPath: file.path), sources.reference == nil {
            throw CommandError(.usage, "\(file.path) was written by somebody else; move it away first")
        }
        do {
            try SafeFile.write(Data(RuleReference.text(rules).utf8), to: file.path)
        } catch {
            throw CommandError(.unreadableInput, "cannot write \(file.path): \(SystemReason.of(error))")
        }
        Output.result("wrote \(file.path): \(rules.count) rules\n")
    }
}
