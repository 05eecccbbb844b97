import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Nodes
import RuleFormat
import Rules

/// Makes the replica that holds more than its master the master, before anything lets it sync.
struct PromoteBestCopy: Procedure {
    static let name = "promote-best-copy"
    static let stage = RepairStage.answers
    static let columns = [["replica", "master"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let copies = examination.copies
        guard let replica = finding.row["replica"]?.text, let master = finding.row["master"]?.text else {
            return ProcedureResult()
        }
        if let best = copies.best(in: master), best.node != master, best.place == .memory {
            return Self.steps(best.node, over: master, starting: [], for: finding, in: examination, copies: copies)
        }
        // Each side has writes of its own: both are kept until a person has decided.
        let own = copies[replica]
        let save = RepairStep(
            finding,
            on: replica,
            title: "keep its data, which the next full sync replaces",
            action: .saveCopy
        )
        let choice =
            "\(replica) (\(own.summary)) and \(master) (\(copies[master].summary)) each have data or changes that the other lacks. "
            + "Decide which to keep. To keep those of \(master), repair the link with --allow destructive; fix saves the keys "
            + "of \(replica) first, and prints a command that adds them to the master's. To save them by hand, "
            + "copy its RDB file to another folder after:\n  redis-cli -u redis://\(replica) BGSAVE"
        return ProcedureResult(steps: copies.sentinels.isEmpty ? [] : [save], advice: [choice])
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
        // Of equal copies, take the one that Sentinels prefer.
        let preferred = copies.sentinels.compactMap(\.candidate).first {
            copies[$0].master == master && copies[$0].holds(copies[best]) == .contained
        }
        let best = preferred ?? best
        guard let replica = examination.member(best) else { return ProcedureResult() }
        let why = "which lacks data that this replica has"
        if let id = replica.nodes?.myself?.masterID, let line = replica.nodes?[id] {
            // A master that has come back under another id is not a part of this shard.
            guard examination.member(master)?.id ?? id == id,
                let step = PromoteReplica.takeover(from: line, why: why, for: finding, in: examination)
            else { return ProcedureResult() }
            return ProcedureResult(steps: [step] + starting)
        }
        let sentinels = copies.sentinels.filter { $0.master == master }
        guard !sentinels.isEmpty else {
            return swap(replica, master: master, starting: starting, for: finding, in: examination)
        }
        // A Sentinel may pick another replica after all, and this one would sync from that.
        let save = RepairStep(
            finding,
            on: best,
            title: "keep its data, which the next full sync replaces",
            action: .saveCopy
        )
        guard let sentinel = sentinels.first(where: { $0.candidate == best }) else {
            return ProcedureResult(
                steps: [save],
                advice: [
                    "\(best) has data that \(master) lacks, but the Sentinels would not promote it now. Don't start \(master), "
                        + "and don't repair the link, until that data is safe: fix --apply saves its keys, and prints a command "
                        + "that writes them to whichever server is the master then."
                ]
            )
        }
        var step = RepairStep(
            finding,
            on: sentinel.node,
            title: "let \(best) take over from \(master), \(why)",
            action: .sentinelFailover(sentinel.group)
        )
        step.checks =
            [Condition(best, kind: .leads)]
            + sentinels.map { Condition($0.node, kind: .watches(group: $0.group, port: replica.endpoint.port)) }
        step.checkWithin = 30_000
        // Sentinels would do the same some seconds later, and writes to it until then would be lost.
        let follow = RepairStep(
            finding,
            on: master,
            title: "follow the master that the Sentinels have chosen",
            action: .follow(replica.endpoint)
        )
        return ProcedureResult(steps: [save, step] + starting + [follow])
    }

    /// Clients of plain replication know only the master's address, so it gets the data, and then its role back.
    private static func swap(
        _ replica: NodeSample,
        master: String,
        starting: [RepairStep],
        for finding: Finding,
        in examination: Examination
    ) -> ProcedureResult {
        guard let link = replica.info.flatMap({ ReplicationInfo($0) }), let host = link.masterHost,
            let port = link.masterPort
        else { return ProcedureResult() }
        func step(_ node: String, title: String, action: Action) -> RepairStep {
            RepairStep(finding, on: node, title: title, action: action)
        }
        func password(of node: String) -> CommandWord? {
            examination.vault[node, "requirepass"].map {
                $0.isEmpty ? .text("") : .secret(node: node, name: "requirepass", shown: "masterauth")
            }
        }
        let promote = step(replica.name, title: "it has the best copy", action: .promote)
        let follow = step(master, title: "copy the data of \(replica.name)", action: .follow(replica.endpoint))
        // If the master takes a write in between, the gate stops there: it goes on serving, and both copies stay.
        var steps = [promote] + starting + [follow]
        let usesDefault = replica.replicationUser == nil
        if usesDefault, let password = password(of: replica.name) {
            steps.append(step(master, title: "let it log in to \(replica.name)", action: .set("masterauth", password)))
        }
        // FAILOVER is refused until both ends regard the sync as done.
        steps[steps.count - 1].checks += [
            Condition(master, kind: .linkUp), Condition(replica.name, kind: .syncEnded(port: port)),
        ]
        steps[steps.count - 1].checkWithin = 120_000
        let version = replica.info.flatMap { ServerVersion(info: $0) }?.number ?? 0
        guard version >= 60_200, let password = password(of: master) ?? password(of: replica.name) else {
            steps += [master, replica.name].map { step($0, title: "persist the roles", action: .rewriteConfig) }
            return ProcedureResult(
                steps: steps,
                advice: ["\(replica.name) is the master afterwards: point the clients at it."]
            )
        }
        if usesDefault {
            steps.append(step(replica.name, title: "let it log in to \(master)", action: .set("masterauth", password)))
        }
        var back = step(
            replica.name,
            title: "give \(master) its role back",
            action: .switchOver(Endpoint(host: host, port: port))
        )
        back.guards = [Condition(master, kind: .linkUp)]
        back.checks = [Condition(master, kind: .leads), Condition(replica.name, kind: .linkUp)]
        back.checkWithin = 30_000
        return ProcedureResult(
            steps: steps + [back, step(replica.name, title: "persist the change", action: .rewriteConfig)]
        )
    }
}
