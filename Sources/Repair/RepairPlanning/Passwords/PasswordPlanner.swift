import ClusterModel
import ConfigFiles
import Deployment
import Examination
import Gate
import Hosts
import Localization

/// Plans `rcdoctor password` from the running and the saved state, so that a repeated run does only what is left.
///
/// Each stage is saved on all servers before the next one begins, so any server may restart at any time.
struct PasswordPlanner {
    let request: PasswordRequest
    let examination: Examination
    let scope: ChangeScope
    /// The Sentinels that authenticate as the user.
    let sentinels: [Copies.Sentinel]
    private(set) var change: PasswordChange

    /// - Throws: if a member can't be examined.
    init(_ request: PasswordRequest, in examination: Examination) throws(PlanningError) {
        self.request = request
        self.examination = examination
        scope = try ChangeScope(examination)
        sentinels = scope.sentinels.filter { examination.user(of: $0) == request.user }
        let origin = StepOrigin.request(request.retires ? .retirePassword : .setPassword)
        change = PasswordChange(
            user: request.user,
            word: request.newWord,
            origin: origin,
            finding: origin.label,
            examination: examination
        )
        change.oldWord = otherHashes.isEmpty ? .text("") : request.oldWord
        change.namesDefaultUser = servers.contains { $0.isOpen(to: request.user) }
    }

    var user: String { request.user }
    var language: Language { examination.language }
    var servers: [Server] { scope.servers }

    /// The servers that replicate as the user, now or after a failover.
    var senders: [Server] { servers.filter { examination.replicates($0, as: user) } }

    /// The hashes of the user's passwords on any server, without the new one.
    var otherHashes: Set<Secret> { Set(servers.flatMap(change.otherHashes)) }

    /// The reference to the old password: from its file, or else the one requirepass that is still valid.
    var knownOldWord: CommandWord? {
        if examination.vault[request.oldWord] != nil { return request.oldWord }
        let others = otherHashes
        let valid = servers.map { CommandWord.secret(node: $0.name, name: "requirepass", shown: "old password") }
            .filter { word in examination.vault[word].map { others.contains(ACLRules.hash(of: $0)) } == true }
        return user == "default" && Set(valid.map { examination.vault[$0] }).count == 1 ? valid.first : nil
    }

    func saved(_ node: NodeName) -> SavedCredentials? { examination.hosts.savedCredentials(of: node) }

    /// - Throws: if the change is not safe now; the description has one obstacle on each line.
    func plan() throws(PlanningError) -> RepairPlan {
        try PlanningError.requireNone(of: obstacles)
        var recorded = request
        recorded.unsavedRuns = unsavedMembers.compactMap { $0.runID }
        var plan = RepairPlan(maintenance: .password(recorded))
        for (number, stage) in (request.retires ? try retirement() : rotation).enumerated() {
            for var step in stage {
                step.ordering.passwordStage = number
                plan.steps.append(step)
            }
        }
        // The review drops the rewrites of files that would not last.
        let last = plan.steps.lastIndex { !$0.action.rewritesFile || examination.canSave(by: $0.action, on: $0.node) }
        guard let last else { return RepairPlan(maintenance: plan.maintenance) }
        plan.advice += warnings.map { RepairPlan.Advice(rule: change.origin.label, finding: change.finding, text: $0) }
        let acceptance = servers.map { change.acceptance(at: $0.name) }
        plan.steps.replaceSubrange(last...last, with: [plan.steps[last]].checked(by: acceptance))
        return plan
    }

    // MARK: - Adding the new password

    private var rotation: [[RepairStep]] {
        let protected = servers.filter { !$0.isOpen(to: user) }
        let unsaved = protected.filter {
            !$0.hasPassword(change.password, for: user)
                || saved($0.name)?.passwordHashes(of: user) != $0.passwordHashes(of: user)
        }
        let accepting = change.accept(on: protected) + unsaved.flatMap(savePasswords)

        let outdated = sentinels.filter { savedPassword(of: $0) != change.password }
        let settings = change.send(from: senders)
        let unsavedSenders = senders.filter { server in
            settings.contains { $0.node == server.name } || !hasSavedMasterauth(server)
        }
        let sending = settings + unsavedSenders.flatMap(saveMasterauth) + update(outdated)

        let requiring = change.require(on: servers)
        return [
            accepting,
            sending.guarded(by: servers.map { change.acceptance(at: $0.name) }),
            requiring.guarded(by: senders.map(sendsNewPassword))
                + servers.filter { $0.isOpen(to: user) }.flatMap(savePasswords),
        ]
    }

