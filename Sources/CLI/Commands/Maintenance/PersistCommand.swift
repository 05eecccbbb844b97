import ArgumentParser
import Examination
import RepairPlanning

struct PersistCommand: MaintenanceCommand {
    static let configuration = CommandConfiguration(
        commandName: "persist",
        abstract: "Write the running settings and users of servers to their files.",
        discussion: """
              rcdoctor persist 10.0.0.11:7000 10.0.0.12:7001           dry run
              rcdoctor persist 10.0.0.11:7000 10.0.0.12:7001 --apply

            Use it after a CONFIG SET or ACL SETUSER that a restart must keep. Unlike a
            manual CONFIG REWRITE or ACL SAVE, it lets ok-to-stop see without access to the
            host that the change is saved. If rcdoctor can read a file, it refuses to erase
            a line that may be an edit. There is no undo.

            \(exitStatusHelp)
            """
    )
    static let operandNames = ["NODE|HOST,..."]

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags
    @OptionGroup(title: "Report") var flags: ReportFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags
    @OptionGroup var options: MaintenanceFlags

    @Argument(
        help: ArgumentHelp(
            "Any node (omit if an option selects the cluster), followed by the nodes or hosts, separated by commas.",
            valueName: "target nodes"
        )
    )
    var arguments: [String] = []

    func maintenance(for operands: [String], in examination: Examination) async throws -> Maintenance {
        .persist(try await NodeSelection(arguments: operands, in: examination))
    }
}
