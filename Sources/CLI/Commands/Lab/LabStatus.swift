import ArgumentParser
import ClusterModel
import Lab

/// `rcdoctor lab status`.
struct LabStatus: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show the state of each server."
    )

    @OptionGroup var lab: LabOptions

    func run() async throws {
        try await LabConsole.run {
            let rows = try await lab.open().status().map(row)
            Output.line(LabConsole.table([["port", "pid", "state", "role", "link", "cluster_state"]] + rows))
        }
    }

    private func row(_ node: LabNodeStatus) -> [String] {
        [
            "\(node.port)",
            node.pid.map { "\($0)" } ?? "-",
            node.condition.rawValue,
            node.role?.rawValue ?? "-",
            node.linkIsUp.map { $0 ? "up" : "down" } ?? "-",
            node.clusterState ?? "-",
        ]
    }
}
