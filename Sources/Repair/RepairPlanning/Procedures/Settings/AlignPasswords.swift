import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Localization
import Nodes
import RuleFormat
import Rules

/// Gives all nodes one password, in an order that breaks nothing.
///
/// masterauth comes first, on *every* node, since roles change; then requirepass where it is missing; then the config
/// files. A node without a password rejects a replica that sends one, so masterauth alone would only move the fault.
///
/// The repair is automatic only if the masters share a password and no client is locked out. Otherwise, a replica that
/// can't authenticate gets the password of its own master, and the other changes are optional.
struct AlignPasswords: Procedure {
    static let name = "align-passwords"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [[], ["replica", "file", "master_file", "has_password"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        if let rotation = PasswordRotation(examination) { return rotation.result(for: finding) }
        var result = ProcedureResult()
        if let agreed = ReferencePassword(agreedIn: examination) {
            result.steps = steps(toward: agreed, isChosen: false, for: finding, in: examination)
        } else {
            result.steps = adoptMasterPasswords(finding, in: examination)
        }
        guard let reference = ReferencePassword(examination) else {
            let usesOnlyACL = examination.vault.passwords(for: "requirepass").isEmpty && examination.lockedNodes.isEmpty
            if result.steps.isEmpty || !usesOnlyACL { result.advice = [Self.missingReferenceAdvice(in: examination)] }
            return result
        }
        let all = steps(toward: reference, isChosen: true, for: finding, in: examination)
        if all != result.steps, examination.lockedNodes.isEmpty {
            let title = finding.rule.language.localized(
                "set the password of \(reference.holder) on every node (clients without it will be rejected)"
            )
            result.options = [RepairOption(title: title, steps: all)]
        }
        if !examination.lockedNodes.isEmpty { result.advice.append(Self.missingReferenceAdvice(in: examination)) }
        return result
    }

    /// Gives each replica whose link is down the password that its own master requires.
    private func adoptMasterPasswords(_ finding: Finding, in examination: Examination) -> [RepairStep] {
        let logins = examination.authentication
        return examination.servers.flatMap { replica -> [RepairStep] in
            guard replica.info?["master_link_status"] == "down",
                let master = examination.member(examination.copies[replica.name].master),
                logins?.isRefused(replica.name, by: master.name) == true
            else { return [] }
            // A dedicated user has its own password, which the other nodes have as their masterauth.
            let login = replica.replicationUser.map { ReplicationCredentials($0, examination: examination) }
            guard let password = login.map({ $0?.password }) ?? examination.vault[master.name, "requirepass"],
                examination.isValid(password, for: replica.replicationUser, at: master) != false,
                login == nil || password != examination.vault[replica.name, "masterauth"]
            else { return [] }
            let reference = ReferencePassword(password: password, holder: master.name)
            let change = NodeChange(
                replica,
                vault: examination.vault,
                reference: reference,
                login: login,
                refuses: false
            )
            return [setMasterauth(change, reference: reference, for: finding), .persist(for: finding, on: replica)]
        }
    }

    /// - Parameter isChosen: whether the operator selected this option, which permits changing existing passwords.
    private func steps(
        toward reference: ReferencePassword,
        isChosen: Bool,
        for finding: Finding,
        in examination: Examination
    )
        -> [RepairStep]
    {
        var steps: [RepairStep] = []
        let open = examination.sample.nodes.filter { $0.state == .answered && $0.config != nil }
        let refused = examination.sample.probes.filter { probe in
            probe.kind == .replicationLogin && probe.result == .wrongPassword
                && probe.origin.map { examination.vault[$0, "masterauth"] == reference.password } == true
        }
        let refusing = Set(refused.map(\.node))
        let users = Set(open.compactMap(\.replicationUser))
        let logins = Dictionary(
            uniqueKeysWithValues: users.map { ($0, ReplicationCredentials($0, examination: examination)) }
        )
        let usual = users.first { user in open.count { $0.replicationUser == user } * 2 > open.count }
        let copies = examination.copies
        // After ACL SETUSER removes a password, requirepass still shows it (seen on 7.0.15).
        let holder = examination.member(reference.holder)
        let isRevoked = holder.flatMap { examination.isValid(reference.password, at: $0) } == false
        let valid =
            isRevoked ? holder.flatMap { ReplicationCredentials(acceptedBy: $0, examination: examination) } : nil
        let changes = open.map { node in
            // A node with the common replication user's password lacks only masteruser, so keep its masterauth.
            let own = examination.vault[node.name, "masterauth"]
            let user = node.replicationUser ?? usual.flatMap { logins[$0]??.password == own ? $0 : nil }
            let login = user.flatMap { logins[$0] }
            var change = NodeChange(
                node,
                vault: examination.vault,
                reference: reference,
                login: login,
                refuses: refusing.contains(node.name)
            )
            change.lacksUser = node.replicationUser == nil && user != nil
            change.master = node.nodes?.myself?.masterID.flatMap { examination.sample.name(of: $0) }
            if !isChosen {
                if isRevoked, user == nil {
                    (change.login, change.needsMasterauth) = (valid, valid.map { $0.password != own } ?? false)
                }
                if change.needsMasterauth, let own {
                    let peers = copies.shard(of: node.name).filter { $0.node != node.name }.compactMap {
                        examination.member($0.node)
                    }
                    change.needsMasterauth =
                        peers.isEmpty || peers.contains { examination.isValid(own, for: user, at: $0) != true }
                }
                change.refusesReference = false
                change.needsRequirepass =
                    change.needsRequirepass && !isRevoked && node.authRequired == false && !node.hasApplicationClients
            }
            return change
        }
        // Nodes accept both passwords until every node has the new password.
        steps += changes.filter(\.needsBothPasswords).map { addPassword($0, reference: reference, for: finding) }
        steps += changes.filter(\.needsMasterauth).map { setMasterauth($0, reference: reference, for: finding) }
        for change in changes where change.lacksUser {
            guard let user = change.login?.user else { continue }
            steps.append(
                RepairStep(
                    finding,
                    on: change.sample,
                    title: "set masteruser to the user that masterauth belongs to",
                    set: "masteruser",
                    to: user
                )
            )
        }
        if isChosen {
            let servers = changes.filter(\.needsRequirepass).map(\.name)
            steps += updateSentinelPasswords(of: servers, reference: reference, for: finding, in: examination)
        }
        steps += changes.filter(\.needsRequirepass).map { setRequirepass($0, reference: reference, for: finding) }
        let title = "make the default user accept the password in requirepass"
        steps += changes.filter(\.refusesReference).map {
            addPassword($0, reference: reference, for: finding, title: title)
        }
        // CONFIG REWRITE persists all runtime settings, so run it only on changed nodes.
        let changed = changes.filter {
            $0.needsMasterauth || $0.lacksUser || $0.needsRequirepass || $0.refusesReference
        }
        return steps + changed.map { .persist(for: finding, on: $0.sample) }
    }

    /// Gives the new password to the Sentinels of these servers, which would be refused at their next reconnect.
    private func updateSentinelPasswords(
        of servers: [String],
        reference: ReferencePassword,
        for finding: Finding,
        in examination: Examination
    ) -> [RepairStep] {
        guard !reference.password.isEmpty else { return [] }
        let copies = examination.copies
        return examination.sample.nodes.flatMap { sentinel in
            (sentinel.sentinel?.masters ?? []).compactMap { group -> RepairStep? in
                guard let name = group.line.text("name"),
                    let address = group.line.endpoint?.advertised(by: sentinel.endpoint),
                    let master = examination.member(copies.node(at: address.description)),
                    servers.contains(master.name),
                    // Sentinels with a dedicated user don't depend on requirepass.
                    !master.hasSentinelUser
                else { return nil }
                return RepairStep(
                    finding,
                    on: sentinel.name,
                    title: "set auth-pass to the password of \(reference.holder)",
                    action: .sentinelSet(group: name, name: "auth-pass", reference.word("requirepass"))
                )
            }
        }
    }

    func edits(_ finding: Finding) -> [FileStep] {
        guard let master = finding.row["master_file"]?.text else { return [] }
        // A replica without a password would reject the others' masterauth once it is promoted.
        let names = finding.row["has_password"]?.integer == 1 ? ["masterauth"] : ["masterauth", "requirepass"]
        return names.flatMap { name in
            let remark = name == "requirepass" ? ", and comment out any unrestricted 'user default on nopass' line" : ""
            return finding.edit(
                .copySecret(name: name, from: "requirepass", ofFile: master),
                title: "use the master's password" + remark
            )
        }
    }

    private func setMasterauth(_ change: NodeChange, reference: ReferencePassword, for finding: Finding) -> RepairStep {
        let word = change.login?.masterauth ?? reference.word("masterauth")
        var step = RepairStep(
            finding,
            on: change.name,
            title: "set the password that the node uses to authenticate to its master",
            action: .set("masterauth", word)
        )
        step.undo = .set("masterauth", change.previous("masterauth"))
        step.guards = [.init(change.name, kind: .config(name: "masterauth", oneOf: [change.previous("masterauth")]))]
        if let login = change.login, let master = change.master {
            step.guards.append(.init(master, kind: .acceptsLogin(user: login.user, password: word)))
        }
        step.checks = [.init(change.name, kind: .config(name: "masterauth", oneOf: [word]))]
        let link = change.sample.info.flatMap { ReplicationInfo($0) }
        if link?.linkStatus == .down, reference.isMasterReachable(from: change.sample) {
            // A full sync may have to wait for repl-diskless-sync-delay, 5 s by default.
            step.checks.append(.init(change.name, kind: .linkUp))
            step.checkWithin = 60_000
        }
        return step
    }

    private func addPassword(
        _ change: NodeChange,
        reference: ReferencePassword,
        for finding: Finding,
        title: String = "accept both the old and the new password during the change"
    ) -> RepairStep {
        var step = RepairStep(
            finding,
            on: change.name,
            title: title,
            action: .setUser("default", rules: [reference.marked(">")])
        )
        // No undo: setting requirepass leaves only the new password, and removing that would lock everyone out.
        step.guards = [.init(change.name, kind: .config(name: "requirepass", oneOf: [change.previous("requirepass")]))]
        return step
    }

    private func setRequirepass(_ change: NodeChange, reference: ReferencePassword, for finding: Finding) -> RepairStep
    {
        let action = Action.set("requirepass", reference.word("requirepass"))
        var step = RepairStep(
            finding,
            on: change.name,
            title: "require the same password as the other nodes",
            action: action,
            risk: .disruptive
        )
        step.undo = .set("requirepass", change.previous("requirepass"))
        step.guards = [.init(change.name, kind: .config(name: "requirepass", oneOf: [change.previous("requirepass")]))]
        step.checks = [.init(change.name, kind: .config(name: "requirepass", oneOf: [reference.word("requirepass")]))]
        step.loses = finding.rule.language.localized("new connections without the password will be refused")
        return step
    }

    /// Why no common password can be set: rcdoctor does not know it, or most masters require no password.
    private static func missingReferenceAdvice(in examination: Examination) -> String {
        let nodes = examination.sample.nodes
        if case let closed = examination.lockedNodes.map(\.name), !closed.isEmpty {
            return
                "rcdoctor does not have the password of \(closed.joined(separator: ", ")). Supply it with "
                + "--node-password."
        }
        let locked = nodes.filter { examination.vault[$0.name, "requirepass"]?.isEmpty == false }.map(\.name)
        let open = nodes.filter { examination.vault[$0.name, "requirepass"]?.isEmpty == true }.map(\.name)
        let count = examination.vault.passwords(for: "requirepass").count
        guard count < 2, !open.isEmpty else {
            return
                "The nodes have \(count) different passwords. Put the one to keep in REDISCLI_AUTH, and run the "
                + "command again without --user. Add --node-password HOST:PORT=FILE for each node with a "
                + "different password."
        }
        guard !locked.isEmpty else {
            return
                "No node has requirepass set, so replicas must authenticate as an ACL user. On each replica, "
                + "set masteruser and masterauth to credentials that its master accepts."
        }
        return
            "A password is required on \(locked.joined(separator: ", ")), but not on "
            + "\(open.joined(separator: ", ")). Set the same requirepass and masterauth on every node, or remove "
            + "them from all nodes."
    }
}

/// What one node lacks.
private struct NodeChange {
    let sample: NodeSample
    /// Set if the node replicates as a dedicated user, or with a password that no requirepass shows.
    var login: ReplicationCredentials?
    /// Its master, if reachable.
    var master: String?
    var needsMasterauth: Bool
    /// Whether masterauth is the password of the common replication user, but masteruser is missing.
    var lacksUser = false
    var needsRequirepass: Bool
    /// Whether the node rejects its own requirepass, because a later `user default` line overrode it.
    var refusesReference: Bool

