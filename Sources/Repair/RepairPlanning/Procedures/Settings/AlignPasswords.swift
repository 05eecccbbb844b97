import ClusterModel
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
/// files. A node without a password refuses a replica that sends one, so masterauth alone would only move the fault.
struct AlignPasswords: Procedure {
    static let name = "align-passwords"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [[], ["replica", "file", "master_file", "has_password"]]

    func plan(_ finding: Finding, _ examination: Examination) -> ProcedureResult {
        let nodes = examination.sample.nodes
        guard let reference = Reference(examination) else {
            return ProcedureResult(advice: [Self.noReference(examination)])
        }
        var result = ProcedureResult()
        let open = nodes.filter { $0.state == .answered && $0.config != nil }
        let refused = examination.sample.probes.filter { probe in
            probe.kind == .replicationLogin && probe.result == .wrongPassword
                && probe.origin.map { examination.vault[$0, "masterauth"] == reference.password } == true
        }
        let refusing = Set(refused.map(\.node))
        let users = Set(open.compactMap(\.replicationUser))
        let logins = Dictionary(uniqueKeysWithValues: users.map { ($0, ReplicationLogin($0, examination)) })
        let usual = users.first { user in open.count { $0.replicationUser == user } * 2 > open.count }
        let changes = open.map { node in
            // A node that has the password of the usual user lacks only its masteruser: the password must stay.
            let own = examination.vault[node.name, "masterauth"]
            let user = node.replicationUser ?? usual.flatMap { logins[$0]??.password == own ? $0 : nil }
            let login = user.flatMap { logins[$0] }
            var change = NodeChange(node, examination.vault, reference, login, refuses: refusing.contains(node.name))
            change.master = node.nodes?.myself?.masterID.flatMap { examination.sample.name(of: $0) }
            return change
        }
        // Until all have the new password, a node with a different one accepts both.
        for change in changes where change.takesTwo { result.steps.append(addPassword(change, reference, finding)) }
        for change in changes where change.masterauth { result.steps.append(setMasterauth(change, reference, finding)) }
        for change in changes where change.requirepass {
            result.steps.append(setRequirepass(change, reference, finding))
        }
        for change in changes where change.refusesReference {
            let title = "apply the password in its requirepass; its default user has a different one"
            result.steps.append(addPassword(change, reference, finding, title))
        }
        // CONFIG REWRITE persists all runtime settings, so run it only on changed nodes.
        let changed = changes.filter { $0.masterauth || $0.requirepass || $0.refusesReference }
        let kept = changed.filter { $0.sample.info?["config_file"]?.isEmpty == false }
        result.steps += kept.map { rewrite($0, finding) }
        let fileless = changed.map(\.name).filter { name in !kept.contains { $0.name == name } }
        if !fileless.isEmpty { result.advice.append(Self.noConfigFile(fileless)) }
        for node in nodes where node.state == .wrongPassword || node.state == .noPassword {
            result.advice.append(
                "\(node.name) refuses rcdoctor's password. Name the right one with --node-password \(node.name)=FILE, "
                    + "or set requirepass and masterauth there by hand to what the other nodes have."
            )
        }
        return result
    }

    func edits(_ finding: Finding) -> [FileStep] {
        guard let master = finding.row["master_file"]?.text else { return [] }
        // A replica without a password would refuse the others' masterauth once it is promoted.
        let names = finding.row["has_password"]?.integer == 1 ? ["masterauth"] : ["masterauth", "requirepass"]
        return names.flatMap { name in
            let remark = name == "requirepass" ? "; an unrestricted 'user default on nopass' line is commented out" : ""
            return finding.edit(
                .copySecret(name: name, from: "requirepass", ofFile: master),
                "the password of its master" + remark
            )
        }
    }

    private func setMasterauth(_ change: NodeChange, _ reference: Reference, _ finding: Finding) -> RepairStep {
        var step = base(change, finding, "let it log in to any master", ["CONFIG", "SET", "masterauth"], .safe)
        let word = change.login?.masterauth ?? reference.word("masterauth")
        step.run.append(word)
        step.undo = .plain("CONFIG", "SET", "masterauth") + [change.previous("masterauth")]
        step.guards = [.init(change.name, .config(name: "masterauth", oneOf: [change.previous("masterauth")]))]
        if let login = change.login, let master = change.master {
            step.guards.append(.init(master, .admits(user: login.user, password: word)))
        }
        step.checks = [.init(change.name, .config(name: "masterauth", oneOf: [word]))]
        let link = change.sample.info.flatMap { ReplicationInfo($0) }
        if link?.linkStatus == .down, reference.opens(masterOf: change.sample) {
            // A full sync may have to wait for repl-diskless-sync-delay, 5 s by default.
            step.checks.append(.init(change.name, .linkUp))
            step.checkWithin = 60_000
        }
        return step
    }

    private func addPassword(
        _ change: NodeChange,
        _ reference: Reference,
        _ finding: Finding,
        _ title: String = "accept the common password and its own, until all have it"
    ) -> RepairStep {
        var step = base(change, finding, title, ["ACL", "SETUSER", "default"], .safe)
        step.run.append(reference.marked(">"))
        // No undo: once requirepass has been set the new one is the only one, and removing it would lock everyone out.
        step.guards = [.init(change.name, .config(name: "requirepass", oneOf: [change.previous("requirepass")]))]
        return step
    }

