import ClusterModel
import ConfigFiles
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Hosts
import Localization
import Rules

/// Syncs a master from its replica, then restores the roles, because clients know only the master's address.
///
/// The master is demoted before the replica is promoted, so there are never two masters. The other replicas stay where
/// they are, because a replica serves no sync until its own link is up.
struct RoleSwap {
    static let readOnlyTitle = "reject client writes while the server is a replica, because a sync would discard them"
    private static let syncTimeout: Duration = .seconds(120)

    private let replica: Server
    private let master: NodeName
    private let finding: Finding
    private let examination: Examination
    private var deployment: Deployment { examination.deployment }

    /// Nil unless the replica is running.
    init?(replica: NodeName, master: NodeName, for finding: Finding, in examination: Examination) {
        guard let running = examination.deployment.running(replica) else { return nil }
        self.replica = running
        self.master = master
        self.finding = finding
        self.examination = examination
    }

    /// Whether the servers have the commands for a swap, and a stopped master can sync from its replica.
    static func isPossible(between master: NodeName, and replica: NodeName, in examination: Examination) -> Bool {
        let hosts = examination.hosts
        guard examination.deployment.isOutsideCluster else { return true }
        if !Gate(examination).canSync(master, from: replica) { return false }
        if hosts.renamedCommands(of: replica).contains(where: ["replicaof", "failover"].contains) { return false }
        guard let running = examination.deployment.running(replica), running.authRequired == true else { return true }
        return running.hasSettings || hosts.config(ofStopped: master)?.hasMasterPassword == true
    }

    /// The steps that make a running master a replica of its own replica.
    var demotion: [RepairStep] {
        let address = deployment.peerAddress(of: replica, for: master, purpose: .replication)
        var follow = step(
            on: master,
            title: "stop accepting writes, and sync from \(replica.name)",
            action: .replicaOf(address)
        )
        follow.guards = [deployment.copies[replica.name].unchangedReplica].compactMap(\.self)
        guard let running = deployment.running(master), running["replica-read-only"] == "no" else {
            return [follow]
        }
        return [
            RepairStep(finding, on: running, title: Self.readOnlyTitle, set: "replica-read-only", to: "yes"), follow,
        ]
    }

    /// - Parameter startup: the steps that start a stopped master as a replica; empty if the master is running.
    func plan(starting startup: [RepairStep] = []) -> ProcedureResult {
        let copies = deployment.copies
        let directReplica = copies.chain(from: replica.name).last { copies[$0].master == master }
        let used = deployment.running(directReplica).flatMap { direct in
            direct.masterAddress.map { deployment.peerAddress($0, usedBy: direct, for: replica.name) }
        }
        guard let address = used ?? deployment.peerAddress(ofMaster: master, for: replica.name) else {
            return ProcedureResult()
        }
        let isNewest = copies[replica.name].containment(of: copies[master]) >= .superseded
        let title = isNewest ? "promote the replica with the most recent data" : "promote this replica"
        var promote = step(on: replica.name, title: title, action: .promote)
        promote.guards = [copies[replica.name].unchangedReplica].compactMap(\.self)
        // The replica is promoted last, so that it remains a replica if the master fails to start.
        let reversal = (startup.isEmpty ? demotion : startup) + [promote]
        var steps = reversal + credentials(of: master, for: replica.name)
        // FAILOVER is refused until both ends regard the sync as done.
        steps[steps.count - 1].verification.checks += [
            Condition(master, kind: .linkUp),
            Condition(replica.name, kind: .syncEnded(host: address.host, port: address.port)),
        ]
        steps[steps.count - 1].verification.timeout = Self.syncTimeout
        guard replica.canPauseWrites else {
            steps += [master, replica.name].map { step(on: $0, title: "persist the roles", action: .rewriteConfig) }
            return ProcedureResult(
                steps: steps,
                advice: ["Point your clients at \(replica.name), which will be the new master."]
            )
        }
        return requiringAccess(steps + handBack(to: address), grantsAt: reversal.count)
    }

