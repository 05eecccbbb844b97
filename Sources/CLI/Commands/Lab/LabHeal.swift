import ArgumentParser
import Lab

/// `rcdoctor lab heal`.
struct LabHeal: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "heal",
        abstract: "Undo injected settings, and start or unfreeze servers.",
        discussion: """
            Passwords, roles and slots are not restored. Use rcdoctor fix for any
            problems that remain in the cluster.
            """
    )

    @OptionGroup var lab: LabOptions

    func run() async throws {
        try await LabConsole.run {
            let lines = try await lab.open().heal()
            for line in lines { Output.line(line) }
            if lines.isEmpty {
                Output.line("all six servers are running. For any remaining problems: rcdoctor fix")
            }
        }
    }
}
