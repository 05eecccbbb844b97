import ArgumentParser
import Examination
import Localization
import RepairPlanning
import Reports

struct SetCommand: MaintenanceCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Change and persist a setting on all nodes.",
        discussion: """
              rcdoctor set 10.0.0.11:7000 maxmemory 1gb           dry run
              rcdoctor set 10.0.0.11:7000 maxmemory 1gb --apply
              rcdoctor set 10.0.0.11:7000 save "3600 1 300 100"

            rcdoctor checks the value against each server, changes the servers in a safe
            order, and rewrites their config files. All nodes must be running. To go back,
            use rcdoctor fix --undo. To see the current values, use rcdoctor get.
            These settings are accepted:

            \(TerminalText.paragraph(ChangeableSetting.names, indent: 2, width: 78))
            \(exitStatusHelp)
            """
    )
    static let operandNames = ["NAME", "VALUE"]
    static let needsEveryMember = true

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags
    @OptionGroup(title: "Report") var flags: ReportFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags
    @OptionGroup var options: MaintenanceFlags

    @Argument(help: ArgumentHelp("A node or a Sentinel, the setting, and its value.", valueName: "target name value"))
    var arguments: [String] = []

    func validate(operands: [String]) throws { _ = try request(for: operands) }

    func maintenance(for operands: [String], in examination: Examination) throws -> Maintenance {
        .set(try request(for: operands))
    }

    private func request(for operands: [String]) throws -> SettingRequest {
        if let setting = arguments.dropLast(2).compactMap(ChangeableSetting.init).first {
            throw CommandError(.usage, localized: "\(setting.rawValue) takes one value. Quote a value that has spaces.")
        }
        do {
            return try SettingRequest(name: operands[0], value: operands[1])
        } catch {
            throw CommandError(.usage, error.description)
        }
    }
}
