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
    private let language: Language

    init(_ examination: Examination, gone: [Member]) {
        self.examination = examination
        self.gone = gone.compactMap(\.address)
        copies = examination.copies
        language = examination.language
    }

    /// The silent servers that a running replica still follows.
    static func needed(of silent: [Member], _ examination: Examination) -> [Member] {
        let copies = examination.copies
        let followed = Set(examination.servers.filter(\.isReplica).compactMap { copies[$0.name].master })
        return silent.filter { followed.contains($0.name) }
    }

    func plan() -> RepairPlan {
        var plan = RepairPlan()
        for master in gone {
            let replicas = examination.servers.filter { $0.isReplica && copies[$0.name].master == master }
            guard let best = examination.bestCopy(of: replicas) else { continue }
            let sentinels = copies.sentinels.filter { $0.master == master }
            if sentinels.isEmpty, let successor = successor(of: best) {
                plan.steps += follow(successor, replicas)
            } else if let sentinel = sentinels.first(where: { isBest($0.candidate, among: replicas) }),
                let chosen = examination.member(sentinel.candidate)
            {
                var step = failover(by: sentinel, sentinels)
                step.checks.append(Condition(chosen.name, .leads))
                giveUp(master, ifEmpty: chosen, &step)
                plan.steps += [step] + follow(chosen, replicas)
            } else {
                var step = Recovery.step(on: best.name, "take over from \(master): it has the best copy", .promote)
                step.checks = [Condition(best.name, .leads)]
                giveUp(master, ifEmpty: best, &step)
                plan.steps += [step] + keep(best) + follow(best, replicas + newServers)
                // Now all replicas have the best copy, so it does not matter which of them the Sentinel picks.
                plan.steps += sentinels.prefix(1).map { failover(by: $0, sentinels) }
                if sentinels.isEmpty { plan.advice.append(Recovery.advice(redirect(from: master, to: best.name))) }
            }
            // Only now: a Sentinel waits for each replica's link, which the steps above may have to repair.
            if let last = plan.steps.indices.last {
                plan.steps[last].checks += sentinels.map {
                    Condition($0.node, .failoverEnded(group: $0.group, master: master))
                }
            }
        }
        if let sentinel = copies.sentinels.first {
            plan.advice.append(
                Recovery.advice(
                    language.either(
                        "The Sentinels go on listing the gone servers: that is what makes one that returns a replica. Once those "
                            + "machines are wiped and lost Sentinels are replaced, reset \(sentinel.group) on each Sentinel, 30 s apart (SENTINEL RESET).",
                        "Sentinel 会继续列出已丢失的服务器：这样重新上线的服务器才会被改为从节点。等这些机器清空、丢失的 Sentinel 补齐之后，"
                            + "在每个 Sentinel 上重置 \(sentinel.group)（SENTINEL RESET），间隔 30 秒。"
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
            $0.seed && !$0.isReplica && copies[$0.name].isEmpty && $0.info?["connected_slaves"] == "0"
        }
    }

    private func isBest(_ candidate: String?, among replicas: [NodeSample]) -> Bool {
        guard let candidate, replicas.contains(where: { $0.name == candidate }) else { return false }
        return replicas.allSatisfy { $0.name == candidate || copies[candidate].holds(copies[$0.name]) >= .presumed }
    }

    /// SENTINEL FAILOVER needs no other Sentinel to agree.
    private func failover(by sentinel: Copies.Sentinel, _ all: [Copies.Sentinel]) -> RepairStep {
        var step = Recovery.step(on: sentinel.node, "replace \(sentinel.master)", .sentinelFailover(sentinel.group))
        step.checks = all.map { Condition($0.node, .replaced(group: $0.group, master: $0.master)) }
        return step
    }

    private func follow(_ master: NodeSample, _ nodes: [NodeSample]) -> [RepairStep] {
        nodes.filter { $0.name != master.name }.flatMap { node -> [RepairStep] in
            let address = master.insideEndpoints.first ?? master.endpoint
            var step = Recovery.step(on: node.name, "follow \(master.name)", .follow(address))
            // It may have been cut off by a wrong password, which must not stop the recovery.
            if node.replicationUser == nil, let password = examination.vault[master.name, "requirepass"],
                examination.logins?.isRefused(node.name, by: master.name) == true
            {
                let word: CommandWord =
                    password.isEmpty ? .text("") : .secret(node: master.name, name: "requirepass", shown: "masterauth")
                step.first = [.set("masterauth", word)]
                step.title += ", with its password as masterauth"
            }
            step.checks = [Condition(node.name, .linkUp)]
            step.checkWithin = 120_000
            return [step] + keep(node)
        }
    }

    /// Without it, a restart would bring the old role back.
    private func keep(_ node: NodeSample) -> [RepairStep] {
        [Recovery.step(on: node.name, "persist its role", .rewriteConfig, risk: .safe)]
    }

    private func giveUp(_ master: String, ifEmpty replica: NodeSample, _ step: inout RepairStep) {
        guard examination.hasNoCopy(replica) else { return }
        step.risk = .destructive
        step.loses = language.either(
            "no replica has a copy of the keys of \(master): the new master starts empty",
            "没有从节点持有 \(master) 的键：新的主节点将从空开始"
        )
    }

    private func redirect(from master: String, to successor: String) -> String {
        language.either(
            "\(successor) is the master afterwards: point the clients at it. Nothing tells \(master) that it was replaced; if it "
                + "returns, keep clients away from it.",
            "此后 \(successor) 是主节点：请让客户端连接它。\(master) 不会得知自己已被接替；如果它重新上线，不要让客户端连接它。"
        )
    }
}

extension NodeSample {
    fileprivate var isReplica: Bool { info?["role"] == "slave" }
}
