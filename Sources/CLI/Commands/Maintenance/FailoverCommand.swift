import ArgumentParser
import Examination
import RepairPlanning

struct FailoverCommand: MaintenanceCommand {
    static let configuration = CommandConfiguration(
        commandName: "failover",
        abstract: "Promote a replica in place of its running master.",
        discussion: """
              rcdoctor failover 10.0.0.11:7000 10.0.0.12:7000           dry run
              rcdoctor failover 10.0.0.11:7000 10.0.0.12:7000 --apply

            Writes are paused until the replica has caught up, so no acknowledged write is
            lost. To go back, use rcdoctor fix --undo. If the master is down, use
            rcdoctor fix instead.

            Sentinel chooses the replica itself. The failover is refused unless the other
            replicas have a higher replica-priority, or 0.

            \(exitStatusHelp)
            """
    )
    static let operandNames = ["REPLICA,..."]

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags
    @OptionGroup(title: "Report") var flags: ReportFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags
    @OptionGroup var options: MaintenanceFlags

    @Argument(
        help: ArgumentHelp(
            "Any node (omit if an option selects the cluster), followed by the replica's address, node ID or pod.",
            valueName: "target replica"
        )
    )
    var arguments: [String] = []

    func maintenance(for operands: [String], in examination: Examination) async throws -> Maintenance {
        .failover(try await NodeSelection(arguments: operands, in: examination))
    }
}
