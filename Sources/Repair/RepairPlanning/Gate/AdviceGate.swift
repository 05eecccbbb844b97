import ClusterModel
import Derivations
import Diagnosis
import Examination
import Hosts
import Localization
import MachineAccess
import Nodes
import RuleFormat
import ServerConnection

/// Checks the commands in advice with the gate, and adds the options that they need to run as printed.
struct AdviceGate {
    /// Assumes that the promotions in earlier advice have been carried out.
    var gate: Gate
    let examination: Examination

    /// The advice as it is shown; a command that may lose data is commented out, below the reason.
    mutating func render(_ advice: String, for finding: Finding?) -> String {
        var lines = warnings(finding)
        var hasClient = false
        let platform = ContainerAdvice(about: finding, examination: examination)
        // A command that is passed to a container's shell must be in one piece.
        let whole = platform == nil ? advice : advice.replacing("\\\n    ", with: "")
        let source = whole.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        for (line, next) in zip(source, source.dropFirst() + [""]) {
            guard line.hasPrefix("  ") else {
                lines.append(platform?.rewritten(prose: line) ?? line)
                continue
            }
            let text = String(line.dropFirst(2))
            let argv = AdviceCommand.arguments(in: text)
            let kind = AdviceCommand(argv)
            let verdict = evaluate(kind, for: finding)
            var command = rewritten(kind, as: text, argv: argv, for: finding)
            if let platform {
                guard let fitted = platform.rewritten(kind, as: command) else {
                    let isBlockEmpty = lines.last?.hasPrefix("  ") != true && !next.hasPrefix("  ")
                    if isBlockEmpty { lines.append("  " + platform.omission) }
                    continue
                }
                if lines.last == "  " + fitted { continue }
                command = fitted
            }
            hasClient = hasClient || command.contains("redis-cli") && platform == nil
            // Nobody saves a copy for a command that is run by hand.
            guard verdict.mayLoseData || !verdict.endangered.isEmpty else {
                if case .calls(let calls) = kind {
                    for call in calls where call.action == .promote {
                        if let node = call.node { gate.copies[node.description].process?.isMaster = true }
                    }
                }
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

    /// Warns about copies that survive only because a firewall, a route or a password keeps them from syncing.
    ///
    /// Advice may remove that obstacle in prose, without a command that the gate could evaluate.
    private func warnings(_ finding: Finding?) -> [String] {
        guard let finding, finding.rule.harm != .loss, finding.severity >= .error else { return [] }
        let near = finding.nodes.filter(gate.copies.contains).flatMap { gate.disconnectedCopies(near: $0) }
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

    /// The command with the options of this scan, or with the files of the finding's server.
    private func rewritten(_ kind: AdviceCommand, as line: String, argv: [String], for finding: Finding?) -> String {
        let options = examination.sample.commandLine
        let gap = line.firstRange(of: "   ")
        var command = String(line[..<(gap?.lowerBound ?? line.endIndex)])
        if case .calls(let calls) = kind {
            command = withPeerPorts(command, from: examination.member(calls.first?.node?.description))
        }
        if options.options.contains("--tls") {
            command = command.replacing("redis-cli --tls -u rediss://", with: "redis-cli -u redis://")
        }
        let remark = gap.map { "   # " + line[$0.upperBound...].split(separator: " ").joined(separator: " ") } ?? ""
        let client = (["redis-cli"] + options.options + [""]).joined(separator: " ")
        switch kind {
        case .rcdoctor:
            if options.hasRemoteShell { command = command.replacing(" --ssh", with: "") }
            return ([command] + options.options(for: argv.dropFirst().first ?? "")).joined(separator: " ") + remark
        case .start where !argv.contains("enable"): return stoppedServer(in: finding)?.start?.shellCommand ?? line
        case .calls(let calls) where command.hasPrefix("redis-cli -u redis://"):
            if let node = calls.first?.node, case .tcp(let outside) = options.routes.address(of: node) {
                // redis-cli reads no IPv6 address from a URI, and ignores --user beside one.
                let isPlain = options.options.isEmpty && !outside.host.contains(":")
                let target =
                    isPlain ? "-u redis://\(outside)" : "-h \(ShellWord.quoted(outside.host)) -p \(outside.port)"
                command = command.replacing("-u redis://\(node)", with: target)
            }
        default:
            guard command.contains("redis-cli -u redis://") || command.hasPrefix("redis-cli --cluster") else {
                return line
            }
        }
        return command.replacing("redis-cli ", with: client) + remark
    }

    /// Rules name a node by the port that was scanned, but a server may have to connect to its other port.
    private func withPeerPorts(_ command: String, from sender: NodeSample?) -> String {
        command.replacing(/(MIGRATE|MEET|REPLICAOF|MONITOR \S+) (\S+) (\d+)/) { match in
            let address = Endpoint(host: String(match.2), port: Int(match.3) ?? 0)
            guard let node = examination.member(address.description) else { return String(match.0) }
            let purpose: NodePorts.Purpose = ["MIGRATE", "MEET"].contains(match.1) ? .cluster : .replication
            let port = node.address(address, for: purpose, from: sender).port
            let text = "\(match.1) \(match.2) \(port)"
            guard match.1 == "MEET", match.range.upperBound == command.endIndex,
                case .meet(_, let busPort?) = Action.meet(node, at: address)
            else { return text }
            return "\(text) \(busPort)"
        }
    }

    private func evaluate(_ command: AdviceCommand, for finding: Finding?) -> Gate.Verdict {
        switch command {
        case .calls(let calls): return firstUnsafe(calls.map(evaluate))
        case .clusterTool(let argv): return evaluateClusterTool(argv)
        case .start:
            guard let (node, start) = stoppedServer(in: finding) else { return Gate.Verdict() }
            return start.map { gate.evaluate(.machine(.start($0)), on: node) } ?? gate.evaluateStart(of: node)
        case .restart(let replacesContainers):
            let named = replacesContainers ? [] : finding?.nodes ?? []
            return firstUnsafe(
                (named.isEmpty ? servers : named).lazy.map { node in
                    let folder = examination.member(node)?.config?["dir"]?.text ?? ""
                    let isOnVolume =
                        examination.machines.containers[node]?.start.mount(of: folder + "/")?.isLasting == true
                    return gate.evaluateRestart(of: node, keepsFiles: !replacesContainers || isOnVolume)
                }
            )
        case .rcdoctor, .showLog, .showState, .other: return Gate.Verdict()
        }
    }

    /// The running servers, any of which a person may put in place of a placeholder.
    private var servers: [String] { gate.copies.all.filter { $0.place == .memory }.map(\.node) }

    private func evaluate(_ call: ClientCall) -> Gate.Verdict {
        let action = call.action
        let changesMaster = call.command.first == "REPLICAOF" || call.command.starts(with: ["CLUSTER", "REPLICATE"])
        guard let node = call.node?.description else {
            if changesMaster, action != .promote { return gate.evaluateNewMasterOfAnyReplica() }
            if case .unknown = action { return Gate.Verdict() }
            return evaluate(action, onAnyOf: servers)
        }
        // Unrecognized commands in rules either only read, or have a placeholder for what they would change.
        if case .unknown = action { return changesMaster ? gate.evaluateNewMaster(of: node) : Gate.Verdict() }
        var verdict = gate.evaluate(action, on: node)
        switch action {
        case .promote, .failover: verdict.refusal = verdict.refusal ?? gate.objection(toPromoting: node)
        // The platform starts it again at once.
        case .shutDown where examination.machines.containers[node] != nil:
            verdict = firstUnsafe([verdict, gate.evaluateRestart(of: node, keepsFiles: true)])
        default: break
        }
        if case .assignSlot(let slot, let owner) = action {
            verdict.refusal = verdict.refusal ?? gate.lossByMoving { $0.id == owner && !$0.slots.contains(slot) }
        }
        return verdict
    }

    /// For a command whose node a person picks.
    private func evaluate(_ action: Action, onAnyOf nodes: [String]) -> Gate.Verdict {
        firstUnsafe(nodes.lazy.map { gate.evaluate(action, on: $0) })
    }

    /// The first verdict that is not harmless.
    private func firstUnsafe(_ verdicts: some Sequence<Gate.Verdict>) -> Gate.Verdict {
        verdicts.first { $0.refusal != nil || !$0.endangered.isEmpty || $0.mayLoseData && !$0.reasons.isEmpty }
            ?? Gate.Verdict()
    }

    /// `redis-cli --cluster` moves keys between any two masters, without looking at formats or hidden keys.
    private func evaluateClusterTool(_ argv: [String]) -> Gate.Verdict {
        var verdict = Gate.Verdict()
        if argv.count > 2, argv[0] == "add-node" { verdict.refusal = gate.lossByJoining(argv[1], to: argv[2]) }
        guard ["fix", "rebalance", "reshard"].contains(argv.first) else { return verdict }
        let masters = examination.masters.map(\.name)
        let formats = Dictionary(grouping: masters) { gate.nodes[$0]?.version?.rdbVersion }.compactMap(\.value.first)
        verdict.refusal =
            formats.sorted().lazy.flatMap { one in formats.compactMap { gate.formatIncompatibility(from: one, at: $0) }
            }.first
        if argv[0] == "rebalance" { verdict.refusal = verdict.refusal ?? gate.evictionByRebalancing }
        if argv[0] == "fix", let node = masters.first(where: { gate.nodes[$0]?.hiddenKeys ?? 0 > 0 }) {
            verdict.refusal = "\(node) has keys that no slot shows, and redis-cli does not see them."
        }
        verdict.refusal = verdict.refusal ?? gate.lossByMoving()
        return verdict
    }

    /// The finding's stopped server, and how it is started if that is known.
    private func stoppedServer(in finding: Finding?) -> (node: String, start: ServerStart?)? {
        finding?.nodes.first { gate.copies[$0].place != .memory }.map {
            ($0, Startup.startCommand(of: $0, in: examination, copies: gate.copies))
        }
    }
}

extension ClientCall {
    var action: Action { Action(command.map { .text($0) }) }
}
