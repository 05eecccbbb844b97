import ClusterModel
import Derivations
import Examination
import Facts
import Hosts
import Localization
import Nodes
import RuleFormat

/// The commands of a ``Recovery`` outside of a cluster, with or without Sentinels.
struct ReplicationRecovery {
    private let recovery: Recovery
    private let examination: Examination
    private let copies: Copies
    /// The replicas that the user wants promoted.
    private let chosen: [String]
    private let language: Language

    init(_ recovery: Recovery) {
        self.recovery = recovery
        (examination, copies, chosen) = (recovery.examination, recovery.copies, recovery.chosen)
        language = examination.language
    }

    func plan() -> RepairPlan {
        var plan = RepairPlan()
        var lost: [String] = []
        var isComplete = true
        for (master, remedy) in recovery.outages {
            switch remedy {
            case .startMaster: plan.steps += recovery.start(master.name)
            case .promote(let replica) where examination.member(replica) == nil:
                // Plan the rest next round, once the replica's passwords and its state in Sentinel are known.
                plan.steps += recovery.start(replica)
                isComplete = false
            case .promote where recovery.lost.contains(master): lost.append(master.name)
            case .promote(let replica):
                guard let finding = recovery.findings(about: master).first else { continue }
                let result = PromoteNewestReplica.steps(
                    replica,
                    over: master.name,
                    starting: recovery.start(master.name),
                    for: finding,
                    in: examination,
                    copies: copies
                )
                plan.steps += result.steps + (recovery.isForced ? result.options.first?.steps ?? [] : [])
                for text in result.advice { plan.advise(finding, message: text) }
                plan.advise(finding, steps: result.instructions)
                isComplete = isComplete && result.steps.contains { $0.hostOperation != nil }
            case .wait, .reassignSlots, .hold: break
            }
        }
        if let step = plan.steps.firstIndex(where: { $0.hostOperation != nil }), let warning = unlistedReplicas {
            plan.steps[step].loses = warning
        }
        if !lost.isEmpty {
            replace(lost, in: &plan)
        } else if recovery.lost.isEmpty {
            let servers = recovery.remainingServers.filter { isComplete || examination.isSentinel($0.name) }
            plan.steps += servers.flatMap { recovery.start($0.name) + rejoin($0.name) }
        }
        return plan
    }

    /// A warning that a stopped master may have further replicas; nil if Sentinels or a nodes.conf list them all.
    var unlistedReplicas: String? {
        guard copies.sentinels.isEmpty, !recovery.isCluster, examination.hosts.membersOfStoppedServers.isEmpty,
            let master = recovery.outages.first?.master.name
        else { return nil }
        let list = language.names(copies.shard(of: master).map(\.node))
        return language.localized(
            "rcdoctor has compared only \(list). If \(master) has other replicas, add them to the targets: they may have newer data."
        )
    }

    /// Attaches a started server to the current master before it accepts writes that the Sentinels would discard.
    private func rejoin(_ node: String) -> [RepairStep] {
        guard let master = examination.member(copies[node].master),
            copies.sentinels.contains(where: { $0.master == master.name })
        else { return [] }
        let action = Action.replicaOf(master.replicationEndpoint())
        return [Recovery.step(on: node, title: "replicate from the master that the Sentinels elected", action: action)]
    }

    /// Why the Sentinels can't be given a new master; nil if the known preconditions hold.
    var objection: String? {
        for case (let master, .promote(let name)) in recovery.outages where recovery.lost.contains(master) {
            let sentinels = copies.sentinels.filter { $0.master == master.name }
            let absent = Set(examination.absentMembers.map(\.node) + [master.name])
            if let node = sentinels.flatMap(\.members).first(where: {
                examination.member($0) == nil && !absent.contains($0)
            }) {
                return language.localized(
                    "the Sentinels list the replica \(node), which could not be examined and may have the newest data."
                )
            }
            guard let group = sentinels.first?.group, let replica = examination.member(name),
                !sentinels.contains(where: { $0.members.contains(name) })
            else { continue }
            let hasScripts = sentinels.compactMap(examination.entry).contains {
                $0.text("notification-script") ?? $0.text("client-reconfig-script") != nil
            }
            guard hasScripts || replica.authRequired == true && examination.vault[name, "requirepass"]?.isEmpty != false
            else { continue }
            return language.localized(
                """
                the Sentinels don't list the replica \(name), and SENTINEL MONITOR would discard their script or user \
                settings. Stop each Sentinel, add 'sentinel known-replica \(group) \
                \(replica.replicationEndpoint().host) \(String(replica.replicationEndpoint().port))' to its config \
                file, and start it again.
                """
            )
        }
        return nil
    }

