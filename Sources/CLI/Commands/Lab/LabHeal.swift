import ArgumentParser
import Lab

/// `rcdoctor lab heal`.
struct LabHeal: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "heal",
        abstract: "Undo injected settings and load, and start or unfreeze servers.",
        discussion: """
            Use rcdoctor fix for any problems that remain in the cluster.
            """
    )

    @OptionGroup var lab: LabOptions

    func run() async throws {
        try await LabConsole.run {
            let broken = try lab.open()
            let lines = try await broken.healBeforeRestart()
            for line in lines { Output.line(line) }
            let start = try await Lab.start(in: lab.directory)
            for port in start.resumed { Output.line("127.0.0.1:\(port)  resumed (kill -CONT)") }
            for port in start.started { Output.line("127.0.0.1:\(port)  started") }
            if start.resumed.isEmpty, start.started.isEmpty, lines.isEmpty {
                Output.line("all six servers are running. For any remaining problems: rcdoctor fix")
            }
        }
    }
}
