import ClusterModel
import Diagnosis
import Examination
import Gate
import Localization
import RuleFormat

/// Completes advice that points Sentinels at a master.
extension AdviceGate {
    /// Since 6.2, a Sentinel rejects the host name of a master, and exits if its file has one, unless it may resolve it.
    func resolvingHostNames(in actions: [Instruction.Action]) -> [Instruction.Action] {
        guard let monitor = actions.first(where: { $0.command.starts(with: ["SENTINEL", "MONITOR"]) }),
            let host = monitor.command.dropFirst(3).first, ShellLine.variables(in: host).isEmpty,
            !Endpoint(host: host, port: 0).hostIsAddress
        else { return actions }
        let command = ["SENTINEL", "CONFIG", "SET", "resolve-hostnames", "yes"]
        return [Instruction.Action(.run, arguments: command, on: monitor.nodes)] + actions
    }

    /// Follows SENTINEL MONITOR with the options that the preceding SENTINEL REMOVE has discarded.
    func restoringSentinelOptions(_ actions: [Instruction.Action], notes: inout [String])
        -> [Instruction.Action]
    {
        guard let monitor = actions.last, monitor.command.starts(with: ["SENTINEL", "MONITOR"]),
            let group = monitor.command.dropFirst(2).first
        else { return actions }
        var commands: [[String]] = []
        if facts.nodes.contains(where: { facts.role(of: $0) != .sentinel && facts[$0, "auth_required"] == "1" }) {
            commands.append(["SENTINEL", "SET", group, "auth-pass", ShellLine.variable("MASTER_PASSWORD")])
            // Before 7.0, a Sentinel authenticates only when it connects.
            commands.append(["SENTINEL", "RESET", group])
        }
        let options = facts.examination.sentinelOptions(of: group, preferring: monitor.nodes.first)
        if !options.isEmpty { commands.append(["SENTINEL", "SET", group] + options) }
        notes.append(
            facts.language.localized(
                """
                SENTINEL REMOVE discards all options of this master. Copy the Sentinel's config file first, and \
                afterwards restore any credentials and scripts that these commands do not set.
                """
            )
        )
        return actions + commands.map { Instruction.Action(.run, arguments: $0, on: monitor.nodes) }
    }
}

extension Instruction.Action {
    /// The config lines that have the effect of a SENTINEL command; any other action is unchanged.
    var asSentinelConfig: [Self] {
        guard command.count > 2, command[0] == "SENTINEL" else { return [self] }
        let lines: [[String]]
        switch command[1] {
        // The monitor line that follows replaces the old one.
        case "REMOVE": lines = []
        case "MONITOR": lines = [["monitor"] + command[2...]]
        case "CONFIG" where command[2] == "SET": lines = [Array(command[3...])]
        case "SET" where command.count > 4:
            let width = command[3] == "rename-command" ? 3 : 2
            lines = stride(from: 3, to: command.count, by: width).map { start in
                [command[start], command[2]] + command[(start + 1)...].prefix(width - 1)
            }
        default: return [self]
        }
        return lines.map { Self(.config, arguments: [(["sentinel"] + $0).joined(separator: " ")]) }
    }
}
