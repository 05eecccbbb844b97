import ClusterModel
import Derivations
import Diagnosis
import Examination
import Localization
import MachineAccess
import Nodes
import RuleFormat
import ServerConnection

/// Advice is a step that a person runs: its commands pass the gate, and get what they need to run as printed.
struct AdviceGate {
    let gate: Gate
    let examination: Examination

    /// The advice as it is shown; a command that may lose data is commented out, below the reason.
    func fitted(_ advice: String, _ finding: Finding?) -> String {
        var lines = warnings(finding)
        var hasClient = false
        for line in advice.split(separator: "\n", omittingEmptySubsequences: false).map(String.init) {
            guard line.hasPrefix("  ") else {
                lines.append(line)
                continue
            }
            let (command, verdict) = command(String(line.dropFirst(2)), finding)
            hasClient = hasClient || command.contains("redis-cli")
            guard verdict.mayLose else {
                lines.append("  " + command)
                continue
            }
            let warning = verdict.warning
            let sentence = gate.language.either("This may lose data. \(warning)", "这可能丢失数据。\(warning)")
            lines += (warning.isEmpty || lines.contains(sentence) ? [] : [sentence]) + ["  # " + command]
        }
        if hasClient, let variable = examination.sample.commandLine.passwordVariable {
            lines.append(
                gate.language.either(
                    "redis-cli takes the password from REDISCLI_AUTH"
                        + (variable == "REDISCLI_AUTH" ? "." : ": set it like \(variable)."),
                    "redis-cli 从 REDISCLI_AUTH 读取密码" + (variable == "REDISCLI_AUTH" ? "。" : "：请把它设为与 \(variable) 相同。")
                )
            )
        }
        return lines.joined(separator: "\n")
    }

    /// A firewall, a route or a password may be all that keeps a copy, and prose can't be judged by its commands.
    private func warnings(_ finding: Finding?) -> [String] {
        guard let finding, finding.rule.harm != .loss, finding.severity >= .error else { return [] }
        let near = finding.nodes.filter(gate.copies.contains).flatMap { gate.cutOff(near: $0) }
        return Set(near.map(\.node)).sorted().compactMap { node in
            let copy = gate.copies[node]
            guard let master = copy.master.map({ gate.copies[$0] }),
                gate.copies.survival(of: copy, under: master) == .lacking
            else { return nil }
            let (own, new) = (copy.summary(gate.language), master.summary(gate.language))
            return gate.language.either(
                "Save the data of \(node) first (\(own)): it loses that as soon as it syncs from \(master.node) (\(new)).",
                "请先保存 \(node) 的数据（\(own)）：它一旦从 \(master.node)（\(new)）同步，这些数据就会丢失。"
            )
        }
    }

    private func command(_ line: String, _ finding: Finding?) -> (String, Gate.Verdict) {
        // Words after a wide gap explain the command.
        let gap = line.firstRange(of: "   ")
        var command = String(line[..<(gap?.lowerBound ?? line.endIndex)])
        if examination.sample.commandLine.options.contains("--tls") {
            command = command.replacing("redis-cli --tls -u rediss://", with: "redis-cli -u redis://")
        }
        let remark = gap.map { "   # " + line[$0.upperBound...].split(separator: " ").joined(separator: " ") } ?? ""
        let words = ArgumentSplitter.words(command) ?? []
        let options = examination.sample.commandLine
        if words.first == "rcdoctor", ["scan", "fix", "keys"].contains(words.dropFirst().first) {
            return (([command] + options.options + options.ownOptions).joined(separator: " ") + remark, Gate.Verdict())
        }
        if words.first == "redis-server"
            || words.first == "systemctl" && !Set(words).isDisjoint(with: ["start", "--now"])
        {
            return start(line, finding)
        }
        guard command.contains("redis-cli -u redis://") || command.hasPrefix("redis-cli --cluster") else {
            return (line, Gate.Verdict())
        }
        var full = command.replacing(
            "redis-cli ",
            with: (["redis-cli"] + options.options + [""]).joined(separator: " ")
        )
        let changesMaster =
            words.dropFirst(3).first == "REPLICAOF" || words.dropFirst(3).starts(with: ["CLUSTER", "REPLICATE"])
        if changesMaster, words[2] == "redis://REPLICA" { return (full + remark, gate.judgeNewMasterOfAnyReplica()) }
        guard words.count > 3, words[1] == "-u", let node = Endpoint(words[2].dropFirst("redis://".count)) else {
            return (full + remark, clusterTool(words))
        }
        if case .tcp(let outside) = options.routes.address(of: node) {
            // redis-cli reads no IPv6 address from a URI, and ignores --user beside one.
            let isPlain = options.options.isEmpty && !outside.host.contains(":")
            let target = isPlain ? "-u redis://\(outside)" : "-h \(ShellWord.quoted(outside.host)) -p \(outside.port)"
            full = full.replacing("-u \(words[2])", with: target)
        }
        let action = Action(words.dropFirst(3).map { .text($0) })
        if case .other = action, changesMaster { return (full + remark, gate.judgeNewMaster(of: node.description)) }
        // A command that only reads needs no verdict.
        if case .other = action, words[3] != "ACL" { return (full + remark, Gate.Verdict()) }
        var verdict = gate.judge(action, on: node.description)
        if case .assignSlot(let slot, let owner) = action {
            verdict.refusal = verdict.refusal ?? gate.lossByMoving { $0.id == owner && !$0.slots.contains(slot) }
        }
        return (full + remark, verdict)
    }

    /// `redis-cli --cluster` moves keys between any two masters, without looking at formats or hidden keys.
    private func clusterTool(_ words: [String]) -> Gate.Verdict {
        var verdict = Gate.Verdict()
        if words.count > 4, words[2] == "add-node" { verdict.refusal = gate.lossByJoining(words[3], to: words[4]) }
        guard words.count > 2, ["fix", "rebalance", "reshard"].contains(words[2]) else { return verdict }
        let masters = examination.masters.map(\.name)
        let formats = Dictionary(grouping: masters) { gate.nodes[$0]?.version?.rdbVersion }.compactMap(\.value.first)
        verdict.refusal =
            formats.sorted().lazy.flatMap { one in formats.compactMap { gate.unreadable(from: one, at: $0) } }.first
        if words[2] == "rebalance" { verdict.refusal = verdict.refusal ?? gate.evictionByRebalancing }
        if words[2] == "fix", let node = masters.first(where: { gate.nodes[$0]?.hiddenKeys ?? 0 > 0 }) {
            verdict.refusal = "\(node) has keys that no slot shows, and redis-cli does not see them."
        }
        verdict.refusal = verdict.refusal ?? gate.lossByMoving()
        return verdict
    }

    /// The start of the finding's stopped server, from the folder that its files are in.
    private func start(_ line: String, _ finding: Finding?) -> (String, Gate.Verdict) {
        guard let node = finding?.nodes.first(where: { gate.copies[$0].place != .memory }) else {
            return (line, Gate.Verdict())
        }
        guard let server = StartServer.start(of: node, examination, gate.copies) else {
            return (line, gate.judgeStart(of: node))
        }
        let verdict = gate.judge(.machine(.start(server)), on: node)
        return (line.hasPrefix("systemctl enable") ? line : server.shellCommand, verdict)
    }
}