    /// - Parameter login: nil for the default user; the inner value is nil if no node has a password for its user.
    init(
        _ sample: NodeSample,
        vault: SecretVault,
        reference: ReferencePassword,
        login: ReplicationCredentials??,
        refuses: Bool
    ) {
        self.sample = sample
        self.login = login ?? nil
        let own = vault[sample.name, "masterauth"]
        needsMasterauth = login.map { $0.map { $0.password != own } ?? false } ?? (own != reference.password)
        needsRequirepass = vault[sample.name, "requirepass"] != reference.password
        refusesReference = refuses && !needsRequirepass && !reference.password.isEmpty
    }

    var name: String { sample.name }

    /// Whether its password differs and its server supports two (6.0+).
    var needsBothPasswords: Bool {
        guard needsRequirepass, sample.config?["requirepass"]?.isEmpty == false else { return false }
        return (sample.info.flatMap { ServerVersion(info: $0) }?.number ?? 0) >= 60_000
    }

    func previous(_ directive: String) -> CommandWord { sample.previousPassword(of: directive) }
}

/// The password that all nodes should have; none if no node requires one.
///
/// If the nodes have several passwords, as during a rotation, the operator's password wins, because the majority
/// doesn't show the intent. If they have only one password, most masters with slots must require it.
private struct ReferencePassword {
    let password: Secret
    let holder: String

