import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import HostAccess
import Hosts
import Localization
import RESP
import RuleFormat
import ServerConnection

/// Checks the actions of advice with the gate, and renders them.
struct AdviceGate {
    /// Assumes that the promotions in earlier advice have been executed.
    var gate: Gate
    let facts: AdviceFacts
    private lazy var setCommand = SetCommandAdvice(facts: facts)
    private lazy var stops = StopAdvice(facts: facts)
    /// Whether a step of the current advice was commented out as unsafe, so that later changes must not run either.
    private var followsDanger = false
    /// The blockers of the advice of each rule; thousands of findings come from a few rules.
    private var blockersByRule: [String?: [Finding]] = [:]
    private lazy var files = facts.examination.deployment.files

    init(_ facts: AdviceFacts, gate: Gate? = nil) {
        self.facts = facts
        self.gate = gate ?? Gate(facts.examination)
        self.gate.language = facts.language
    }

    /// The advice with its risks, notes and commands.
    mutating func render(_ advice: [Instruction], for finding: Finding?) -> [Instruction] {
        guard !advice.isEmpty else { return [] }
        // A finding does not block its own remedy.
        let rule = finding?.rule.id
        gate.blockers = blockersByRule[rule] ?? facts.examination.diagnosis.blockers.filter { $0.rule.id != rule }
        blockersByRule[rule] = gate.blockers
        followsDanger = false
        let steps = warnings(finding).map { Instruction($0) } + advice.map { render($0, for: finding) }
        guard finding?.rule.isInference == true, steps.contains(where: { $0.risk == .destructive }) else {
            return steps
        }
        let omission = facts.language.localized(
            "Steps that may lose data are left out, because the cause is only inferred. Confirm the cause first."
        )
        return steps.filter { $0.risk != .destructive } + [Instruction(omission)]
    }

    private mutating func render(_ instruction: Instruction, for finding: Finding?) -> Instruction {
        if let path = instruction.actions.lazy.compactMap(\.systemPath).first {
            followsDanger = true
            return Instruction(
                facts.language.localized(
                    """
                    The server's user must not own \(path), which belongs to the system or to other programs. The \
                    server needs a directory of its own, which you set in its config file (dir, logfile). It starts \
                    empty there without its data files, so back up its dataset first.
                    """
                )
            )
        }
        var instruction = instruction
        instruction.actions = resolvingHostNames(in: instruction.actions)
        if facts.examination.kind == .files { instruction.actions = instruction.actions.flatMap(\.asSentinelConfig) }
        instruction.actions.removeAll { action in
            action.operation == .stop && facts.examination.kind == .live && !action.nodes.isEmpty
                && action.nodes.allSatisfy { facts.examination.hosts.stoppedServer(named: $0) != nil }
        }
        var result = instruction
        let verdicts = verdicts(onSequence: instruction.actions)
        let overcommits = verdicts.contains { $0?.relaxations.contains(.overcommitsMemory) == true }
        if overcommits || instruction.actions.contains(where: \.mayAffectOtherPrograms) {
            instruction.isOptional = true
        }
        // No backup is saved before a manual command, so even a presumably safe sync counts as a risk.
        let dangers = verdicts.compactMap(\.self).filter { $0.mayLoseData || !$0.endangered.isEmpty }
        if followsDanger, !instruction.actions.allSatisfy(\.changesNothing) {
            result.risk = .destructive
            result.notes = [
                facts.language.localized(
                    "This step is also commented out, because it may depend on the risky step above."
                )
            ]
        } else if !dangers.isEmpty {
            result.risk = .destructive
            let risk = facts.language.localized("Risk: this step may lose data, so it is commented out.")
            result.notes =
                [risk] + dangers.compactMap { $0.refusal?.text(in: facts.language) ?? $0.reasons.first }.prefix(1)
        } else if instruction.risk == .unchecked || verdicts.contains(where: { $0 == nil }) {
            result.risk = .unchecked
            result.notes = [facts.language.localized("Risk: unknown. rcdoctor can't determine what this step changes.")]
        } else if verdicts.contains(where: { $0?.risk == .disruptive }) {
            result.risk = .disruptive
            result.notes = [facts.language.localized("Risk: this step may interrupt clients.")]
        }
        if let warning = verdicts.compactMap(\.self).flatMap(\.warnings).first, result.risk != .destructive {
            result.notes = [facts.language.localized("Risk: \(warning).")]
        }
        let stop = instruction.actions.first { $0.stopsServer && !$0.nodes.contains { facts[$0, "service"] != nil } }
        let stopObjection = result.risk == .destructive ? nil : stop.flatMap { stops.objection(to: $0, for: finding) }
        if let stopObjection { result.notes = [stopObjection] }
        // The steps after an optional restart or renaming are alternatives to it.
        let isAlternative =
            instruction.isOptional && instruction.actions.contains { $0.operation == .restart || $0.kind == .setAside }
        let isUnsafe = result.risk == .destructive || stopObjection != nil
        if isUnsafe, !isAlternative { followsDanger = true }
        var renderer = CommandRenderer(facts: facts)
        var refused = RefusedActions(facts: facts)
        let actions = refused.remove(from: restoringSentinelOptions(instruction.actions, notes: &result.notes))
        if let settings = setCommand.operands(replacing: actions, of: finding) {
            renderer.writeSetCommands(for: settings)
        } else {
            // The command that persists a change may be refused too.
            renderer.write(refused.remove(from: persisting(actions, notes: &result.notes)))
        }
        let isWithheld = isUnsafe || renderer.isIncomplete || refused.breaksSequence || instruction.isOptional
        let changes = renderer.commands.filter { !renderer.checks.contains($0) }
        if instruction.isOptional, !isUnsafe, !changes.isEmpty {
            result.notes.append(facts.language.localized("Uncomment the command only if this applies to you."))
        }
        result.commands += renderer.commands.map {
            isWithheld && !$0.hasPrefix("#") && !renderer.checks.contains($0) ? "# " + $0 : $0
        }
        result.commands += refused.comments
        result.notes = (result.notes + renderer.notes + refused.notes).withoutDuplicates
        result.actions = []
        result.isOptional = false
        if !isWithheld { assumeExecuted(instruction.actions) }
        return result
    }

