import ArgumentParser
import Lab

/// `rcdoctor lab verify N`.
struct LabVerify: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Check the keys from lab write. Exit status 1 if any are missing."
    )

    @OptionGroup var lab: LabOptions

    @Argument(help: "Number of keys, starting at lab:1.")
    var count: Int

    func validate() throws {
        guard (1...1_000_000).contains(count) else { throw ValidationError("the count must be from 1 to 1000000.") }
    }

    func run() async throws {
        try await LabConsole.run {
            let tally = try await LabKeys(LabCluster.read(lab.open())).verify(count)
            Output.line("found \(tally.good) of \(count) keys\(tally.reasons)")
            if tally.good < count { throw ExitCode(1) }
        }
    }
}

extension LabKeys.Tally {
    /// For example ` (12 CLUSTERDOWN)`; empty when nothing failed.
    var reasons: String {
        let texts = failures.sorted { $0.key < $1.key }.map { "\($0.value) \($0.key)" }
        return texts.isEmpty ? "" : " (\(texts.joined(separator: ", ")))"
    }
}
