import ClusterModel
import Derivations
import Examination
import Localization
import Nodes
import RuleFormat

/// Outside of a cluster: makes the best replica of a gone master the master, and points the others at it.
struct ReplicationRecovery {
    private let examination: Examination
    private let gone: [String]
    private let copies: Copies
    /// The replicas that the user wants promoted.
    private let chosen: [String]
    private let language: Language

    init(_ examination: Examination, gone: [Member], promoting chosen: [String]) {
        self.examination = examination
        self.chosen = chosen
        self.gone = gone.compactMap(\.address)
        copies = examination.copies
        language = examination.language
    }

    /// The silent servers that a running replica still follows.
    static func blockingMembers(among silent: [Member], in examination: Examination) -> [Member] {
        let copies = examination.copies
        let followed = Set(examination.servers.filter(\.isReplica).compactMap { copies[$0.name].master })
        return silent.filter { followed.contains($0.name) }
    }

    func plan() -> RepairPlan {
        var plan = RepairPlan()
        for master in gone {
            let replicas = examination.servers.filter { $0.isReplica && copies[$0.name].master == master }
            guard let best = examination.successor(among: replicas, chosen: chosen) else { continue }
            let sentinels = copies.sentinels.filter { $0.master == master }
            if sentinels.isEmpty, let successor = successor(of: best) {
                plan.steps += follow(successor, nodes: replicas)
            } else if let sentinel = sentinels.first(where: { isBest($0.candidate, among: replicas) }),
                let chosen = examination.member(sentinel.candidate)
            {
                var step = failover(by: sentinel, all: sentinels)
                step.checks.append(Condition(chosen.name, kind: .leads))
                markDataLoss(of: master, ifEmpty: chosen, in: &step)
                plan.steps += [step] + follow(chosen, nodes: replicas)
            } else {
                var step = Recovery.step(
                    on: best.name,
                    title: "take over from \(master)" + (chosen.contains(best.name) ? "" : ": it has the best copy"),
                    action: .promote
                )
                step.checks = [Condition(best.name, kind: .leads)]
                markDataLoss(of: master, ifEmpty: best, in: &step)
                let isBarred = !sentinels.isEmpty && copies[best.name].noFailoverSetting != nil
                if isBarred {
                    plan.steps.append(setPriority("1", of: best, title: "let the Sentinels pick it"))
                    // While the master is down, they ask for INFO once a second.
                    plan.steps[plan.steps.count - 1].settle = 3000
                }
                plan.steps += [step] + persistRole(of: best) + follow(best, nodes: replicas + newServers)
                // Now all replicas have the best copy, so it does not matter which of them the Sentinel picks.
                plan.steps += sentinels.prefix(1).map { failover(by: $0, all: sentinels) }
                if isBarred {
                    // The Sentinel has closed our connection; unlike a command, a check retries and so reconnects.
                    plan.steps = plan.steps.checked(by: [Condition(best.name, kind: .leads)])
                    plan.steps += [setPriority("0", of: best, title: "as it was before")] + persistRole(of: best)
                }
                if sentinels.isEmpty {
                    plan.advice.append(Recovery.advice(redirectAdvice(from: master, to: best.name)))
                }
            }
            // Check this last: a Sentinel waits for each replica's link, which the steps above may have to repair.
            if let last = plan.steps.indices.last {
                plan.steps[last].checks += sentinels.map {
                    Condition($0.node, kind: .failoverEnded(group: $0.group, master: master))
                }
            }
        }
        if let sentinel = copies.sentinels.first {
            plan.advice.append(
                Recovery.advice(
                    language.localized(
                        """
                        The Sentinels go on listing the gone servers: that is what makes one that returns a \
                        replica. Once those machines are wiped and lost Sentinels are replaced, reset \
                        \(sentinel.group) on each Sentinel, 30 s apart (SENTINEL RESET).
                        """
                    )
                )
            )
        }
        return plan
    }

    /// A running master that continues the replica's history: a person or a Sentinel has promoted it already.
    private func successor(of replica: NodeSample) -> NodeSample? {
        examination.servers.first {
            !$0.isReplica
                && ($0.sharesHistory(with: replica) || $0.info?["master_replid"] == replica.info?["master_replid"])
        }
    }

    /// Empty servers that were named as targets, and replicate with nobody.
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
            title: "replace \(sentinel.master)",
            action: .sentinelFailover(sentinel.group)
        )
        step.checks = all.map { Condition($0.node, kind: .replaced(group: $0.group, master: $0.master)) }
        return step
    }

    private func follow(_ master: NodeSample, nodes: [NodeSample]) -> [RepairStep] {
        nodes.filter { $0.name != master.name }.flatMap { node -> [RepairStep] in
            let address = master.internalEndpoints.first ?? master.endpoint
            var step = Recovery.step(on: node.name, title: "follow \(master.name)", action: .follow(address))
            // It may have been cut off by a wrong password, which must not stop the recovery.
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
        [Recovery.step(on: node.name, title: "persist its role", action: .rewriteConfig, risk: .safe)]
    }

    private func markDataLoss(of master: String, ifEmpty replica: NodeSample, in step: inout RepairStep) {
        guard examination.hasNoCopy(replica) else { return }
        step.risk = .destructive
        step.loses = language.localized("no replica has a copy of the keys of \(master): the new master starts empty")
    }

    private func redirectAdvice(from master: String, to successor: String) -> String {
        language.localized(
            """
            \(successor) is the master afterwards: point the clients at it. Nothing tells \(master) that it was \
            replaced; if it returns, keep clients away from it.
            """
        )
    }
}

extension NodeSample {
    fileprivate var isReplica: Bool { info?["role"] == "slave" }
}