    /// Records the actions that let a server accept writes, so that later advice can't add a second master.
    private mutating func assumeExecuted(_ actions: [Instruction.Action]) {
        for step in actions {
            guard let action = step.serverAction else { continue }
            guard action == .promote || action.changedEntries == [.setting("min-replicas-to-write")] else { continue }
            for node in step.nodes { gate.apply(action, on: node) }
        }
    }

    /// Adds CONFIG REWRITE after settings, unless the rewrite would fail, not survive a restart, or erase an edit.
    private mutating func persisting(_ actions: [Instruction.Action], notes: inout [String]) -> [Instruction.Action] {
        var actions = actions
        if let last = actions.lastIndex(where: { $0.kind == .set }), facts.examination.kind != .files {
            let nodes = actions.filter { $0.kind == .set }.flatMap(\.nodes).withoutDuplicates
            actions.insert(Instruction.Action(.run, arguments: ["CONFIG", "REWRITE"], on: nodes), at: last + 1)
        }
        let enablesAOF = actions.contains { $0.serverAction?.enablesAOF == true }
        let entries = actions.compactMap(\.serverAction).flatMap(\.changedEntries)
        return actions.compactMap { action in
            var action = action
            if action.serverAction == .saveUsers {
                let aclFile = facts[action.nodes.first, "aclfile"]
                // A Sentinel has no CONFIG command, so only its config file shows an aclfile.
                if facts.role(of: action.nodes.first) == .sentinel, aclFile?.isEmpty != false {
                    action.arguments = ["SENTINEL", "FLUSHCONFIG"]
                } else if aclFile == "" {
                    action.arguments = ["CONFIG", "REWRITE"]
                }
            }
            guard let rewrite = action.serverAction, rewrite.rewritesFile, !action.nodes.isEmpty else { return action }
            action.nodes = action.nodes.filter { node in
                if facts[node, "service"] != nil { return false }
                guard let objection = objection(to: rewrite, on: node, changing: entries) else { return true }
                notes.append(objection.text(in: facts.language))
                return false
            }
            guard !action.nodes.isEmpty else { return nil }
            let servers = action.nodes.compactMap(facts.examination.deployment.running)
            guard rewrite == .rewriteConfig,
                enablesAOF || servers.contains(where: facts.examination.deployment.files.isWritingFirstAOF)
            else { return action }
            notes.append(
                facts.language.localized(
                    """
                    Run CONFIG REWRITE only after INFO persistence shows that the AOF rewrite has succeeded. Otherwise \
                    the server would restart empty after a crash.
                    """
                )
            )
            return nil
        }
    }