    /// Makes the best replica of each lost master the master, and points the others at it.
    private func replace(_ lost: [String], in plan: inout RepairPlan) {
        for master in lost {
            let replicas = examination.servers.filter { $0.isReplica && copies[$0.name].master == master }
            guard let best = examination.successor(among: replicas, chosen: chosen) else { continue }
            let sentinels = copies.sentinels.filter { $0.master == master }
            if sentinels.isEmpty, let successor = successor(of: best) {
                plan.steps += follow(successor, nodes: replicas)
            } else if let sentinel = sentinels.first(where: { isBest($0.candidate, among: replicas) }),
                let chosen = examination.member(sentinel.candidate)
            {
                var step = failover(by: sentinel, all: sentinels)
                step.checks.append(Condition(chosen.name, kind: .isMaster))
                markDataLoss(of: master, ifEmpty: chosen, in: &step)
                // The Sentinel now reconfigures the replicas, and closes their client connections when it does.
                step.lastsFor = 1500
                let rest = follow(chosen, nodes: replicas)
                let ended = Condition(sentinel.node, kind: .failoverEnded(group: sentinel.group, master: master))
                var steps = [step] + rest.filter { !$0.action.rewritesFile }
                steps[steps.count - 1].checks.append(ended)
                plan.steps += steps + rest.filter(\.action.rewritesFile)
            } else {
                var step = Recovery.step(
                    on: best.name,
                    title: "promote this replica of \(master)"
                        + (chosen.contains(best.name) ? "" : ", because it has the most recent data"),
                    action: .promote
                )
                step.checks = [Condition(best.name, kind: .isMaster)]
                markDataLoss(of: master, ifEmpty: best, in: &step)
                let informed = sentinels.first { $0.members.contains(best.name) }
                let isFailoverDisabled = informed != nil && copies[best.name].noFailoverSetting != nil
                if isFailoverDisabled {
                    plan.steps.append(setPriority("1", of: best, title: "allow the Sentinels to promote this replica"))
                    // While the master is down, the Sentinels request INFO once a second.
                    plan.steps[plan.steps.count - 1].settle = 3000
                }
                plan.steps += [step] + persistRole(of: best) + follow(best, nodes: replicas + newServers)
                // Now all replicas have the newest dataset, so it does not matter which of them the Sentinel picks.
                plan.steps += informed.map { [failover(by: $0, all: sentinels)] } ?? monitor(best, with: sentinels)
                if isFailoverDisabled {
                    // The Sentinel has closed our connection; unlike a command, a check retries and so reconnects.
                    plan.steps = plan.steps.checked(by: [Condition(best.name, kind: .isMaster)])
                    plan.steps +=
                        [setPriority("0", of: best, title: "restore the original replica-priority")]
                        + persistRole(of: best)
                }
                if informed == nil {
                    plan.advice.append(Recovery.advice(redirectAdvice(from: master, to: best.name)))
                }
                if informed == nil, !sentinels.isEmpty {
                    let list = language.names(sentinels.map(\.node))
                    let text = language.localized(
                        "Only \(list) will monitor the new master: add any other Sentinel to the targets."
                    )
                    plan.advice.append(Recovery.advice(text))
                }
            }
            // Check this last: a Sentinel waits for each replica's link, which the steps above may have to repair.
            if let last = plan.steps.indices.last {
                plan.steps[last].checks += sentinels.map {
                    Condition($0.node, kind: .failoverEnded(group: $0.group, master: master))
                }
            }
        }
        if let sentinel = copies.sentinels.first(where: { $0.members.count > 1 }) {
            plan.advice.append(
                Recovery.advice(
                    language.localized(
                        """
                        The Sentinels keep listing the lost servers, so that any that return become replicas. After \
                        you have wiped those hosts and replaced any lost Sentinels, reset the master \
                        \"\(sentinel.group)\" with SENTINEL RESET on each Sentinel, 30 s apart.
                        """
                    )
                )
            )
        }
    }

