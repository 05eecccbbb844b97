import ClusterModel
import Deployment
import Diagnosis
import Facts
import Localization
import RuleFormat

/// Whether running nodes would start again from their files as intended, and rejoin the other nodes.
extension Gate {
    /// The settings that protect data, service or access, and so must not be reverted by accident.
    private static let protectiveSettings: Set = [
        "appendonly", "appendfsync", "save", "dbfilename", "stop-writes-on-bgsave-error", "maxmemory",
        "maxmemory-policy",
        "replica-ignore-maxmemory", "min-replicas-to-write", "min-replicas-max-lag", "replica-priority",
        "cluster-replica-no-failover", "protected-mode", "tls-auth-clients", "maxclients", "bind",
    ]

    private var files: ConfigEdits { deployment.files }

    func judgeRestart(of nodes: [NodeName], saved: [NodeName: Set<SavedPart>], into verdict: inout Verdict) {
        let earlierCount = verdict.refusals.count
        let running = nodes.compactMap(deployment.running)
        for finding in blockers
        where running.contains(where: {
            finding.blocks(.anyRestart) || finding.blocks(.restart) && finding.nodes.first == $0.name
        }) {
            verdict.refuse(.service(finding.obstacle))
        }
        for server in running {
            let node = server.name
            let concerns = deployment.restart(of: server).filter { $0.node == node }.withoutDuplicates
            checkLines(of: node, concerns: concerns, into: &verdict)
            guard !server.isSentinel else { continue }
            let changes = server.changes
            if changes.mayIncludeRole, files.replicasWithoutSavedMaster.contains(node) {
                checkUnsavedRole(of: server, into: &verdict)
            }
            let savedParts = saved[node, default: []]
            checkUsers(of: server, areSaved: savedParts.contains(.users), into: &verdict)
            guard let mayBeEdited = files.mayBeEdited(.config, of: node) else {
                let mayHaveUnsavedChanges = changes.includesSettings && !savedParts.contains(.settings)
                checkUnreadFile(of: server, mayHaveUnsavedChanges: mayHaveUnsavedChanges, into: &verdict)
                continue
            }
            // Any other difference comes from the server's command line, which a restart repeats.
            guard mayBeEdited || changes.mayIncludeSettings || changes.mayIncludeRole else { continue }
            let unsaved = changes.mayIncludeSettings ? checkProtectiveSettings(of: node, into: &verdict) : []
            compareFile(of: node, concerns: concerns, except: unsaved, into: &verdict)
        }
        checkLinks(of: Set(running.map(\.name)), into: &verdict)
        guard verdict.refusals.count > earlierCount else { return }
        verdict.notes.append(
            language.localized(
                "If the nodes will stay stopped, or you accept these effects of a restart, add --no-restart-check."
            )
        )
    }

    /// A restart closes the connections from and to these nodes, and each one has to authenticate again.
    private func checkLinks(of nodes: Set<NodeName>, into verdict: inout Verdict) {
        let authentication = deployment.authentication
        var reported: Set<AuthenticationPurpose> = []
        for link in authentication.links where !nodes.isDisjoint(with: [link.origin, link.target]) {
            let running = authentication.check(link)
            let restarted = authentication.check(link, restarted: nodes)
            // Files that could not be read are not assumed to correct a fault.
            let answer = restarted.result == .unknown ? running : restarted
            guard let refusal = answer.refusal, reported.insert(link.purpose).inserted else {
                continue
            }
            let obstacle: RestartObstacle =
                running.result.isRefusal
                ? .refusedRunningCredentials(refusal)
                : .refusedSavedCredentials(refusal)
            verdict.refuse(.restart(obstacle))
        }
    }

    private func checkUnsavedRole(of server: Server, into verdict: inout Verdict) {
        let node = server.name
        // With Sentinel, a start script usually asks for the current master.
        let isCertain =
            deployment.startsFromFile(node)
            ? files.hasReadFile(of: node, for: .config) : deployment.copies.sentinels.isEmpty
        if isCertain, let master = server.masterAddress {
            verdict.refuse(.restart(.unsavedRole(node, master: master)))
        } else {
            verdict.notes.append(
                language.localized(
                    "\(node) became a replica after it was started. Make sure that the server restarts as a replica."
                )
            )
        }
    }

    private func checkUnreadFile(of server: Server, mayHaveUnsavedChanges: Bool, into verdict: inout Verdict) {
        let node = server.name
        // A start script may pass any setting.
        let getsPassword = deployment.hosts.containers[node].map {
            $0.settingNames?.contains("masterauth") ?? true
        }
        if deployment.startsFromFile(node), deployment.hosts.hasRemoteShell {
            verdict.refuse(.service(.unreadConfigFile(node)))
        } else if mayHaveUnsavedChanges, deployment.hosts.containers[node] == nil {
            refuseUnread(.unsavedSettings(node), on: node, savingBy: .rewriteConfig, into: &verdict)
        } else if mayHaveUnsavedChanges, getsPassword != true, server.isSet("masterauth") {
            refuseUnread(.unsavedMasterauth(node), on: node, savingBy: .rewriteConfig, into: &verdict)
        } else if deployment.startsFromFile(node) {
            verdict.notes.append(
                language.localized(
                    """
                    The files of \(node) were not checked for errors, edits, or unsaved settings and users. Add --ssh \
                    to check them.
                    """
                )
            )
        }
    }