    private mutating func objection(to rewrite: Action, on node: NodeName, changing entries: [ConfigEntry])
        -> RewriteObjection?
    {
        if let origin = facts.origin(of: node), origin.isEphemeral(rewrite) {
            return .ephemeralFile(origin, rewrite: rewrite)
        }
        if rewrite == .rewriteConfig, facts[node, "config_file"] == "" {
            return .noConfigFile
        }
        let examination = facts.examination
        let isUnread = examination.kind == .live && !files.hasReadFile(of: node, for: rewrite.savedFile)
        if isUnread, !examination.commandLine.rewritesUnreadFiles { return .unreadFile }
        if rewrite == .rewriteConfig, !examination.commandLinePasswords(of: node).isEmpty {
            return .commandLinePassword
        }
        if rewrite == .rewriteConfig, let name = examination.settingHarmedByRewrite(on: node) {
            return .harmedSetting(name)
        }
        // Without other changes, replacing the file's values is the purpose of the step.
        if entries.isEmpty { return nil }
        return files.objection(
            to: rewrite,
            on: node,
            permitting: files.rewrite(by: rewrite, on: node, changing: entries),
            maxEdits: UnloadedEdits.maxListed + 1
        ).map { .pendingEdits($0) }
    }

    /// Warns about datasets that survive only because a firewall, a route or a password keeps them from syncing.
    ///
    /// Advice may remove that obstacle in prose, without a command that the gate could evaluate.
    private func warnings(_ finding: Finding?) -> [String] {
        guard let finding, finding.rule.harm != .loss else { return [] }
        guard finding.ownSeverity >= .error || finding.rule.hasFixedSeverity else { return [] }
        let near = finding.nodes.filter(gate.deployment.copies.contains).flatMap {
            gate.deployment.disconnectedDatasets(near: $0)
        }
        return Set(near.map(\.node)).sorted().compactMap { node in
            if let warning = warning(forHung: node) { return warning }
            let copy = gate.deployment.copies[node]
            guard let master = copy.master.map({ gate.deployment.copies[$0] }),
                gate.deployment.copies.survival(of: copy, under: master) == .lacking
            else { return nil }
            let own = copy.summary(gate.language)
            let new = master.summary(gate.language)
            return gate.language.localized(
                """
                Back up \(node) (\(own)) before you fix this problem. After the fix, this replica may sync from its \
                master \(master.node) (\(new)), which would overwrite the replica's data.
                """
            )
        }
    }

    /// A hung replica has missed the loss of its master's data, and syncs as soon as it runs again.
    private func warning(forHung replica: NodeName) -> String? {
        let examination = facts.examination
        guard let master = gate.deployment.copies[replica].master,
            examination.deployment.scan.absentMembers.contains(where: { $0.node == replica && $0.reason == .hung }),
            examination.diagnosis.unfilteredFindings.contains(where: {
                $0.clientEffect == .keysMissing && $0.nodes.first == master
            })
        else { return nil }
        return gate.language.localized(
            """
            \(replica) may still hold data that \(master) has lost, and a sync would overwrite that data. Before you \
            resume the replica's process, block syncs on the master (ACL SETUSER default -psync -sync, if the \
            replication user is \"default\"). Then run rcdoctor fix --apply, which backs up the replica.
            """
        )
    }

    /// The verdicts on the commands of one step, each with the settings and users that the earlier ones leave.
    private func verdicts(onSequence steps: [Instruction.Action]) -> [Gate.Verdict?] {
        var preview = self
        var verdicts: [Gate.Verdict?] = []
        for step in steps {
            verdicts += preview.verdicts(on: step)
            guard let action = step.serverAction, !action.changedEntries.isEmpty else { continue }
            for node in step.nodes { preview.gate.apply(action, on: node) }
        }
        return verdicts
    }

    /// The verdicts for the nodes of an action, or for each node that the operator may pick; nil stands for unchecked.
    private func verdicts(on action: Instruction.Action) -> [Gate.Verdict?] {
        if action.changesNothing || action.kind == .set && facts.examination.kind == .files { return [] }
        let named = action.nodes.filter { $0.endpoint != nil }
        let running = named.isEmpty ? gate.deployment.copies.all.filter { $0.place == .memory }.map(\.node) : named
        let nodes = running.isEmpty ? [AdviceResolver.anyNode] : running
        switch (action.kind, action.operation) {
        case (.run, _), (.set, _):
            let changesMaster = ["REPLICAOF", "SLAVEOF", "CLUSTER REPLICATE"].contains(action.commandName)
            guard changesMaster, action.serverAction != .promote else { return nodes.map { evaluate(action, on: $0) } }
            guard nodes.allSatisfy(gate.deployment.copies.contains) else { return [nil] }
            return named.isEmpty && action.commandName == "CLUSTER REPLICATE"
                ? [gate.evaluateNewMasterOfAnyReplica()]
                : nodes.map { evaluate(action, on: $0) ?? gate.evaluateNewMaster(of: $0) }
        case (.server, .start):
            return named.map { node in
                var verdict =
                    Startup.startCommand(of: node, in: facts.examination, copies: gate.deployment.copies)
                    .map { gate.evaluate(.onHost(.start($0)), on: node) } ?? gate.evaluateStart(of: node)
                verdict.refuse(Startup.roleCorrection(for: node, in: facts.examination))
                return verdict
            }
        case (.server, .stop), (.server, .restart): return nodes.map(evaluateRestart)
        case (.kubectl, _):
            return ["patch", "delete", "rollout"].contains(action.arguments.first)
                ? running.map(evaluateRestart) : [nil]
        case (.cli, _): return [gate.evaluateClusterTool(Array(action.arguments.dropFirst()))]
        case (.setAside, _) where action.removesObstacle: return []
        case (.setAside, _): return named.isEmpty ? [nil] : named.map(gate.evaluateSettingAside)
        case (.shell, _): return [nil]
        default: return []
        }
    }

