import ClusterModel
import ConfigFiles
import Deployment
import Diagnosis
import Examination
import Gate
import Hosts
import Localization
import RuleFormat

/// The commands of a ``Recovery`` outside of a cluster, with or without Sentinels.
struct ReplicationRecovery {
    private let recovery: Recovery
    private let examination: Examination
    private var deployment: Deployment { examination.deployment }
    private let copies: Copies
    /// The replicas that the user wants promoted.
    private let chosen: [NodeName]
    private let language: Language

    init(_ recovery: Recovery) {
        self.recovery = recovery
        examination = recovery.examination
        copies = recovery.copies
        chosen = recovery.chosen
        language = examination.language
    }

    func plan() -> RepairPlan {
        // The running Sentinels would name the wrong master until they hear from these.
        if case let informed = betterInformedSentinels, !informed.isEmpty {
            var steps = informed.flatMap(recovery.start)
            // A Sentinel publishes its configuration every two seconds.
            if !steps.isEmpty { steps[steps.count - 1].verification.delay = .seconds(4) }
            return RepairPlan(steps: steps)
        }
        var plan = RepairPlan()
        var isComplete = true
        for (master, remedy) in recovery.outages {
            switch remedy {
            case .startMaster: plan.steps += startAsMaster(master)
            case .promote(let replica) where deployment.running(replica) == nil:
                // Plan the rest next round, once the replica's passwords and its state in Sentinel are known.
                plan.steps += recovery.start(replica)
                isComplete = false
            case .promote where recovery.lost.contains(master):
                let replacement = replace(master.name)
                plan.steps += replacement.steps
                plan.advice += replacement.advice.map(Recovery.advice)
            case .promote(let replica):
                guard let finding = recovery.findings(about: master).first else { continue }
                let result = promote(replica, overStopped: master, for: finding)
                plan.steps += result.steps + (recovery.isForced ? result.options.first?.steps ?? [] : [])
                for text in result.advice { plan.advise(finding, message: text) }
                isComplete = isComplete && result.steps.contains { $0.hostOperation != nil }
            case .wait, .reassignSlots, .hold: break
            }
        }
        for (index, step) in plan.steps.enumerated() {
            guard case .start? = step.hostOperation, deployment.mayHaveUnlistedReplicas(step.node) else { continue }
            plan.steps[index].impact.warning = language.localized(
                "rcdoctor first listens at this address for a few seconds, to find and compare any further replicas"
            )
        }
        if !recovery.lost.isEmpty, !plan.steps.isEmpty, let resetAdvice {
            plan.advice.append(Recovery.advice(resetAdvice))
        }
        // Sentinels that start before the roles are settled would begin a failover of their own.
        if recovery.lost.isEmpty, isComplete {
            plan.steps += recovery.remainingServers.flatMap { recovery.start($0.name).dispensable }
        }
        return plan
    }

    /// The stopped Sentinels whose config files record a failover that all running Sentinels have missed.
    private var betterInformedSentinels: [NodeName] {
        recovery.absent.map(\.name).filter { node in
            let saved = examination.hosts.config(ofStopped: node)?.monitoredLinks ?? []
            return saved.contains { group, epoch, _ in
                let entries = copies.sentinels.filter { $0.group == group }.compactMap(deployment.group)
                return entries.compactMap(\.master.configEpoch).max().map { $0 < epoch } ?? false
            }
        }
    }

    /// Starts a master, unless a replica has been promoted since the scan or is about to be.
    private func startAsMaster(_ master: Member) -> [RepairStep] {
        var steps = recovery.start(master.name)
        guard let index = steps.firstIndex(where: { $0.edit == nil }) else { return steps }
        let sentinels = copies.sentinels.filter { $0.master == master.name }
        let canElect = Election(replacing: master, in: examination) != nil
        let margin = canElect ? EncodedAsMilliseconds(wrappedValue: Election.startTime) : nil
        let announcements = sentinels.map { deployment.announcement(of: [master.name], by: $0) }
        steps[index].guards =
            copies.attachedReplicas(of: master.name).compactMap(\.unchangedReplica) + announcements
            + sentinels.map { Condition($0.node, kind: .postponesFailover(group: $0.group, margin: margin)) }
        steps[index].verification.checks = announcements
        return steps
    }