    private func setRequirepass(_ change: NodeChange, _ reference: Reference, _ finding: Finding) -> RepairStep {
        var step = base(
            change,
            finding,
            "require the same password as the others",
            ["CONFIG", "SET", "requirepass"],
            .disruptive
        )
        step.run.append(reference.word("requirepass"))
        step.undo = .plain("CONFIG", "SET", "requirepass") + [change.previous("requirepass")]
        step.guards = [.init(change.name, .config(name: "requirepass", oneOf: [change.previous("requirepass")]))]
        step.checks = [.init(change.name, .config(name: "requirepass", oneOf: [reference.word("requirepass")]))]
        step.loses = finding.rule.language.either("new connections without the password are refused", "不带密码的新连接将被拒绝")
        return step
    }

    private func rewrite(_ change: NodeChange, _ finding: Finding) -> RepairStep {
        var step = base(change, finding, "persist the change", ["CONFIG", "REWRITE"], .safe)
        step.undo = .plain("CONFIG", "REWRITE")
        step.undoLast = true
        return step
    }

    private func base(
        _ change: NodeChange,
        _ finding: Finding,
        _ title: String,
        _ words: [String],
        _ risk: Risk
    ) -> RepairStep {
        RepairStep(
            rule: finding.rule.id,
            findings: [finding.id],
            title: title,
            node: change.name,
            run: words.map { .text($0) },
            risk: risk
        )
    }

    /// Why there is no password to give to all: it is not known here, or most masters have none.
    private static func noReference(_ examination: Examination) -> String {
        let nodes = examination.sample.nodes
        let closed = nodes.filter { $0.state == .noPassword || $0.state == .wrongPassword }.map(\.name)
        if let first = closed.first {
            let verb = closed.count == 1 ? "asks" : "ask"
            return "\(closed.joined(separator: ", ")) \(verb) for a password that is not known here. Run again with "
                + "REDISCLI_AUTH set to it, or, if the nodes differ, with --node-password \(first)=FILE for each."
        }
        let locked = nodes.filter { examination.vault[$0.name, "requirepass"]?.isEmpty == false }.map(\.name)
        let open = nodes.filter { examination.vault[$0.name, "requirepass"]?.isEmpty == true }.map(\.name)
        let count = examination.vault.all("requirepass").count
        guard count < 2, !open.isEmpty else {
            return
                "the nodes have \(count) different passwords. Choose one for all of them: run again with it in "
                + "REDISCLI_AUTH, without --user, and with --node-password HOST:PORT=FILE for each node that has another one."
        }
        guard !locked.isEmpty else {
            return
                "no node has a requirepass, so replicas log in as an ACL user. Set masteruser and masterauth on each to a "
                + "user that its master accepts."
        }
        let (asks, does) = (open.count == 1 ? "asks" : "ask", locked.count == 1 ? "does" : "do")
        return
            "\(open.joined(separator: ", ")) \(asks) for no password, \(locked.joined(separator: ", ")) \(does). Choose "
            + "one: the same requirepass and masterauth on every node, or none on any."
    }

    private static func noConfigFile(_ nodes: [String]) -> String {
        "\(nodes.joined(separator: ", ")) \(nodes.count == 1 ? "runs" : "run") without a config file, so CONFIG REWRITE can't keep "
            + "the change. Add these two lines to the file used for the next start, with the password in place of "
            + "the dots: requirepass ...  and  masterauth ..."
    }
}

/// What one node lacks.
private struct NodeChange {
    let sample: NodeSample
    /// Set if it replicates as a dedicated user.
    let login: ReplicationLogin?
    /// Its master, if reachable.
    var master: String?
    let masterauth: Bool
    let requirepass: Bool
    let holdsReference: Bool
    /// Whether it rejects its own requirepass, because a later `user default` line overrode it.
    let refusesReference: Bool

    /// - Parameter login: nil for the default user; the inner value is nil if no node has a password for its user.
    init(
        _ sample: NodeSample,
        _ vault: SecretVault,
        _ reference: Reference,
        _ login: ReplicationLogin??,
        refuses: Bool
    ) {
        self.sample = sample
        self.login = login ?? nil
        let own = vault[sample.name, "masterauth"]
        masterauth = login.map { $0.map { $0.password != own } ?? false } ?? (own != reference.password)
        requirepass = vault[sample.name, "requirepass"] != reference.password
        holdsReference = !requirepass
        refusesReference = refuses && holdsReference && !reference.password.isEmpty
    }

    var name: String { sample.name }

    /// Whether its password differs and its server supports two (6.0+).
    var takesTwo: Bool {
        guard requirepass, sample.config?["requirepass"]?.isEmpty == false else { return false }
        return (sample.info.flatMap { ServerVersion(info: $0) }?.number ?? 0) >= 60_000
    }

    func previous(_ directive: String) -> CommandWord { sample.previous(directive) }
}

/// The password that all nodes should have; none if no node requires one.
///
/// If they have several, as in the middle of a rotation, it is the one that was given for all nodes, however few have
/// it: the majority doesn't show the intent. If they have one, most masters with slots must require it.
private struct Reference {
    let password: Secret
    let holder: String

    /// Nil if a person must choose.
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

    /// As ACL SETUSER takes it.
    func marked(_ sign: String) -> CommandWord {
        .marked(sign, node: holder, name: "requirepass", shown: "requirepass")
    }

    /// Whether the master of this replica is reachable with the password, so that its link can be expected to come up.
    func opens(masterOf replica: NodeSample) -> Bool {
        guard let master = replica.nodes?.myself?.masterID, let line = replica.nodes?[master] else { return false }
        return line.flags.isDisjoint(with: [.fail, .pfail, .noaddr])
    }
}
