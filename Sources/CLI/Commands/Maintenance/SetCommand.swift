import ArgumentParser
import ClusterModel
import Examination
import Localization
import Platform
import RepairPlanning
import Samples

struct SetCommand: MaintenanceCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Change and persist a setting on all nodes.",
        discussion: """
              rcdoctor set 10.0.0.11:7000 maxmemory 1gb           dry run
              rcdoctor set 10.0.0.11:7000 maxmemory 1gb --apply
              rcdoctor set 10.0.0.11:7000 save "3600 1 300 100"

            rcdoctor checks the value, changes the servers in a safe order, reads the value
            back, and rewrites the config files. All nodes must be running. To go back, use
            rcdoctor fix --undo. To see the current values, use rcdoctor get.

            Any setting that can change at run time is accepted, except for passwords,
            ports, addresses, TLS and the location of data files. A setting whose effects
            rcdoctor does not know counts as disruptive.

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

    @Option(help: ArgumentHelp("Change only this server.", valueName: "name"))
    var node: String?

    func validate(operands: [String]) throws {
        _ = try NodeSelection.names(in: [node].compactMap(\.self))
        _ = try request(for: operands)
    }

    func maintenance(for operands: [String], in examination: Examination) async throws -> Maintenance {
        var request = try request(for: operands)
        if let node {
            let nodes = try await NodeSelection(arguments: [node], in: examination).nodes
            let servers = examination.sample.nodes.filter { !$0.isSentinel }.map(\.name)
            guard nodes.count == 1, nodes.allSatisfy(servers.contains) else {
                throw CommandError(.usage, localized: "--node takes one server. Name it as HOST:PORT.")
            }
            request.node = nodes.first
        }
        try Self.asUsageError { try request.requireSetting(in: examination) }
        return .set(request)
    }

    /// Moves a negative value behind `--`, so that the parser does not take it for an option.
    static func protectingNegativeValue(in arguments: [String]) -> [String] {
        let index = arguments.indices.dropFirst(2).first { index in
            KnownDirectives.contains(arguments[index - 1]) && arguments[index].wholeMatch(of: /-[0-9]+/) != nil
        }
        guard let index, !arguments.contains("--") else { return arguments }
        var others = arguments
        let value = others.remove(at: index)
        return others + ["--", value]
    }

    private func request(for operands: [String]) throws -> SettingRequest {
        let surplus = arguments.dropLast(2).first { KnownDirectives.contains($0) && !isClusterName($0) }
        if let surplus, surplus != arguments.first || selectsCluster {
            throw CommandError(.usage, localized: "\(surplus) takes one value. Quote a value that has spaces.")
        }
        return try Self.asUsageError { try SettingRequest(name: operands[0], value: operands[1]) }
    }

    private static func asUsageError<Value>(_ work: () throws -> Value) throws -> Value {
        do {
            return try work()
        } catch {
            throw CommandError(.usage, "\(error)")
        }
    }
}
