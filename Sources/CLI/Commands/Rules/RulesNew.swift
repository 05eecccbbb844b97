import ArgumentParser
import Foundation
import Platform
import RuleFormat
import RuleLoading
import Rules

struct RulesNew: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "new",
        abstract: "Create a rule and its tests from a working template.",
        discussion: """
              rcdoctor rules new ours/slow-answers
              rcdoctor rules check
            """
    )

    @Argument(help: ArgumentHelp("The new rule, e.g. clients/too-many-idle.", valueName: "area/name"))
    var id: String

    @Option(help: ArgumentHelp("The rules directory.", valueName: "directory"), completion: .directory)
    var dir = "rules"

    func run() throws {
        guard let text = RuleSkeleton.text(for: id) else {
            throw CommandError(
                .usage,
                "'\(id)' is not a valid rule ID. Use area/name, with lowercase letters, digits and hyphens."
            )
        }
        let file = URL(fileURLWithPath: dir).appending(path: "\(id).yaml")
        let testsPath = RuleFileKind.testsPath(ofRule: file.path)
        if let existing = [file.path, testsPath].first(where: FileManager.default.fileExists) {
            throw CommandError(.usage, "\(existing) already exists")
        }
        do {
            try SafeFile.createDirectory(file.deletingLastPathComponent().path, mode: 0o777)
            try SafeFile.write(Data(text.utf8), to: file.path)
            try SafeFile.write(Data(RuleSkeleton.tests.utf8), to: testsPath)
        } catch {
            throw CommandError(.unreadableInput, "cannot write \(file.path): \(SystemReason.of(error))")
        }
        Output.result("wrote \(file.path)\nwrote \(testsPath)\n")
        if StockRules.all.contains(where: { $0.id == id }) {
            Output.error("rcdoctor: \(id) is a built-in rule. With --rules, this file overrides it.")
        }
        Output.result("next: rcdoctor rules check \(file.path)\n      rcdoctor scan HOST:PORT --rules \(dir)\n")
    }
}