    /// Changes the config file of a stopped master, promotes a replica, and only then starts the former master.
    private func promote(_ replica: NodeName, overStopped master: Member, for finding: Finding) -> ProcedureResult {
        guard copies.sentinels.contains(where: { $0.master == master.name }) else {
            let swap = RoleSwap(replica: replica, master: master.name, for: finding, in: examination)
            return swap?.plan(starting: recovery.start(master, asReplicaOf: replica)) ?? ProcedureResult()
        }
        guard let successor = successor(of: master.name) else { return ProcedureResult() }
        var result = replace(master.name)
        // If one of these steps fails, the shared finding stops the others.
        for index in result.steps.indices {
            result.steps[index].origin = .rule(id: finding.rule.id)
            result.steps[index].findings = [finding.id]
        }
        let startup = recovery.start(master, asReplicaOf: successor.name)
        result.steps = startup.filter { $0.edit != nil } + result.steps + startup.filter { $0.edit == nil }.dispensable
        return result
    }

    /// Why the plan of `--gone` can't give each group a master; nil if the known preconditions hold.
    var objection: RecoveryObjection? {
        for (master, remedy) in recovery.outages {
            if let reason = recovery.objection(toReplacing: master) {
                return .partialView(reason)
            }
            if case .promote(let replica) = remedy,
                let reason = objection(toMonitoring: replica, replacing: master.name)
            {
                return reason
            }
        }
        return nil
    }

    /// Why Sentinels that don't list a replica can't be made to monitor it; nil if they list it, or can.
    func objection(toMonitoring name: NodeName, replacing master: NodeName) -> RecoveryObjection? {
        let sentinels = copies.sentinels.filter { $0.master == master }
        guard let sentinel = sentinels.first, let replica = deployment.running(name),
            !sentinels.contains(where: { $0.members.contains(name) })
        else { return nil }
        let hasScripts = sentinels.compactMap(deployment.group).contains(where: \.master.hasScripts)
        guard hasScripts || examination.requiresPassword(replica) && examination.acceptedPassword(at: [replica]) == nil
        else { return nil }
        let address = deployment.peerAddress(of: replica, for: sentinel.node, purpose: .replication)
        return .unlistedBySentinels(name, group: sentinel.group, address: address)
    }

    private func runningReplicas(of master: NodeName) -> [Server] {
        deployment.servers.filter { $0.isReplica && copies[$0.name].master == master }
    }

    /// The replica with the newest data; of several, the one that a Sentinel would promote.
    private func successor(of master: NodeName) -> Server? {
        let replicas = runningReplicas(of: master)
        let candidates = copies.sentinels.filter { $0.master == master }.map(\.candidate)
        return candidates.first { isBest($0, among: replicas) }.flatMap(deployment.running)
            ?? deployment.successor(among: replicas, chosen: chosen)
    }

    /// Makes the best replica of a master that is down the new master, and points the others at it.
    private func replace(_ master: NodeName) -> ProcedureResult {
        guard let best = successor(of: master) else { return ProcedureResult() }
        let replicas = runningReplicas(of: master)
        let sentinels = copies.sentinels.filter { $0.master == master }
        if sentinels.isEmpty, let promoted = promotedPeer(of: best) {
            return ProcedureResult(steps: follow(promoted, nodes: replicas))
        }
        var result = ProcedureResult()
        // A Sentinel may still promote another replica, and a sync would then overwrite the best dataset.
        let others = replicas.filter { $0.name != best.name }.map { copies[$0.name] }
        if !sentinels.isEmpty, others.contains(where: { $0.containment(of: copies[best.name]) < .contained }) {
            result.steps = [Recovery.step(on: best.name, title: PendingSyncs.title, action: .saveCopy, risk: .safe)]
        }
        if let sentinel = sentinels.first(where: { $0.candidate == best.name }) {
            var step = failover(by: sentinel, to: [best.name], all: sentinels)
            step.guards = [copies[best.name].unchangedReplica].compactMap(\.self)
            step.verification.checks.append(Condition(best.name, kind: .isMaster))
            markDataLoss(of: master, ifEmpty: best, in: &step)
            // The Sentinel now reconfigures the replicas, and closes their client connections when it does.
            step.verification.recheckDelay = .milliseconds(1500)
            let rest = follow(best, nodes: replicas)
            var steps = [step] + rest.filter { !$0.action.rewritesFile }
            steps[steps.count - 1].verification.checks.append(deployment.endOfFailover(at: sentinel))
            result.steps += steps + rest.filter(\.action.rewritesFile)
        } else {
            result += promoteDirectly(best, replacing: master, sentinels: sentinels)
        }
        // Check this last: a Sentinel waits for each replica's link, which the steps above may have to repair.
        result.steps[result.steps.count - 1].verification.checks += sentinels.map(deployment.endOfFailover)
        return result
    }