    private func handBack(to address: PeerAddress) -> [RepairStep] {
        let passwords = credentials(of: replica.name, for: master)
        var failover = step(on: replica.name, title: "make \(master) the master again", action: .switchOver(address))
        failover.parameters.endsOutage = true
        failover.guards = [Condition(master, kind: .linkUp)]
        failover.verification.checks = [Condition(master, kind: .isMaster), Condition(replica.name, kind: .linkUp)]
        failover.verification.timeout = .seconds(30)
        var steps = passwords + [failover]
        if let file = examination.hosts.stoppedServer(named: master)?.configFile {
            steps.append(Startup.restoreMasterRole(of: master, in: file))
        }
        // FAILOVER makes the replica a direct one, and gives it an IP address where it may have had a host name.
        let upstream = deployment.copies[deployment.copies[replica.name].master ?? master]
        if let former = replica.masterAddress,
            upstream.node == master ? !former.hostIsAddress : upstream.process?.linkIsUp == true
        {
            let original = deployment.peerAddress(former, usedBy: replica, for: replica.name)
            var follow = step(on: replica.name, title: "restore the original replicaof", action: .replicaOf(original))
            follow.precedingActions = credentialChanges(of: replica.name, for: upstream.node)
            follow.verification.checks = [Condition(replica.name, kind: .linkUp)]
            follow.verification.timeout = Self.syncTimeout
            steps += [follow].dispensable
        }
        guard replica.hasSettings else { return steps }
        return steps + [step(on: replica.name, title: "persist the change", action: .rewriteConfig)]
    }

    /// The steps that let one server authenticate to another; empty if no better credentials are known.
    private func credentials(of node: NodeName, for source: NodeName) -> [RepairStep] {
        let title = "set the credentials for replicating from \(source)"
        return credentialChanges(of: node, for: source).map { step(on: node, title: title, action: $0) }
    }

    private func credentialChanges(of node: NodeName, for source: NodeName) -> [Action] {
        let isStopped = deployment.running(node) == nil
        // A master often has no credentials of its own, so it gets those that its replica would accept from itself.
        if isStopped, deployment.authentication.isRefused(source, by: source) == false,
            examination.vault[source, "masterauth"]?.isEmpty == false
        {
            let user = replica.replicationUser.map { Action.set("masteruser", .text($0)) }
            let password = CommandWord.secret(node: source, name: "masterauth", shown: "masterauth")
            return [user, .set("masterauth", password)].compactMap(\.self)
        }
        guard isStopped || replica.replicationUser == nil, let server = deployment.running(source),
            let password = examination.acceptedPassword(at: [server])
        else { return [] }
        let sendsNoPassword =
            isStopped
            ? examination.hosts.config(ofStopped: node)?.hasMasterPassword == false
            : examination.vault[node, "masterauth"]?.isEmpty == true
        if password == .text(""), sendsNoPassword { return [] }
        return [.set("masterauth", password.shown(as: "masterauth"))]
    }

    /// Each server must authenticate to the other, and granting access is the operator's choice.
    private func requiringAccess(_ steps: [RepairStep], grantsAt index: Int) -> ProcedureResult {
        let logins = deployment.authentication
        let language = finding.rule.language
        let refused = [(replica.name, master), (master, replica.name)].filter { logins.isRefused($0, by: $1) }
        let users = Set(refused.compactMap { deployment.running($0.0)?.replicationUser }).sorted()
        guard !users.isEmpty else { return ProcedureResult(steps: steps) }
        let grants = users.flatMap { GrantReplication.steps(for: $0, finding: finding, in: examination) }
        let list = users.joined(separator: ", ")
        guard !grants.isEmpty else {
            return ProcedureResult(advice: [
                language.localized(
                    """
                    \(replica.name) and \(master) can't authenticate to each other as the user \"\(list)\". Once you \
                    correct the credentials, a sync will overwrite the replica's data. Back up the replica with fix \
                    --apply first.
                    """
                )
            ])
        }
        let title = language.localized(
            "allow the user \"\(list)\" to replicate, and sync the data from \(replica.name) to \(master)"
        )
        // Grant access only after the roles have changed, or the replica would sync immediately.
        var steps = steps
        steps.insert(contentsOf: grants, at: index)
        return ProcedureResult(options: [RepairOption(title: title, steps: steps)])
    }

    private func step(on node: NodeName, title: String, action: Action) -> RepairStep {
        RepairStep(finding, on: node, title: title, action: action)
    }
}