    init(password: Secret, holder: String) {
        self.password = password
        self.holder = holder
    }

    /// The password that every master requires, or empty if no node requires one; nil if the passwords differ.
    init?(agreedIn examination: Examination) {
        let nodes = examination.sample.nodes
        let owners = examination.masters.filter { $0.nodes?.myself?.slots.isEmpty == false }
        let masters = owners.isEmpty ? examination.servers.filter { $0.info?["role"] == "master" } : owners
        let refusing = examination.lockedNodes.map(\.endpoint)
        let passwords = Set(masters.map { examination.vault[$0.name, "requirepass"] })
        guard passwords.count == 1, let holder = masters.map(\.name).min(),
            let password = examination.vault[holder, "requirepass"],
            !examination.slotOwners.contains(where: { $0.endpoint.map(refusing.contains) == true }),
            !password.isEmpty || nodes.allSatisfy({ $0.authRequired == false })
        else { return nil }
        self.init(password: password, holder: holder)
    }

    /// Nil if neither the nodes nor the operator's password determine one.
    init?(_ examination: Examination) {
        let open = examination.sample.nodes.filter { $0.config != nil }
        let owners = open.filter { $0.nodes?.myself?.slots.isEmpty == false }
        let voters = owners.isEmpty ? open : owners
        var holders: [Secret: [String]] = [:]
        for node in voters {
            guard let password = examination.vault[node.name, "requirepass"], !password.isEmpty else { continue }
            holders[password, default: []].append(node.name)
        }
        // A default user whose password was set by ACL SETUSER requires one even without requirepass.
        let isOpen = open.allSatisfy {
            $0.authRequired == false && examination.vault[$0.name, "requirepass"]?.isEmpty == true
        }
        if isOpen, open.count == examination.sample.nodes.count, let first = open.first {
            // A replica that sends a password to a master without one is refused.
            password = Secret("")
            self.holder = first.name
            return
        }
        if let given = examination.vault.given, !given.isEmpty,
            let holder = open.map(\.name).filter({ examination.vault[$0, "requirepass"] == given }).min()
        {
            password = given
            self.holder = holder
            return
        }
        guard holders.count == 1, let best = holders.first, best.value.count * 2 > voters.count,
            let holder = best.value.min()
        else { return nil }
        password = best.key
        self.holder = holder
    }

    func word(_ directive: String) -> CommandWord {
        password.isEmpty ? .text("") : .secret(node: holder, name: "requirepass", shown: directive)
    }

    /// The password with the prefix that ACL SETUSER expects: `>` to add it, `<` to remove it.
    func marked(_ sign: String) -> CommandWord {
        .marked(sign, node: holder, name: "requirepass", shown: "requirepass")
    }

    /// Whether the replica sees its master as reachable, so that its link can be expected to come up.
    func isMasterReachable(from replica: NodeSample) -> Bool {
        guard let master = replica.nodes?.myself?.masterID, let line = replica.nodes?[master] else { return false }
        return line.flags.isDisjoint(with: [.fail, .pfail, .noaddr])
    }
}
