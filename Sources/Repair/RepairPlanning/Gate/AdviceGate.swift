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
    func fitted(_ advice: String, to finding: Finding?) -> String {
        var lines = warnings(finding)
        var hasClient = false
        let platform = ContainerAdvice(about: finding?.nodes ?? [], examination: examination)
        for line in advice.split(separator: "\n", omittingEmptySubsequences: false).map(String.init) {
            guard line.hasPrefix("  ") else {
                lines.append(line)
                continue
            }
            let (plain, verdict) = command(String(line.dropFirst(2)), for: finding)
            let command = platform?.fitted(plain) ?? plain
            if command != plain, lines.last == "  " + command { continue }
            hasClient = hasClient || command.contains("redis-cli") && platform == nil
            // Nobody saves a copy for a command that is run by hand.
            guard verdict.mayLose || !verdict.endangered.isEmpty else {
                lines.append("  " + command)
                continue
            }
            let warning = verdict.warning
            let sentence = gate.language.localized("This may lose data. \(warning)")
            lines += (warning.isEmpty || lines.contains(sentence) ? [] : [sentence]) + ["  # " + command]
        }
        if hasClient, let variable = examination.sample.commandLine.passwordVariable {
            lines.append(
                variable == "REDISCLI_AUTH"
                    ? gate.language.localized("redis-cli takes the password from REDISCLI_AUTH.")
                    : gate.language.localized(
                        "redis-cli takes the password from REDISCLI_AUTH: set it like \(variable)."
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
            return gate.language.localized(
                """
                Save the data of \(node) first (\(own)): it loses that as soon as it syncs from \(master.node) \
                (\(new)).
                """
            )
        }
    }

    private func command(_ line: String, for finding: Finding?) -> (String, Gate.Verdict) {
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
            let own = options.ownOptions.filter { $0 != "--ssh" || !words.contains($0) }
            return (([command] + options.options + own).joined(separator: " ") + remark, Gate.Verdict())
        }
        if words.first == "redis-server"
            || words.first == "systemctl" && !Set(words).isDisjoint(with: ["start", "--now"])
        {
            return start(line, for: finding)
        }
        if words.starts(with: ["systemctl", "restart"]) || words.starts(with: ["systemctl", "stop"]) {
            return (line, evaluate(.shutDown([]), onAnyOf: finding?.nodes ?? servers))
        }
        let calls = ClientCall.all(in: words)
        let verdict = calls.isEmpty ? clusterTool(words) : worst(calls.map(evaluate))
        guard command.contains("redis-cli -u redis://") || command.hasPrefix("redis-cli --cluster") else {
            return (line, verdict)
        }
        var full = command.replacing(
            "redis-cli ",
            with: (["redis-cli"] + options.options + [""]).joined(separator: " ")
        )
        if let node = calls.first?.node, words[1] == "-u", case .tcp(let outside) = options.routes.address(of: node) {
            // redis-cli reads no IPv6 address from a URI, and ignores --user beside one.
            let isPlain = options.options.isEmpty && !outside.host.contains(":")
            let target = isPlain ? "-u redis://\(outside)" : "-h \(ShellWord.quoted(outside.host)) -p \(outside.port)"
            full = full.replacing("-u \(words[2])", with: target)
        }
        return (full + remark, verdict)
    }

    /// The running servers, any of which a person may put in place of a placeholder.
    private var servers: [String] { gate.copies.all.filter { $0.place == .memory }.map(\.node) }

    private func evaluate(_ call: ClientCall) -> Gate.Verdict {
        let action = Action(call.command.map { .text($0) })
        let changesMaster = call.command.first == "REPLICAOF" || call.command.starts(with: ["CLUSTER", "REPLICATE"])
        guard let node = call.node?.description else {
            if changesMaster, action != .promote { return gate.evaluateNewMasterOfAnyReplica() }
            if case .unknown = action { return Gate.Verdict() }
            return evaluate(action, onAnyOf: servers)
        }
        // The rules' own commands that are no actions only read, or have a placeholder for what they would change.
        if case .unknown = action { return changesMaster ? gate.evaluateNewMaster(of: node) : Gate.Verdict() }
        var verdict = gate.evaluate(action, on: node)
        if case .assignSlot(let slot, let owner) = action {
            verdict.refusal = verdict.refusal ?? gate.lossByMoving { $0.id == owner && !$0.slots.contains(slot) }
        }
        return verdict
    }

    /// For a command whose node a person picks.
    private func evaluate(_ action: Action, onAnyOf nodes: [String]) -> Gate.Verdict {
        worst(nodes.lazy.map { gate.evaluate(action, on: $0) })
    }

    /// The first verdict that is not harmless.
    private func worst(_ verdicts: some Sequence<Gate.Verdict>) -> Gate.Verdict {
        verdicts.first { $0.refusal != nil || !$0.endangered.isEmpty || $0.mayLose && !$0.reasons.isEmpty }
            ?? Gate.Verdict()
    }

    /// `redis-cli --cluster` moves keys between any two masters, without looking at formats or hidden keys.
    private func clusterTool(_ words: [String]) -> Gate.Verdict {
        var verdict = Gate.Verdict()
        guard words.starts(with: ["redis-cli", "--cluster"]) else { return verdict }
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
    private func start(_ line: String, for finding: Finding?) -> (String, Gate.Verdict) {
        guard let node = finding?.nodes.first(where: { gate.copies[$0].place != .memory }) else {
            return (line, Gate.Verdict())
        }
        guard let server = StartServer.start(of: node, in: examination, copies: gate.copies) else {
            return (line, gate.evaluateStart(of: node))
        }
        let verdict = gate.evaluate(.machine(.start(server)), on: node)
        return (line.hasPrefix("systemctl enable") ? line : server.shellCommand, verdict)
    }
}
