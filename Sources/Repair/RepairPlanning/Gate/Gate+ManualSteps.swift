import ClusterModel
import Derivations
import Localization
import RuleFormat

/// Verdicts on advice that is not a complete ``Action``, because the operator or another tool decides a part of it.
extension Gate {
    /// Evaluates advice in which the operator fills in the new master of a node.
    func evaluateNewMaster(of node: NodeName) -> Verdict {
        guard state.copies[node].place == .memory else { return Verdict() }
        var predictor = EffectPredictor(on: node, in: state)
        predictor.follow(NodeName(standIn: .newMaster))
        return judge(predictor.effects)
    }

    /// Evaluates advice in which the operator picks the replica that gets a new master; it must be safe for each one.
    func evaluateNewMasterOfAnyReplica() -> Verdict {
        var verdict = Verdict()
        for copy in state.copies.all.sorted(by: { $0.node < $1.node }) where copy.master != nil && !copy.isEmpty {
            let own = evaluateNewMaster(of: copy.node)
            guard own.mayLoseData else { continue }
            verdict.risk = .destructive
            verdict.reasons.append(own.warning(in: language))
        }
        return verdict
    }

    /// Evaluates advice to start a server whose files can't be read.
    func evaluateStart(of node: NodeName) -> Verdict {
        var predictor = EffectPredictor(on: node, in: state)
        predictor.startUnseen()
        return judge(predictor.effects)
    }

    /// Evaluates advice to restart a server, assuming that it is back before any replica can be promoted.
    ///
    /// - Parameter keepsFiles: false for a replaced container whose data directory is not on a volume.
    func evaluateRestart(of node: NodeName, keepsFiles: Bool) -> Verdict {
        var verdict = Verdict()
        let copy = state.copies[node]
        if copy.isEmpty || keepsFiles && (copy.process?.writesAOF == true || copy.hasSavePoints) { return verdict }
        guard copy.process?.isMaster == true else { return judge(Effects(node: node, removal: .wiped)) }
        verdict.risk = .destructive
        verdict.reasons = [
            language.localized(
                """
                A restart would lose all data on \(node) (\(copy.summary(language, isBrief: true))), and any replicas \
                would then sync the empty dataset. First save the data to persistent storage, or fail over to a \
                replica.
                """
            )
        ]
        return verdict
    }

    /// Why advice should promote another replica of the shard; a procedure makes that choice itself.
    func objection(toPromoting node: NodeName) -> PromotionRefusal? {
        // A server that two groups of Sentinels claim has to leave one of them.
        let groups = Set(state.copies.sentinels.filter { $0.members.contains(node) }.map(\.group))
        guard state.copies[node].process?.isMaster == false, groups.count < 2 else { return nil }
        let others = state.copies.shard(of: node).filter { $0.node != node && $0.place == .memory }
        let replicas = [node] + others.filter { $0.process?.isMaster == false }.map(\.node)
        let areCurrent = replicas.allSatisfy { state.copies[$0].process?.linkIsUp == true }
        guard let best = state.copies.successors(among: replicas, areCurrent: areCurrent).first, best.node != node
        else {
            return nil
        }
        if let setting = state.copies[node].noFailoverSetting, best.noFailoverSetting == nil {
            return .forbiddenBySetting(node, setting: setting, alternative: best.node)
        }
        return areCurrent || state.copies[node].containment(of: best) >= .superseded
            ? nil : .olderData(node, alternative: best.node)
    }

    /// Why a master may evict keys if slots are spread evenly by a tool that does not measure them.
    var evictionByRebalancing: MemoryShortage? {
        transfersByRebalancing.lazy.compactMap { [state] transfer in
            state.nodes[transfer.holder].flatMap {
                state.nodes[transfer.receiver]?.eviction(byKeysOf: $0, name: transfer.receiver)
            }
        }.first
    }

    /// Any master with more than its share of the slots may give some to any master with less.
    private var transfersByRebalancing: [Effects.Transfer] {
        let masters = state.masters
        let share = HashSlot.count / max(1, masters.count) + 1
        let sources = masters.filter { $0.server.slots.count > share }
        return masters.filter { $0.server.slots.count < share - 1 }.flatMap { target in
            sources.map { Effects.Transfer(kind: .slots, holder: $0.name, receiver: target.name) }
        }
    }

    /// Why a master may delete the keys of a slot that it gets without the protection of `UnclaimedSlots`.
    func migrationLossReason(to isTarget: (ServerState) -> Bool = { _ in true }) -> SlotRefusal? {
        guard state.masters.contains(where: { $0.server.keys > 0 }) else { return nil }
        for (name, target) in state.masters where isTarget(target) {
            // Measured on Valkey 9.1.0 with redis-cli 8.8.0; valkey-cli 9.1.0 moves all databases.
            if state.masters.contains(where: \.server.hasKeysOutsideDatabase0) {
                return .keysOutsideDatabase0
            }
            guard let version = target.version, ServerBug.dropsImportedSlot.affects(version) else { continue }
            return .mayDropImportedSlot(name, version: version)
        }
        return nil
    }

    /// Evaluates `redis-cli --cluster`, which moves keys without looking at formats or hidden keys.
    ///
    /// - Parameter argv: the arguments after `--cluster`.
    /// - Returns: nil for a subcommand whose effects are unknown.
    func evaluateClusterTool(_ argv: [String]) -> Verdict? {
        var effects = Effects(node: AdviceResolver.anyNode, changesTopology: true, updatesNodesConf: true)
        switch argv.first {
        case "create", "set-timeout": return Verdict()
        case "add-node":
            var verdict = judge(effects)
            guard argv.count > 2 else { return verdict }
            verdict.refuse(SlotCheck(state: state).lossByJoining(NodeName(argv[1]), to: NodeName(argv[2])))
            return verdict
        case "fix", "rebalance", "reshard": effects.disruptsClients = true
        default: return nil
        }
        if argv.first == "rebalance" { effects.transfers = transfersByRebalancing }
        var verdict = judge(effects)
        let masters = state.masters.filter(\.server.knowsOthers)
        if argv.first == "fix", let hiding = masters.first(where: { $0.server.hiddenKeys > 0 }) {
            verdict.refuse(.slots(.keysHiddenFromClusterTool(hiding.name)))
        }
        let oneOfEachFormat = masters.grouped { $0.server.version?.rdbVersion }.compactMap(\.first?.name)
        for writer in oneOfEachFormat {
            for reader in oneOfEachFormat {
                verdict.refuse(LinkCheck(state: state).formatIncompatibility(from: writer, at: reader))
            }
        }
        if argv.first == "rebalance" { verdict.refuse(evictionByRebalancing.map(GateRefusal.memory)) }
        verdict.refuse(migrationLossReason().map(GateRefusal.slots))
        return verdict
    }
}
