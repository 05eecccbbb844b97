package import ClusterModel
package import Deployment
import Localization
import RuleFormat

/// Verdicts on advice that is not a complete ``Action``, because the operator or another tool decides a part of it.
extension Gate {
    /// Evaluates advice in which the operator fills in the new master of a node.
    package func evaluateNewMaster(of node: NodeName) -> Verdict {
        guard deployment.copies[node].place == .memory else { return Verdict() }
        var predictor = EffectPredictor(on: node, in: deployment)
        predictor.follow(NodeName(standIn: .newMaster))
        return judge(predictor.effects)
    }

    /// Evaluates advice in which the operator picks the replica that gets a new master; it must be safe for each one.
    package func evaluateNewMasterOfAnyReplica() -> Verdict {
        var verdict = Verdict()
        for copy in deployment.copies.all.sorted(by: { $0.node < $1.node }) where copy.master != nil && !copy.isEmpty {
            let own = evaluateNewMaster(of: copy.node)
            guard own.mayLoseData else { continue }
            verdict.risk = .destructive
            verdict.reasons.append(own.warning(in: language))
        }
        return verdict
    }

    /// Evaluates advice to start a server whose files can't be read.
    package func evaluateStart(of node: NodeName) -> Verdict {
        var predictor = EffectPredictor(on: node, in: deployment)
        predictor.startUnseen()
        return judge(predictor.effects)
    }