    /// Points Sentinels that list no replica at the new master, and restores the settings that SENTINEL REMOVE drops.
    private func monitor(_ master: NodeSample, with sentinels: [Copies.Sentinel]) -> [RepairStep] {
        sentinels.flatMap { sentinel -> [RepairStep] in
            guard let entry = examination.entry(of: sentinel), let quorum = entry.integer("quorum") else { return [] }
            let (group, address) = (sentinel.group, master.replicationEndpoint())
            var actions: [Action] = [
                .sentinelRemove(group: group), .sentinelMonitor(group: group, address, quorum: quorum),
            ]
            if examination.vault[master.name, "requirepass"]?.isEmpty == false {
                let password = CommandWord.secret(node: master.name, name: "requirepass", shown: "requirepass")
                // Before 7.0, a Sentinel authenticates only when it connects.
                actions += [.sentinelSet(group: group, name: "auth-pass", password), .sentinelReset(group: group)]
            }
            actions += ["down-after-milliseconds", "failover-timeout", "parallel-syncs"].compactMap { name in
                entry.text(name).map { .sentinelSet(group: group, name: name, .text($0)) }
            }
            let title = "monitor \(master.name) with the same settings, because the Sentinel has no replica to promote"
            return actions.map { Recovery.step(on: sentinel.node, title: title, action: $0) }
        }
    }

    /// A running master that has inherited the replica's replication ID, and so has already been promoted.
    private func successor(of replica: NodeSample) -> NodeSample? {
        examination.servers.first {
            !$0.isReplica
                && ($0.sharesReplicationID(with: replica)
                    || $0.info?["master_replid"] == replica.info?["master_replid"])
        }
    }

    /// Empty servers that were named as targets, and have neither a master nor replicas.
    private var newServers: [NodeSample] {
        examination.servers.filter {
            $0.isSeed && !$0.isReplica && copies[$0.name].isEmpty && $0.info?["connected_slaves"] == "0"
        }
    }

    private func isBest(_ candidate: String?, among replicas: [NodeSample]) -> Bool {
        guard let candidate, replicas.contains(where: { $0.name == candidate }) else { return false }
        if replicas.contains(where: { chosen.contains($0.name) }) { return chosen.contains(candidate) }
        return replicas.allSatisfy {
            $0.name == candidate || copies[candidate].containment(of: copies[$0.name]) >= .presumed
        }
    }

    /// SENTINEL FAILOVER needs no other Sentinel to agree.
    private func failover(by sentinel: Copies.Sentinel, all: [Copies.Sentinel]) -> RepairStep {
        var step = Recovery.step(
            on: sentinel.node,
            title: "fail over from \(sentinel.master)",
            action: .sentinelFailover(sentinel.group)
        )
        step.checks = all.map { Condition($0.node, kind: .replaced(group: $0.group, master: $0.master)) }
        return step
    }

    private func follow(_ master: NodeSample, nodes: [NodeSample]) -> [RepairStep] {
        nodes.filter { $0.name != master.name }.flatMap { node -> [RepairStep] in
            let address = master.replicationEndpoint(from: node)
            var step = Recovery.step(on: node.name, title: "replicate from \(master.name)", action: .replicaOf(address))
            // A wrong password may have disconnected the replica, and must not stop the recovery.
            if node.replicationUser == nil, let password = examination.vault[master.name, "requirepass"],
                examination.logins?.isRefused(node.name, by: master.name) == true
            {
                let word: CommandWord =
                    password.isEmpty ? .text("") : .secret(node: master.name, name: "requirepass", shown: "masterauth")
                step.first = [.set("masterauth", word)]
                step.title += ", with its password as masterauth"
            }
            step.checks = [Condition(node.name, kind: .linkUp)]
            step.checkWithin = 120_000
            return [step] + persistRole(of: node)
        }
    }

    private func setPriority(_ value: String, of node: NodeSample, title: String) -> RepairStep {
        Recovery.step(on: node.name, title: title, action: .set("replica-priority", .text(value)))
    }

    /// Rewrites the config file, so that a restart does not restore the old role.
    private func persistRole(of node: NodeSample) -> [RepairStep] {
        [Recovery.step(on: node.name, title: "persist the new role", action: .rewriteConfig, risk: .safe)]
    }

    private func markDataLoss(of master: String, ifEmpty replica: NodeSample, in step: inout RepairStep) {
        guard examination.hasNoCopy(replica) else { return }
        step.risk = .destructive
        step.loses = language.localized("no replica has the data of \(master), so the new master will start empty")
    }

    private func redirectAdvice(from master: String, to successor: String) -> String {
        language.localized(
            """
            Point your clients at \(successor), which will be the new master. If \(master) returns, it will still act \
            as a master, so keep clients away from it.
            """
        )
    }
}

extension NodeSample {
    fileprivate var isReplica: Bool { info?["role"] == "slave" }
}