    /// Promotes a replica that no Sentinel would choose, and then has the Sentinels switch.
    private func promoteDirectly(_ best: Server, replacing master: NodeName, sentinels: [Copies.Sentinel])
        -> ProcedureResult
    {
        let replicas = runningReplicas(of: master)
        var step = Recovery.step(
            on: best.name,
            title: "promote this replica of \(master)"
                + (recovery.isNewest(best.name, after: master) ? ", because it has the most recent data" : ""),
            action: .promote
        )
        step.guards = replicas.compactMap { copies[$0.name].unchangedReplica }
        step.verification.checks = [Condition(best.name, kind: .isMaster)]
        markDataLoss(of: master, ifEmpty: best, in: &step)
        var steps = [step] + persistRole(of: best) + follow(best, nodes: replicas + newServers)
        guard let informed = sentinels.first(where: { $0.members.contains(best.name) }) else {
            var advice = recovery.lost.isEmpty ? [] : [redirectAdvice(from: master, to: best.name)]
            if !sentinels.isEmpty {
                let list = language.names(sentinels.map(\.node))
                advice.append(
                    language.localized(
                        """
                        Only \(list) will monitor the new master. If there are other Sentinels, pass their addresses \
                        to rcdoctor too.
                        """
                    )
                )
            }
            return ProcedureResult(steps: steps + monitor(best, with: sentinels), advice: advice)
        }
        // Now all replicas have the newest dataset, so it does not matter which of them the Sentinel picks.
        steps.append(failover(by: informed, to: replicas.map(\.name), all: sentinels))
        guard copies[best.name].noFailoverSetting != nil else { return ProcedureResult(steps: steps) }
        var allow = setPriority("1", of: best, title: "allow the Sentinels to promote this replica")
        // While the master is down, the Sentinels request INFO once a second.
        allow.verification.delay = .seconds(3)
        // The Sentinel has closed our connection; unlike a command, a check retries and so reconnects.
        steps = steps.checked(by: [Condition(best.name, kind: .isMaster)])
        let restore = setPriority("0", of: best, title: "restore the original replica-priority")
        return ProcedureResult(steps: [allow] + steps + [restore] + persistRole(of: best))
    }

    private var resetAdvice: String? {
        guard let sentinel = copies.sentinels.first(where: { $0.members.count > 1 }) else { return nil }
        return language.localized(
            """
            The Sentinels still list the lost servers, and will turn any server that returns into a replica. To remove \
            these entries, first wipe the lost hosts and replace any lost Sentinels. Then reset the master \
            \"\(sentinel.group)\" with SENTINEL RESET on each Sentinel, 30 s apart.
            """
        )
    }