    /// Evaluates advice to restart a server, assuming that it is back before any replica can be promoted.
    ///
    /// - Parameter keepsFiles: false for a replaced container whose data directory is not on a volume.
    package func evaluateRestart(of node: NodeName, keepsFiles: Bool) -> Verdict {
        var verdict = Verdict()
        let copy = deployment.copies[node]
        if copy.isEmpty || keepsFiles && deployment.keepsKeys(throughRestartOf: node) { return verdict }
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

    /// The verdict on the values and the users that some actions set.
    ///
    /// Predicting the syncs for every option of a large cluster would be too slow; the selected plan gets all checks.
    package func evaluateIntent(of actions: [(action: Action, node: NodeName)]) -> Verdict {
        var gate = self
        var verdict = Verdict()
        verdict.refuse(FindingCheck(gate: self).refusalOfEveryChange)
        let onlySaves = actions.allSatisfy(\.action.rewritesFile)
        for (action, node) in actions {
            if case .set(let name, .text(let value)) = action {
                let change = SettingChange(of: name, on: node, server: gate.deployment[node], to: value)
                SettingCheck(gate: gate).judge(change, into: &verdict)
                gate.apply(action, on: node)
            } else if onlySaves || action.changedEntries.contains(where: \.isUser) {
                verdict.relaxations.formUnion(evaluate(action, on: node).relaxations)
            }
        }
        return verdict
    }

    /// Whether a replica could load a full sync from a master, as far as their versions show.
    package func canSync(_ replica: NodeName, from master: NodeName) -> Bool {
        LinkCheck(gate: self).refusal(ofSyncFrom: master, to: replica) == nil
    }

    /// Why advice should promote another replica of the shard; a procedure makes that choice itself.
    package func objection(toPromoting node: NodeName) -> PromotionObstacle? {
        // A server that two groups of Sentinels claim has to leave one of them.
        let groups = Set(deployment.copies.sentinels.filter { $0.members.contains(node) }.map(\.group))
        guard deployment.copies[node].process?.isMaster == false, groups.count < 2 else { return nil }
        let others = deployment.copies.shard(of: node).filter { $0.node != node && $0.place == .memory }
        let replicas = [node] + others.filter { $0.process?.isMaster == false }.map(\.node)
        let areCurrent = replicas.allSatisfy { deployment.copies[$0].process?.linkIsUp == true }
        guard let best = deployment.copies.successors(among: replicas, areCurrent: areCurrent).first, best.node != node
        else {
            return nil
        }
        if let setting = deployment.copies[node].noFailoverSetting, best.noFailoverSetting == nil {
            return .forbiddenBySetting(node, setting: setting, alternative: best.node)
        }
        return areCurrent || deployment.copies[node].containment(of: best) >= .superseded
            ? nil : .olderData(node, alternative: best.node)
    }

    /// Why a master may evict keys if slots are spread evenly by a tool that does not measure them.
    var evictionByRebalancing: MemoryShortage? {
        transfersByRebalancing.lazy.compactMap { [deployment] transfer in
            deployment[transfer.holder].flatMap {
                deployment[transfer.receiver]?.eviction(byKeysOf: $0)
            }
        }.first
    }

    /// Any master with more than its share of the slots may give some to any master with less.
    private var transfersByRebalancing: [Effects.Transfer] {
        let masters = deployment.clusterMasters
        let share = HashSlot.count / max(1, masters.count) + 1
        let sources = masters.filter { $0.slots.count > share }
        return masters.filter { $0.slots.count < share - 1 }.flatMap { target in
            sources.map { Effects.Transfer(kind: .slots, holder: $0.name, receiver: target.name) }
        }
    }

    /// Why a master may delete the keys of a slot that it gets without the protection of `UnclaimedSlots`.
    package func migrationLossReason(to isTarget: (Server) -> Bool = { _ in true }) -> SlotRefusal? {
        guard deployment.clusterMasters.contains(where: { $0.keys > 0 }) else { return nil }
        for target in deployment.clusterMasters where isTarget(target) {
            // Measured on Valkey 9.1.0 with redis-cli 8.8.0; valkey-cli 9.1.0 moves all databases.
            if deployment.clusterMasters.contains(where: \.hasKeysOutsideDatabase0) {
                return .keysOutsideDatabase0
            }
            guard let version = target.version, ServerBug.dropsImportedSlot.affects(version) else { continue }
            return .mayDropImportedSlot(target.name, version: version)
        }
        return nil
    }

    /// Evaluates `redis-cli --cluster`, which moves keys without looking at formats or hidden keys.
    ///
    /// - Parameter argv: the arguments after `--cluster`.
    /// - Returns: nil for a subcommand whose effects are unknown.
    package func evaluateClusterTool(_ argv: [String]) -> Verdict? {
        var effects = Effects(node: NodeName(standIn: .anyNode), changesTopology: true, updatesNodesConf: true)
        switch argv.first {
        case "create", "set-timeout": return Verdict()
        case "add-node":
            var verdict = judge(effects)
            guard argv.count > 2 else { return verdict }
            verdict.refuse(SlotCheck(gate: self).lossByJoining(NodeName(argv[1]), to: NodeName(argv[2])))
            return verdict
        case "fix", "rebalance", "reshard": effects.disruptsClients = true
        default: return nil
        }
        if argv.first == "rebalance" { effects.transfers = transfersByRebalancing }
        var verdict = judge(effects)
        let masters = deployment.clusterMasters.filter(\.knowsOthers)
        if argv.first == "fix", let hiding = masters.first(where: { $0.hiddenKeys > 0 }) {
            verdict.refuse(.slots(.keysHiddenFromClusterTool(hiding.name)))
        }
        let oneOfEachFormat = masters.grouped { $0.version?.rdbVersion }.compactMap(\.first?.name)
        for writer in oneOfEachFormat {
            for reader in oneOfEachFormat {
                verdict.refuse(LinkCheck(gate: self).formatIncompatibility(from: writer, at: reader))
            }
        }
        if argv.first == "rebalance" { verdict.refuse(evictionByRebalancing.map(GateRefusal.memory)) }
        verdict.refuse(migrationLossReason().map(GateRefusal.slots))
        return verdict
    }
}

extension Gate {
    /// Evaluates advice to set a data file aside, after which the server starts without its dataset.
    ///
    /// - Returns: nil if the server is not known.
    package func evaluateSettingAside(on node: NodeName) -> Verdict? {
        guard deployment.copies.contains(node) else { return nil }
        var verdict = Verdict()
        let hasSource = deployment.copies.shard(of: node).contains { $0.node != node && $0.process?.isMaster == true }
        if deployment.copies[node].place == .memory {
            verdict.markDestructive(because: language.localized("\(node) is running, and may still use the file."))
        } else if !hasSource {
            verdict.markDestructive(
                because: language.localized("\(node) would start empty, and has no running master to sync from.")
            )
        }
        return verdict
    }
}
