import ArgumentParser
import Examination
import RepairPlanning

struct SpreadCommand: MaintenanceCommand {
    static let configuration = CommandConfiguration(
        commandName: "spread",
        abstract: "Spread the masters of a cluster evenly over its hosts.",
        discussion: """
              rcdoctor spread 10.0.0.11:7000                      dry run
              rcdoctor spread 10.0.0.11:7000 --apply
              rcdoctor spread 10.0.0.11:7000 --apply --wait 10m   after a restart

            Replicas are promoted by coordinated failovers, and no slot is migrated. All
            nodes must be running and synced. To go back, use rcdoctor fix --undo.

            \(exitStatusHelp)
            """
    )
    static let operandNames: [String] = []

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags
    @OptionGroup(title: "Report") var flags: ReportFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags
    @OptionGroup var options: MaintenanceFlags

    @Argument(help: ArgumentHelp("A node, or the name of a cluster.", valueName: "target"))
    var arguments: [String] = []

    func maintenance(for operands: [String], in examination: Examination) -> Maintenance { .spread }
}
