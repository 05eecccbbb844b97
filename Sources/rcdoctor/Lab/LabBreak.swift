import ArgumentParser
import Lab

/// `rcdoctor lab break FAULT`.
struct LabBreak: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "break",
        abstract: "Inject a fault. rcdoctor lab list names them all.",
        discussion: """
              rcdoctor lab break masterauth-missing
            """
    )

    @OptionGroup var lab: LabOptions

    @Argument(help: "Name of the fault, for example masterauth-missing.", completion: Completions.faults)
    var fault: String

    @Option(help: ArgumentHelp("The host to break, in a lab of hosts (default: 2).", valueName: "number"))
    var host: Int?

    func run() async throws {
        try await LabConsole.run {
            if let hosts = LabHosts.open(lab.folder) {
                let fault = try HostFault.named(fault)
                try await hosts.inject(fault, on: host ?? 2)
                print("\(fault.name): \(fault.summary)")
                return print(LabConsole.hint(hosts))
            }
            let fault = try LabFaults.named(fault)
            let lab = try lab.open()
            try await fault.inject(into: LabCluster.read(lab) { print($0) })
            print("\n\(fault.name): \(fault.summary)")
            print(await LabConsole.hint(lab))
        }
    }
}
