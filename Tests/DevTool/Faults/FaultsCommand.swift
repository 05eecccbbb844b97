import ArgumentParser
import Lab

struct FaultsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lab",
        abstract: "Inject any fault into the cluster of rcdoctor lab up.",
        subcommands: [List.self, Break.self, Heal.self, LabHelper.self]
    )

    struct List: ParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List the faults.")

        func run() {
            for fault in LabFaults.all { print("\(fault.name)  \(fault.summary)") }
        }
    }

    struct Break: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Inject a fault, and print its steps.")

        @OptionGroup var location: LabLocation
        @Argument(help: "The name of the fault.") var fault: String

        func run() async throws {
            let cluster = await LabCluster.read(try Lab.open(location.directory)) { print($0) }
            try await LabFaults.all.named(fault).inject(into: cluster)
        }
    }

    struct Heal: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Like rcdoctor lab heal, but also stop background processes and lift resource limits."
        )

        @OptionGroup var location: LabLocation

        func run() async throws {
            let lab = try Lab.open(location.directory)
            print("background processes to stop: \(lab.helpers.count)")
            await lab.killHelpers()
            for port in lab.ports.all { await ServerLimit.raise(lab.process(port)) }
            for line in try await lab.heal() { print(line) }
        }
    }
}