    /// Points Sentinels that list no replica at the new master, and restores the settings that SENTINEL REMOVE drops.
    private func monitor(_ master: Server, with sentinels: [Copies.Sentinel]) -> [RepairStep] {
        sentinels.flatMap { sentinel -> [RepairStep] in
            guard let entry = deployment.group(of: sentinel)?.master, let quorum = entry.quorum else { return [] }
            let group = sentinel.group
            let address = deployment.peerAddress(of: master, for: sentinel.node, purpose: .replication)
            var actions: [Action] = [
                .sentinelRemove(group: group), .sentinelMonitor(group: group, address, quorum: quorum),
            ]
            if let password = examination.acceptedPassword(at: [master]), password != .text("") {
                // Before 7.0, a Sentinel authenticates only when it connects.
                actions += [.sentinelSet(group: group, name: "auth-pass", password), .sentinelReset(group: group)]
            }
            actions += entry.failoverOptions.map { .sentinelSet(group: group, name: $0.name, .text($0.value)) }
            let title = "monitor \(master.name) with the same settings, because the Sentinel has no replica to promote"
            return actions.map { Recovery.step(on: sentinel.node, title: title, action: $0) }
        }
    }

    /// A running master that has inherited the replica's replication ID, and so has already been promoted.
    private func promotedPeer(of replica: Server) -> Server? {
        deployment.servers.first {
            !$0.isReplica
                && ($0.sharesReplicationID(with: replica)
                    || $0.replicationID == replica.replicationID)
        }
    }

    /// Empty servers that were named as targets, and have neither a master nor replicas.
    private var newServers: [Server] {
        deployment.servers.filter {
            !recovery.lost.isEmpty && $0.isSeed && !$0.isReplica && copies[$0.name].isEmpty
                && $0.connectedReplicaCount == 0
        }
    }

    private func isBest(_ candidate: NodeName?, among replicas: [Server]) -> Bool {
        guard let candidate, replicas.contains(where: { $0.name == candidate }) else { return false }
        if replicas.contains(where: { chosen.contains($0.name) }) { return chosen.contains(candidate) }
        return replicas.allSatisfy {
            $0.name == candidate || copies[candidate].containment(of: copies[$0.name]) >= .superseded
        }
    }

    /// SENTINEL FAILOVER needs no other Sentinel to agree.
    private func failover(by sentinel: Copies.Sentinel, to replicas: [NodeName], all: [Copies.Sentinel]) -> RepairStep {
        var step = Recovery.step(
            on: sentinel.node,
            title: "fail over from \(sentinel.master)",
            action: .sentinelFailover(sentinel.group)
        )
        step.verification.checks = all.map { deployment.announcement(of: replicas, by: $0) }
        return step
    }

    private func follow(_ master: Server, nodes: [Server]) -> [RepairStep] {
        nodes.filter { $0.name != master.name }.flatMap { node -> [RepairStep] in
            let address = deployment.peerAddress(of: master, for: node.name, purpose: .replication)
            var step = Recovery.step(on: node.name, title: "replicate from \(master.name)", action: .replicaOf(address))
            // A wrong password may have disconnected the replica, and must not stop the recovery.
            if node.replicationUser == nil, let password = examination.acceptedPassword(at: [master]),
                deployment.authentication.isRefused(node.name, by: master.name)
            {
                step.precedingActions = [.set("masterauth", password.shown(as: "masterauth"))]
                step.title += ", with its password as masterauth"
            }
            step.verification.checks = [Condition(node.name, kind: .linkUp)]
            step.verification.timeout = .seconds(120)
            return ([step] + persistRole(of: node)).dispensable
        }
    }

    private func setPriority(_ value: String, of node: Server, title: String) -> RepairStep {
        Recovery.step(on: node.name, title: title, action: .set("replica-priority", .text(value)))
    }

    /// Rewrites the config file, so that a restart does not restore the old role.
    private func persistRole(of node: Server) -> [RepairStep] {
        [Recovery.step(on: node.name, title: "persist the new role", action: .rewriteConfig, risk: .safe)]
    }

    private func markDataLoss(of master: NodeName, ifEmpty replica: Server, in step: inout RepairStep) {
        guard deployment.hasNoCopy(replica) else { return }
        step.risk = .destructive
        step.impact.warning = language.localized(
            "no replica has the data of \(master), so the new master will start empty"
        )
    }

    private func redirectAdvice(from master: NodeName, to successor: NodeName) -> String {
        language.localized(
            """
            Point your clients at \(successor), which will be the new master. If \(master) returns, it will still act \
            as a master, so keep clients away from it.
            """
        )
    }
}
