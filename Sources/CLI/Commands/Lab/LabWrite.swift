import ArgumentParser
import Lab

/// `rcdoctor lab write N`.
struct LabWrite: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "write",
        abstract: "Write numbered keys that lab verify can check later."
    )

    @OptionGroup var lab: LabOptions

    @Argument(help: "Number of keys, starting at lab:1.")
    var count: Int

    func validate() throws {
        guard (1...1_000_000).contains(count) else { throw ValidationError("the count must be from 1 to 1000000.") }
    }

    func run() async throws {
        try await LabConsole.run {
            let tally = try await LabKeys(LabCluster.read(lab.open())).write(count)
            Output.line("wrote \(tally.good) of \(count) keys\(tally.reasons)")
            if tally.good < count { throw ExitCode(1) }
        }
    }
}
