import ClusterModel
import ConfigFiles
import Deployment
import Examination
import Facts
import Gate
import HostAccess
import Hosts
import Localization
import RuleFormat

/// The reasons to refuse a password change.
extension PasswordPlanner {
    /// Why the password can be neither added nor retired.
    var obstacles: [PasswordObstacle] {
        var obstacles = servers.compactMap(obstacle)
        for sentinel in scope.sentinels where examination.user(of: sentinel) == nil {
            obstacles.append(.unknownSentinelUser(sentinel.node))
        }
        // Redis 6.2.6, 7.2.11 and Valkey 9.1.0 save auth-pass without quotes; Redis 8.8.0 quotes it.
        if !sentinels.isEmpty, change.password.reveal().contains(where: { $0.isWhitespace || "\"'".contains($0) }) {
            obstacles.append(.unsavableBySentinel)
        }
        return obstacles
    }

    private func obstacle(on server: Server) -> PasswordObstacle? {
        let node = server.name
        guard server.managedService == nil else {
            return .managedServer(node)
        }
        guard server.hasACL else {
            return .noACL(node)
        }
        guard server.hasSettings, server.hasUser(user) != nil else {
            return .deniedCommands(node)
        }
        guard server.rules(of: user)?.isOn == true else {
            return .unavailableUser(user, node: node)
        }
        return saved(node)?.includedUsersFile.map { .includedUsers(node, file: $0) }
    }

    // MARK: - Retiring

    /// The members that still depend on the old password, now or after a restart.
    var unfinishedRotation: [PasswordObstacle] {
        let rejecting = servers.filter { !$0.hasPassword(change.password, for: user) }
        let running = senders.filter { examination.vault[$0.name, "masterauth"] != change.password }
        let restarted = senders.filter { saved($0.name) != nil && !hasSavedMasterauth($0) && isInMainFile($0) }
        let monitors = sentinels.filter { saved($0.node) != nil && savedPassword(of: $0) != change.password }
        let nodes = Set((rejecting + running + restarted).map(\.name) + monitors.map(\.node)).sorted()
        guard !nodes.isEmpty else { return [] }
        return [.unfinishedRotation(nodes, file: request.newPasswordFile)]
    }

    /// Objects to an `--old-password-file` that matches none of the remaining passwords.
    var unknownOldPassword: [PasswordObstacle] {
        guard let file = request.oldPasswordFile, let old = examination.vault[request.oldWord], !otherHashes.isEmpty
        else { return [] }
        let hashes = otherHashes.union(servers.flatMap { saved($0.name)?.passwordHashes(of: user) ?? [] })
        if hashes.contains(ACLRules.hash(of: old)) { return [] }
        return [.unknownOldPassword(file: file)]
    }

    private func isInMainFile(_ server: Server) -> Bool {
        examination.canSave(by: .rewriteConfig, on: server.name)
            && saved(server.name)?.includedFile(setting: "masterauth") == nil
    }

    /// Why a restart would bring the old password back.
    ///
    /// - Parameter changed: the servers that still have the old password; the others may have restarted without it.
    func restartObstacles(changing changed: [Server]) -> [PasswordObstacle] {
        guard !changed.isEmpty else { return includedPasswords }
        let runs = unsavedMembers.filter { request.unsavedRuns.contains($0.runID ?? "") }
        return includedPasswords + restartWarning(for: runs + changed.filter(startsWithOldPassword))
    }

    /// What the operator must do besides the plan.
    var warnings: [String] {
        guard request.retires else {
            return (includedPasswords + restartWarning(for: unsavedMembers)).map { $0.text(in: language) }
        }
        let unread = (servers.map(\.name) + sentinels.map(\.node)).filter { saved($0) == nil }
        let general = language.localized(
            "Make sure that the old password is removed from all command lines, start scripts and config templates."
        )
        guard !unread.isEmpty else { return [general] }
        let files = language.localized(
            """
            rcdoctor could not read the config files of \(language.names(unread)). Check those files, and any included \
            files, for the old password.
            """
        )
        return [general, files]
    }

