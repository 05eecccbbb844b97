import ArgumentParser
import Lab

/// `rcdoctor lab break FAULT`.
struct LabBreak: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "break",
        abstract: "Inject a fault. See rcdoctor lab list for the names.",
        discussion: """
              rcdoctor lab break masterauth-missing
            """
    )

    @OptionGroup var lab: LabOptions

    @Argument(help: "Name of the fault, for example masterauth-missing.", completion: Completions.faults)
    var fault: String

    func run() async throws {
        try await LabConsole.run {
            let fault = try PracticeFaults.all.named(fault)
            let lab = try lab.open()
            try await fault.inject(into: LabCluster.read(lab) { Output.line($0) })
            Output.line("\n\(fault.name): \(fault.summary)")
            Output.line(await LabConsole.hint(lab))
        }
    }
}
