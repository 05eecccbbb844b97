import ArgumentParser
import Lab

/// The test equipment that is not part of rcdoctor; `make dev-tool` builds it.
@main
struct DevTool: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rcdoctor-dev",
        abstract: "Faults, simulated hosts and measurements for the development of rcdoctor.",
        subcommands: [
            FaultsCommand.self, HostsCommand.self, FaultBench.self, RulesMutate.self, RuleCost.self, RuleTimes.self,
            CaptureBench.self,
        ]
    )
}

/// Selects a lab, as `rcdoctor lab --dir` does.
struct LabLocation: ParsableArguments {
    @Option(name: .customLong("dir"), help: "The lab's directory (default: that of rcdoctor lab).")
    var path: String?

    var directory: LabDirectory { path.map { LabDirectory($0) } ?? .standard() }
}