    /// A new line that is not known to work is a reason; whatever else leaves the restart open is a note.
    private func checkLines(of node: NodeName, concerns: [Concern], into verdict: inout Verdict) {
        let isContainer = deployment.hosts.containers[node] != nil
        for line in concerns where line.gap == .unverifiedLine {
            guard let doubt = line.detail.flatMap(StartupDoubt.init), let place = line.value else { continue }
            let obstacle = RestartObstacle.unverifiedLine(node, doubt, place: place, setting: line.setting)
            // The start script of a container may write the file anew.
            if line.isMitigated || isContainer {
                verdict.notes.append(obstacle.text(in: language))
            } else {
                verdict.refuse(.restart(obstacle))
            }
        }
        if isContainer {
            verdict.notes.append(
                language.localized("\(node) runs in a container, so its next start depends on its image and volumes.")
            )
        } else if concerns.contains(where: { $0.gap == .binaryReplaced }) {
            verdict.notes.append(
                language.localized("The binary of \(node) has changed. Its files were checked for the running version.")
            )
        }
    }

    /// Refuses the protective settings that may have been changed at runtime only, and returns their names.
    private func checkProtectiveSettings(of node: NodeName, into verdict: inout Verdict) -> [String] {
        let settings = files.changedSettings(of: node).filter { Self.protectiveSettings.contains($0.name) }
        let names = settings.map(\.name)
        guard !names.isEmpty else { return [] }
        let change = RestartChange.protectiveSettings(node, names: names)
        if canSave(names.map(ConfigEntry.setting), on: node, by: .rewriteConfig) {
            refuse(change, on: node, savingBy: .rewriteConfig, into: &verdict)
        } else {
            let paths = Set(settings.compactMap(\.path)).sorted()
            let values = settings.map { (name: $0.name, value: $0.running) }
            verdict.refuse(.restart(.needsManualSettings(change, files: paths, values: values)))
        }
        return names
    }

    private func checkUsers(of server: Server, areSaved: Bool, into verdict: inout Verdict) {
        let changes = server.changes
        let node = server.name
        let save = server.saveUsersAction
        guard files.hasReadFile(of: node, for: save.savedFile) else {
            if changes.includesUsers, !areSaved {
                refuseUnread(.unsavedUsers(node), on: node, savingBy: save, into: &verdict)
            }
            return
        }
        let entries = files.differingEntries(of: node, for: save.savedFile).filter(\.isUser)
        let users = Set(entries.compactMap(\.userName))
        guard !users.isEmpty else { return }

        let change = RestartChange.users(node, names: users.sorted())
        // Even an intended edit of these users can break replication while only some nodes have restarted.
        let linkUsers = ["default"] + deployment.queried.compactMap(\.masterUser)
        if !changes.mayIncludeUsers, users.isDisjoint(with: linkUsers) {
            verdict.notes.append(change.text(in: language))
        } else if canSave(Array(entries), on: node, by: save) {
            refuse(change, on: node, savingBy: save, into: &verdict)
        } else {
            verdict.refuse(.restart(.needsManualUsers(change)))
        }
    }

    /// Whether the action would save these entries without erasing an edit of another entry.
    private func canSave(_ entries: [ConfigEntry], on node: NodeName, by action: Action) -> Bool {
        let rewrite = files.rewrite(by: action, on: node, changing: entries)
        return files.differingEntries(of: node, for: action.savedFile).isSuperset(of: entries)
            && files.objection(to: action, on: node, permitting: rewrite) == nil
    }

    /// A rewrite by the operator leaves no trace that rcdoctor could see, so the next step is `rcdoctor persist`.
    private func refuseUnread(
        _ change: RestartChange,
        on node: NodeName,
        savingBy action: Action,
        into verdict: inout Verdict
    ) {
        guard remedies?.canSave(by: action, on: node) != false else {
            return refuse(change, on: node, savingBy: action, into: &verdict)
        }
        verdict.refuse(.restart(.unverified(change, node: node)))
    }

    /// Adds a reason with the command that saves the running configuration, or with why there is no such command.
    private func refuse(
        _ change: RestartChange,
        on node: NodeName,
        savingBy action: Action,
        into verdict: inout Verdict
    ) {
        verdict.refuse(.restart(.needsSaving(change, advice: remedies?.advice(toSaveBy: action, on: node) ?? [])))
    }

    /// Most differences are only noted, because a restart is how an edit of the file takes effect.
    private func compareFile(
        of node: NodeName,
        concerns: [Concern],
        except reported: [String],
        into verdict: inout Verdict
    ) {
        // A rule reports the passwords.
        let entries = files.differingEntries(of: node, for: .config)
            .compactMap(\.settingName).filter { !(["masterauth", "requirepass"] + reported).contains($0) }
        // The simulation also compares settings whose default the comparison of files lacks.
        let vital = concerns.filter {
            $0.gap == .untestedSetting || $0.gap != .unverifiedLine && $0.setting.map(entries.contains) == true
        }
        .compactMap(\.setting).withoutDuplicates.filter { !reported.contains($0) }
        let names = (vital.isEmpty ? entries : vital).sorted()
        let change = RestartChange.settings(node, names: names)
        if !vital.isEmpty {
            verdict.refuse(.restart(.mayNotRejoin(change)))
        } else if !entries.isEmpty {
            verdict.notes.append(change.text(in: language))
        }
    }

}