    /// The members that must restart with another configuration before the old password is retired.
    var unsavedMembers: [Server] {
        let monitors = sentinels.filter { !examination.canSave(by: .rewriteConfig, on: $0.node) }
        return monitors.compactMap { examination.deployment.running($0.node) }
            + servers.filter { request.unsavedRuns.contains($0.runID ?? "") || startsWithOldPassword($0) }
    }

    private func restartWarning(for members: [Server]) -> [PasswordObstacle] {
        guard !members.isEmpty else { return [] }
        let names = Set(members.map(\.name)).sorted()
        return [.undoneByRestart(names)]
    }

    /// The settings of a server that hold the user's password.
    private func passwordSettings(of server: Server) -> [String] {
        (user == "default" && server.saveUsersAction == .rewriteConfig ? ["requirepass"] : [])
            + (examination.replicates(server, as: user) ? ["masterauth"] : [])
    }

    private var includedPasswords: [PasswordObstacle] {
        servers.flatMap { server in
            passwordSettings(of: server).compactMap { name -> PasswordObstacle? in
                guard let saved = saved(server.name), saved.password(name) != change.password,
                    let file = saved.includedFile(setting: name)
                else { return nil }
                return .includedPassword(server.name, setting: name, file: file)
            }
        }
    }

    /// Whether the server takes the password from its command line, or from a file that it can't save.
    private func startsWithOldPassword(_ server: Server) -> Bool {
        let node = server.name
        guard examination.canSave(by: server.saveUsersAction, on: node) else { return true }
        let isAsStarted = !server.changes.mayIncludeSettings
        return passwordSettings(of: server).contains { name in
            let running = examination.vault[node, name]
            if isAsStarted, running == change.password { return false }
            if !examination.canSave(by: .rewriteConfig, on: node) { return true }
            if examination.hosts.containers[node]?.start.settingNames?.contains(name) == true { return true }
            guard let written = saved(node)?.password(name), written != running else { return false }
            // The counters don't show which setting CONFIG SET has changed.
            guard isAsStarted else { return written.isEmpty && running != change.password }
            // The operator may have put the new password into the file after the server's start.
            return written != change.password || !request.unsavedRuns.isEmpty
                || examination.deployment.files.mayBeEdited(.config, of: node) != true
        }
    }

    // MARK: - Undoing

    func obstacles(toUndoing steps: [RepairStep]) -> [PasswordObstacle] {
        let undos = steps.compactMap(\.undo?.action)
        let old = knownOldWord.flatMap { examination.vault[$0] }
        if old == nil, undos.contains(where: \.argv.needsOldPasswordFile) {
            return [.undoNeedsOldPassword]
        }
        guard !request.retires, undos.contains(.setUser(user, rules: [change.word.marked("<")])) || old != nil else {
            return []
        }
        let retired = servers.filter { server in
            let reopens = steps.contains { $0.node == server.name && $0.risk > .safe }
            let hasOld = old.map { server.hasPassword($0, for: user) } ?? !change.otherHashes(on: server).isEmpty
            return !hasOld && !reopens && !server.isOpen(to: user)
        }
        guard retired.isEmpty else {
            return [.oldPasswordRetired(retired.map(\.name))]
        }
        guard undos.contains(where: { if case .setUser = $0 { true } else { false } }) else { return [] }
        let reverted = steps.filter { $0.command.last == change.word }.map(\.node)
        let users =
            senders.map(\.name).filter { examination.vault[$0, "masterauth"] == change.password }
            + sentinels.filter { savedPassword(of: $0) == change.password }.map(\.node)
        let remaining = users.filter { !reverted.contains($0) }
        guard !remaining.isEmpty else { return [] }
        return [.setByAnotherRun(remaining)]
    }
}
