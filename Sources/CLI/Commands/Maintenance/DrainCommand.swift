import ArgumentParser
import Examination
import RepairPlanning

struct DrainCommand: MaintenanceCommand {
    static let configuration = CommandConfiguration(
        commandName: "drain",
        abstract: "Move the master roles off nodes, hosts or pods.",
        discussion: """
              rcdoctor drain 10.0.0.11:7000 db2              dry run for a host
              rcdoctor drain 10.0.0.11:7000 db2 --apply
              rcdoctor drain --kubernetes -n cache redis-2   a pod

            Each master fails over to a fully synced replica, so no acknowledged write is
            lost. If one of the masters can't fail over, nothing is changed. Run
            rcdoctor ok-to-stop before you stop a node. To go back, use rcdoctor fix --undo.

            The drained nodes get a lease: until they restart, or for 15 to 20 minutes,
            other commands count them as stopped, and other hosts and users can't drain
            them. --release, or a failover that names one of them, ends its lease.

            \(exitStatusHelp)
            """
    )
    static let operandNames = ["NAME,..."]

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags
    @OptionGroup(title: "Report") var flags: ReportFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags
    @OptionGroup var options: MaintenanceFlags

    @Flag(help: "Permit replicas of a newer version, because the masters are upgraded next.")
    var forUpgrade = false

    @Flag(help: "End the lease of drained nodes that will not be stopped, and change no role.")
    var release = false

    @Argument(
        help: ArgumentHelp(
            "Any node (omit if an option selects the cluster), followed by what to drain, separated by commas.",
            valueName: "target name,..."
        )
    )
    var arguments: [String] = []

    func maintenance(for operands: [String], in examination: Examination) async throws -> Maintenance {
        let selection = try await NodeSelection(arguments: operands, in: examination)
        if release { return .release(selection) }
        return forUpgrade ? .drainForUpgrade(selection) : .drain(selection)
    }
}