    // MARK: - Removing the old password

    private func retirement() throws(PlanningError) -> [[RepairStep]] {
        try PlanningError.requireNone(of: unfinishedRotation)
        try PlanningError.requireNone(of: unknownOldPassword)
        let removals = retired.map { change.retire($0, on: servers) } ?? []
        let changed = servers.filter { server in removals.contains { $0.node == server.name } }
        let unsaved = servers.filter { server in changed.contains { $0.name == server.name } || !hasSavedUser(server) }
        if retired == nil, unsaved.isEmpty || !hasNewRequirepass {
            throw PlanningError(PasswordObstacle.ambiguousOldPassword(user: user, count: otherHashes.count))
        }
        try PlanningError.requireNone(of: restartObstacles(changing: changed))
        // A Sentinel never reveals the password that it uses, and only a rewrite proves that a file is writable.
        var preparation = removals.isEmpty ? [] : update(sentinels) + changed.flatMap(savePasswords)
        for index in preparation.indices {
            preparation[index].undo = nil
            if preparation[index].action.rewritesFile { preparation[index].title = "check that the file is writable" }
        }
        return [preparation, removals.guarded(by: senders.map(sendsNewPassword)) + unsaved.flatMap(savePasswords)]
    }

    /// Nil if the old password can't be distinguished from the user's other passwords.
    private var retired: PasswordChange.Retired? {
        if let knownOldWord { return .only(knownOldWord) }
        // Once requirepass has been replaced, a further password is probably one that an earlier run has kept.
        return otherHashes.count <= (hasNewRequirepass ? 0 : 1) ? .allOthers : nil
    }

    private var hasNewRequirepass: Bool {
        user == "default" && servers.allSatisfy { examination.vault[$0.name, "requirepass"] == change.password }
    }

    // MARK: - The saved state

    func savedPassword(of sentinel: Copies.Sentinel) -> Secret? {
        saved(sentinel.node)?.sentinelCredentials(for: sentinel.group)?.password
    }

    func hasSavedMasterauth(_ server: Server) -> Bool {
        guard let saved = saved(server.name) else { return false }
        return saved.password("masterauth") == change.password && saved.masterUser == server.masterUser
    }

    private func hasSavedUser(_ server: Server) -> Bool {
        guard let saved = saved(server.name) else { return false }
        return saved.passwordHashes(of: user) == server.passwordHashes(of: user)
            && (user != "default" || saved.password("requirepass") == examination.vault[server.name, "requirepass"])
    }

    // MARK: - Steps

    /// Saves the user; the check fails if the server has restarted since it got the password.
    private func savePasswords(on server: Server) -> [RepairStep] {
        let action: Action =
            user == "default" ? .set("requirepass", change.word) : .setUser(user, rules: [change.word.marked(">")])
        return change.save([action], on: server).checked(by: [change.acceptance(at: server.name)])
    }

    private func saveMasterauth(on server: Server) -> [RepairStep] {
        change.save([.set("masteruser", .text(user)), .set("masterauth", change.word)], on: server)
            .checked(by: [sendsNewPassword(server)])
    }

    private func sendsNewPassword(_ server: Server) -> Condition {
        Condition(server.name, kind: .config(name: "masterauth", oneOf: [change.word]))
    }

    /// Updates one Sentinel at a time.
    ///
    /// From Redis 7.0 on, SENTINEL SET makes a Sentinel reconnect. In 6.2.6 its connections stay open and valid.
    private func update(_ sentinels: [Copies.Sentinel]) -> [RepairStep] {
        change.update(sentinels).map { step in
            guard case .sentinelSet(let group, "auth-pass", _) = step.action else { return step }
            var step = step
            step.verification.checks = [Condition(step.node, kind: .reachesMaster(group: group))]
            return step
        }
    }
}

extension [RepairStep] {
    /// The same steps with further guards on the first one.
    fileprivate func guarded(by conditions: [Condition]) -> [RepairStep] {
        guard var first else { return [] }
        first.guards += conditions
        return [first] + dropFirst()
    }
}

extension Examination {
    /// Whether a server authenticates to its master as this user, now or after a failover.
    func replicates(_ server: Server, as user: String) -> Bool {
        let replicationUser = server.masterUser ?? "default"
        guard replicationUser == user else { return false }
        let certificateField = server["tls-auth-clients-user"] ?? "off"
        // A replica that authenticates by its certificate must not begin to send a password.
        let usesCertificate =
            server.ports.usesTLS[.replication] == true
            && certificateField != "off"
        return !usesCertificate || vault[server.name, "masterauth"]?.isEmpty == false
    }
}
