import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Localization
import Nodes
import RuleFormat
import Rules

/// Promotes a replica that has more data than its master, before a sync can overwrite that data.
struct PromoteNewestReplica: Procedure {
    static let name = "promote-best-copy"
    static let stage = RepairStage.answers
    static let columns = [["replica", "master"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let copies = examination.copies
        guard let replica = finding.row["replica"]?.text, let master = finding.row["master"]?.text else {
            return ProcedureResult()
        }
        // With chained replication, the data must reach the master at the top of the chain.
        if let top = copies.chain(from: master).last, copies[top].process?.isMaster == true,
            let best = copies.best(in: top), best.node != top, best.place == .memory
        {
            return Self.steps(best.node, over: top, starting: [], for: finding, in: examination, copies: copies)
        }
        // The datasets have diverged, so both are kept until the operator decides.
        let own = copies[replica]
        let save = Self.save(replica, for: finding)
        let choice =
            "Decide which dataset to keep: \(replica) (\(own.summary)) and \(master) "
            + "(\(copies[master].summary)) each have changes that the other lacks. To keep the master's data, "
            + "repair replication with --allow destructive. rcdoctor first backs up the replica, and prints a "
            + "command that adds its keys to the master. For a manual backup, run this command and copy the RDB "
            + "file to another directory."
        let advice = Instruction(choice, actions: [.init(.run, arguments: ["BGSAVE"], on: [replica])])
        return ProcedureResult(steps: copies.sentinels.isEmpty ? [] : [save], instructions: [advice])
    }

    /// - Parameter starting: steps that start the old master, if it is stopped.
    static func steps(
        _ best: String,
        over master: String,
        starting: [RepairStep],
        for finding: Finding,
        in examination: Examination,
        copies: Copies
    ) -> ProcedureResult {
        // If the datasets are equal, choose the replica that the Sentinels prefer.
        let preferred = copies.sentinels.compactMap(\.candidate).first {
            copies[$0].master == master && copies[$0].containment(of: copies[best]) == .contained
        }
        let best = preferred ?? best
        guard let replica = examination.member(best) else { return ProcedureResult() }
        let why = "which is missing some of the replica's data"
        if let id = replica.nodes?.myself?.masterID, let line = replica.nodes?[id] {
            // A master that has come back under another ID is not a part of this shard.
            guard examination.member(master)?.id ?? id == id,
                let step = PromoteReplica.takeover(from: line, why: why, for: finding, in: examination)
            else { return ProcedureResult() }
            return ProcedureResult(steps: [step])
        }
        let sentinels = copies.sentinels.filter { $0.master == master }
        guard !sentinels.isEmpty else {
            return swap(replica, master: master, starting: starting, for: finding, in: examination)
        }
        // A Sentinel may still promote another replica, and a sync would then overwrite the best dataset.
        let save = Self.save(best, for: finding)
        guard let sentinel = sentinels.first(where: { $0.candidate == best }) else {
            return ProcedureResult(
                steps: [save],
                advice: [
                    "Don't start \(master) or repair replication yet. \(best) has data that the master lacks, "
                        + "and the Sentinels would not promote this replica now. fix --apply backs up its keys, and "
                        + "prints a command that restores them to the master."
                ]
            )
        }
        var step = RepairStep(
            finding,
            on: sentinel.node,
            title: "promote \(best) in place of \(master), \(why)",
            action: .sentinelFailover(sentinel.group)
        )
        step.checks =
            [Condition(best, kind: .isMaster)]
            + sentinels.map {
                Condition($0.node, kind: .watches(group: $0.group, port: replica.replicationEndpoint().port))
            }
        step.checkWithin = 30_000
        // Sentinels would demote the old master seconds later, and its writes until then would be lost.
        let follow = RepairStep(
            finding,
            on: master,
            title: "replicate from the master that the Sentinels elected",
            action: .replicaOf(replica.replicationEndpoint())
        )
        return ProcedureResult(steps: [save, step] + starting + [follow])
    }

    /// Syncs the master from its replica, then restores the roles, since clients know only the master's address.
    private static func swap(
        _ replica: NodeSample,
        master: String,
        starting: [RepairStep],
        for finding: Finding,
        in examination: Examination
    ) -> ProcedureResult {
        let chain = examination.copies.chain(from: replica.name)
        guard let address = examination.member(chain.last { examination.copies[$0].master == master })?.masterAddress
        else {
            return ProcedureResult()
        }
        func step(_ node: String, title: String, action: Action) -> RepairStep {
            RepairStep(finding, on: node, title: title, action: action)
        }
        func masterauth(for node: String) -> CommandWord? {
            examination.vault[node, "requirepass"].map {
                $0.isEmpty ? .text("") : .secret(node: node, name: "requirepass", shown: "masterauth")
            }
        }
        let promote = step(replica.name, title: "promote the replica with the most recent data", action: .promote)
        let follow = step(
            master,
            title: "sync the data from \(replica.name)",
            action: .replicaOf(replica.replicationEndpoint())
        )
        // The other replicas would sync from the old files as soon as the master is started.
        let others = examination.copies.attachedReplicas(of: master).filter {
            !starting.isEmpty && !chain.contains($0.node)
        }
        .compactMap { examination.member($0.node) }
        let detour = others.map {
            step(
                $0.name,
                title: "temporarily replicate from \(replica.name)",
                action: .replicaOf(replica.replicationEndpoint())
            )
        }
        let starting = detour + starting
        // If the master takes a write in between, the gate stops the repair; both datasets are kept.
        var steps = [promote] + starting + [follow]
        let usesDefault = replica.replicationUser == nil
        if usesDefault, let password = masterauth(for: replica.name) {
            steps.append(
                step(
                    master,
                    title: "set the password for replicating from \(replica.name)",
                    action: .set("masterauth", password)
                )
            )
        }
        // FAILOVER is refused until both ends regard the sync as done.
        steps[steps.count - 1].checks += [
            Condition(master, kind: .linkUp), Condition(replica.name, kind: .syncEnded(port: address.port)),
        ]
        steps[steps.count - 1].checkWithin = 120_000
        let version = replica.info.flatMap { ServerVersion(info: $0) }?.number ?? 0
        guard version >= 60_200, let password = masterauth(for: master) ?? masterauth(for: replica.name) else {
            steps += ([master, replica.name] + others.map(\.name)).map {
                step($0, title: "persist the roles", action: .rewriteConfig)
            }
            return ProcedureResult(
                steps: steps,
                advice: ["Point your clients at \(replica.name), which will be the new master."]
            )
        }
        if usesDefault {
            steps.append(
                step(
                    replica.name,
                    title: "set the password for replicating from \(master)",
                    action: .set("masterauth", password)
                )
            )
        }
        var back = step(
            replica.name,
            title: "make \(master) the master again",
            action: .switchOver(address)
        )
        back.guards = [Condition(master, kind: .linkUp)]
        back.checks = [Condition(master, kind: .isMaster), Condition(replica.name, kind: .linkUp)]
        back.checkWithin = 30_000
        steps.append(back)
        steps += others.map {
            step($0.name, title: "replicate from \(master) again", action: .replicaOf($0.masterAddress ?? address))
        }
        if chain.count > 2, examination.copies[chain[1]].process?.linkIsUp == true, let former = replica.masterAddress {
            var follow = step(replica.name, title: "restore the original replication chain", action: .replicaOf(former))
            if usesDefault { follow.first = masterauth(for: chain[1]).map { [.set("masterauth", $0)] } }
            (follow.checks, follow.checkWithin) = ([Condition(replica.name, kind: .linkUp)], 120_000)
            steps.append(follow)
        }
        steps.append(step(replica.name, title: "persist the change", action: .rewriteConfig))
        // Each server must authenticate to the other, and granting access is the operator's choice.
        let logins = examination.logins
        let users = [(replica.name, master), (master, replica.name)].filter { logins?.isRefused($0, by: $1) == true }
            .compactMap { examination.member($0.0)?.replicationUser }
        guard !users.isEmpty else { return ProcedureResult(steps: steps) }
        let grants = Set(users).sorted().flatMap { GrantReplication.steps(for: $0, finding: finding, in: examination) }
        let list = Set(users).sorted().joined(separator: ", ")
        let title = finding.rule.language.localized(
            "allow the user \"\(list)\" to replicate, and sync the data from \(replica.name) to \(master)"
        )
        guard grants.isEmpty else {
            // Grant access only after the roles have changed, or the replica would sync immediately.
            steps.insert(contentsOf: grants, at: 1 + starting.count)
            return ProcedureResult(options: [RepairOption(title: title, steps: steps)])
        }
        return ProcedureResult(
            steps: [save(replica.name, for: finding)],
            advice: [
                finding.rule.language.localized(
                    """
                    \(replica.name) and \(master) can't authenticate to each other as the user \"\(list)\". The next \
                    sync will overwrite the replica's data, so back it up with fix --apply before you correct the \
                    credentials.
                    """
                )
            ]
        )
    }

    static func save(_ node: String, for finding: Finding) -> RepairStep {
        RepairStep(
            finding,
            on: node,
            title: "back up the data before the next full sync overwrites it",
            action: .saveCopy
        )
    }
}

extension NodeSample {
    /// The address that the node replicates from.
    var masterAddress: Endpoint? {
        info?["master_host"].flatMap { host in info?.integer("master_port").map { Endpoint(host: host, port: $0) } }
    }
}
