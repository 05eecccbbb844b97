import ArgumentParser
import Lab

/// `rcdoctor lab list`.
struct LabList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the faults that lab break can inject."
    )

    func run() async throws {
        Output.line(LabConsole.table(LabFaults.all.map { [$0.name, $0.summary] }))
        Output.line("\nIn a multi-host lab (rcdoctor lab up --hosts 6):\n")
        Output.line(LabConsole.table(HostFault.all.map { [$0.name, $0.summary] }))
    }
}