    private func evaluate(_ step: Instruction.Action, on node: NodeName) -> Gate.Verdict? {
        guard let action = step.serverAction else { return nil }
        var verdict = gate.evaluate(action, on: node)
        switch action {
        case .unknown:
            guard let risk = Self.otherCommands[step.commandName] else { return nil }
            verdict = Gate.Verdict()
            verdict.risk = risk
            if step.commandName == "BGSAVE", gate.deployment.copies[node].unloadedFile == .rdb {
                verdict.refuse(.unloadedFile(node, file: .rdb))
            }
        case .promote, .failover:
            verdict.refuse(gate.objection(toPromoting: node).map { .promotion($0) })
        // The platform starts the server again at once.
        case .shutDown where facts.container(of: node) != nil && !verdict.mayLoseData:
            return gate.evaluateRestart(of: node, keepsFiles: true)
        case .assignSlot(let slot, let owner):
            verdict.refuse(gate.migrationLossReason { $0.id == owner && !$0.slots.contains(slot) }.map { .slots($0) })
        default: break
        }
        return verdict
    }

    /// Commands that no repair sends, and that delete no data.
    private static let otherCommands: [String: Risk] = [
        "BGSAVE": .safe, "BGREWRITEAOF": .safe, "MEMORY PURGE": .safe, "SCRIPT LOAD": .safe, "ACL LOAD": .disruptive,
        "CLIENT KILL": .disruptive, "CLIENT UNBLOCK": .disruptive, "SCRIPT FLUSH": .disruptive,
        "LATENCY RESET": .safe,
        // Only SHUTDOWN ABORT; the other forms are actions.
        "SHUTDOWN": .safe,
    ]

    /// Kubernetes restarts a server by replacing its pod, which keeps only the files on a persistent volume.
    private func evaluateRestart(of node: NodeName) -> Gate.Verdict {
        let container = facts.container(of: node)
        let isOnVolume = container?.start.mount(of: (facts[node, "dir"] ?? "") + "/")?.isLasting == true
        var verdict = Gate.Verdict()
        if gate.deployment.copies[node].place == .memory {
            verdict = gate.evaluateRestart(of: node, keepsFiles: container?.platform != .kubernetes || isOnVolume)
        } else if gate.deployment.copies.contains(node) {
            verdict = gate.evaluateStart(of: node)
        }
        verdict.risk = max(verdict.risk, .disruptive)
        return verdict
    }
}

extension Instruction.Action {
    var operation: AdviceStep.Operation? { kind == .server ? arguments.first.flatMap(AdviceStep.Operation.init) : nil }

    /// The arguments that the server gets; empty if this is not a server command.
    var command: [String] { kind == .set ? ["CONFIG", "SET"] + arguments : kind == .run ? arguments : [] }
    var commandName: String { ServerCommand.find(command)?.name ?? "" }
    var serverAction: Action? { command.isEmpty ? nil : Action(command.map { .text($0) }) }

    var savesSettings: Bool { kind == .set || serverAction?.rewritesFile == true }

    /// Whether pasting the action is harmless whatever its arguments are; rcdoctor asks before it changes anything.
    var changesNothing: Bool {
        switch kind {
        case .run:
            ReadOnlyCommands.contains(
                RESPCommand(command.first ?? "", arguments: command.dropFirst().map { .text($0) })
            )
        case .cli:
            ["--latency", "--latency-history", "--intrinsic-latency", "--stat", "--bigkeys"].contains(arguments.first)
                || arguments.starts(with: ["--cluster", "check"])
                || ["--cluster-simulate", "PING"].contains(arguments.last)
        case .kubectl: ["get", "describe", "logs"].contains(arguments.first) || isReadOnly
        case .server: [.status, .log, .previousLog].contains(operation)
        case .shell: isReadOnly
        case .config, .grepLog, .rcdoctor: true
        case .set, .firewall, .owner, .setAside: false
        }
    }
}
