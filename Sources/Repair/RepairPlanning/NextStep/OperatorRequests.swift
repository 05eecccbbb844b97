import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Hosts
import Localization
import RuleFormat

/// What the operator has to do for the absent members that the plan does not bring back.
struct OperatorRequests {
    struct Request {
        var step: NextStep
        /// Whether the request concerns a shard that is down.
        var endsOutage: Bool
        /// Whether the request only works around the absence, so that the removal of a known cause comes first.
        var isLastResort = false
    }

    private let recovery: Recovery
    private let examination: Examination
    private var deployment: Deployment { examination.deployment }
    private let language: Language
    private let pending: [Member]
    /// The masters of the shards that are still down after the planned steps.
    private let down: [Member]

    init(_ recovery: Recovery, planned steps: [RepairStep]) {
        self.recovery = recovery
        examination = recovery.examination
        language = examination.language
        let started = Set(steps.filter { $0.hostOperation != nil }.map(\.node))
        let promoted = Set(steps.filter { $0.action.replacesMaster || $0.hostOperation != nil }.map(\.node))
        let forgotten = Set(steps.compactMap { if case .forget(let id) = $0.action { id } else { nil } })
        let down = recovery.outages.map(\.master).filter { master in
            !started.contains(master.name) && promoted.isDisjoint(with: recovery.replicas(of: master).map(\.name))
                && master.line.map { forgotten.contains($0.id) } != true
        }
        self.down = down
        pending = recovery.absent.filter { member in
            // A master that the plan replaces must not be started before the promotion.
            if recovery.outages.contains(where: { $0.master == member }) { return down.contains(member) }
            // If rcdoctor can start the server, it is merely waiting for another member of the shard.
            return !member.isGhost && recovery.start(member.name).isEmpty
        }
    }

    /// The requests, the safest first; during an election, the only one is to wait.
    var all: [Request] {
        guard recovery.elections.isEmpty else { return [request(wait, for: recovery.absent)] }
        if let newAddresses { return [newAddresses] }
        var remote = [Member]()
        var denied = [Member]()
        var lost = [Member]()
        var manual = [Member]()
        let unqueried = down.compactMap(requestUnqueried)
        var requests = blockedVotes
        for member in pending {
            switch recovery.startups[member.name] {
            case .needsShell: remote.append(member)
            case .blocked(let finding): requests.append(request(remove(finding, from: member), for: [member]))
            case .manual(.unknownConfigFile, _) where needsSudo(member): denied.append(member)
            case .manual: manual.append(member)
            case .ready: if !recovery.replicas(of: member).contains(where: pending.contains) { manual.append(member) }
            case nil:
                if let finding = cause(of: member) {
                    let step = examination.evidenceStep(for: [finding]) ?? examination.manualStep(for: finding)
                    requests.append(request(step, for: [member]))
                } else if member.signOfLife == nil {
                    lost.append(member)
                }
            }
        }
        if !remote.isEmpty { requests.insert(request(useShell(for: remote), for: remote), at: 0) }
        if !denied.isEmpty { requests.insert(request(useSudo(for: denied), for: denied), at: 0) }
        if !unqueried.isEmpty { return requests + unqueried }
        // Name only the lost members if that is enough, because the others just need to be started.
        if !lost.isEmpty, let offer = LostNodes.offer(for: lost, in: examination) {
            requests.append(lastResort(bringBack(lost, or: offer), for: lost))
            lost = []
        }
        if case let rest = lost + manual, !rest.isEmpty {
            let step = forcedPromotion(over: manual) ?? bringBack(rest, or: LostNodes.offer(for: rest, in: examination))
            requests.append(lastResort(step, for: rest))
        }
        return requests + missingSuccessors
    }

    private func request(_ step: NextStep, for members: [Member]) -> Request {
        var step = step
        step.findings += members.flatMap(recovery.findings).map(\.id)
        let shards = down.flatMap { [$0] + recovery.replicas(of: $0) }
        let needsAll = !down.isEmpty && recovery.isCluster && !deployment.hasMajority
        return Request(step: step, endsOutage: needsAll || members.contains(where: shards.contains))
    }

    private func lastResort(_ step: NextStep, for members: [Member]) -> Request {
        var request = request(step, for: members)
        request.isLastResort = true
        return request
    }

    /// Asks for the addresses of the silent members, if the whole cluster seems to have restarted at new addresses.
    ///
    /// This precedes the repair of the members that respond, because that repair removes the evidence of the move.
    private var newAddresses: Request? {
        // The ID of a node that was replaced long ago owns no slots.
        let silent = pending.filter { $0.signOfLife == nil && (!$0.isGhost || !$0.slots.isEmpty) }
        guard let evidence = evidenceOfMove(of: silent) else { return nil }
        let instruction = language.localized(
            """
            Use --gone only for a node that is permanently lost. Find the current addresses of these nodes, and replace \
            NEW_ADDRESSES with them, separated by spaces:
            """
        )
        let text = language.sentences([evidence, instruction])
        let known = deployment.clusterMembers.map(\.name.text).filter { !examination.targets.contains($0) }
        let command = RepairPlan().applyCommand(
            for: examination.targets + known + ["NEW_ADDRESSES"],
            connection: examination.commandLine
        )
        return request(NextStep(text, command: command), for: silent)
    }

    /// Why the silent members probably run at other addresses; nil if nothing suggests that.
    private func evidenceOfMove(of silent: [Member]) -> String? {
        let running = deployment.clusterMembers
        guard !silent.isEmpty, !running.isEmpty else { return nil }
        let moves = examination.diagnosis.unfilteredFindings.filter { finding in
            finding.rule.symptomOf.contains("address") && finding.usesProcedure(named: MeetNode.name)
        }
        if Set(moves.compactMap(\.nodes.first)).isSuperset(of: running.map(\.name)) {
            return language.localized(
                "Every node that responds has a new address, so \(names(silent)) have probably moved too."
            )
        }
        // A node that announces its new address by a setting shows no trace of the old one.
        let hasHeardNoPeer = running.allSatisfy { $0.clusterInfo?.others["cluster_stats_messages_received"] == "0" }
        guard hasHeardNoPeer, silent.allSatisfy({ $0.absence == .hostUnreachable }) else { return nil }
        return language.localized(
            """
            No node has heard from another since its restart. Unless their hosts are down, \(names(silent)) have \
            probably moved to new addresses.
            """
        )
    }

    private func names(_ members: [Member]) -> String { language.names(members.map(\.name)) }

    private var wait: NextStep {
        let elections = recovery.elections
        let replicas = language.names(elections.map(\.replica))
        let masters = language.names(elections.map(\.master))
        let seconds = Int(elections.map(\.timeLeft).max()?.components.seconds ?? 0)
        var step = NextStep(
            language.localized(
                "Wait \(seconds) s for \(replicas) to be promoted. Don't start \(masters) before the promotion."
            )
        )
        step.text = language.sentences([step.text, language.localized("Then scan again.")])
        step.waitSeconds = seconds
        return step
    }

    private var blockedVotes: [Request] {
        down.compactMap { master in
            let replica = master.line.flatMap { deployment.successor(among: deployment.liveReplicas(of: $0.id)) }
            return replica.flatMap { ClusterRecovery(recovery).blockedVoters(of: $0.name, replacing: master) }
                .map { lastResort(NextStep($0.text(in: language)), for: [master]) }
        }
    }

    private func useShell(for members: [Member]) -> NextStep {
        let text = language.localized(
            "Let rcdoctor check the data files of \(names(members)) over SSH and start the stopped servers:"
        )
        return NextStep(
            language.sentences(members.compactMap(wipeWarning) + [text]),
            command: examination.command(adding: ["--ssh"])
        )
    }

    private func needsSudo(_ member: Member) -> Bool {
        examination.hosts.nodesWithDeniedFiles.contains(member.name)
            && !examination.commandLine.hostOptions.contains("--sudo")
    }

    private func useSudo(for members: [Member]) -> NextStep {
        let text = language.localized(
            "The remote user lacks permission to read the files of \(names(members)). Connect as another user, or use sudo:"
        )
        return NextStep(
            language.sentences(members.compactMap(wipeWarning) + [text]),
            command: examination.command(adding: ["--sudo"])
        )
    }

    private func wipeWarning(for master: Member) -> String? {
        down.contains(master) ? recovery.wipeWarning(for: master) : nil
    }

    /// Asks for the members outside a cluster that block the recovery of a master, because they could not be queried.
    private func requestUnqueried(beside master: Member) -> Request? {
        let names = recovery.unqueried.names(beside: master.name)
        let awaited = names.filter { recovery.unqueried.awaitedReplicas[$0] != nil }
        if !awaited.isEmpty { return request(waitFor(awaited, replicasOf: master), for: [master]) }
        guard names != [master.name], let reason = recovery.objection(toReplacing: master) else { return nil }
        let members = recovery.members.filter { names.contains($0.name) }.map { member in
            var member = member
            // A member that only the last scan lists has no classification.
            if member.absence == nil, member.signOfLife == nil { member.absence = .hostUnreachable }
            return member
        }
        let withMaster = members.contains(master) ? members : [master] + members
        var step = NextStep(language.localized("Make sure that rcdoctor can query all members, then scan again."))
        var warning = master.absence == .stopped ? wipeWarning(for: master) : nil
        for candidates in [members, withMaster] {
            guard let offer = LostNodes.offer(for: candidates, in: examination) else { continue }
            step = bringBack(candidates, or: offer)
            // A step with a command already has the warnings for its members.
            if offer.command != nil, candidates.contains(master) { warning = nil }
            break
        }
        step.text = language.sentences([reason.text(in: language), failedLookups(of: names), warning ?? "", step.text])
        step.quotedAdvice.append(Instruction(reason.text(in: language)))
        return lastResort(step, for: withMaster)
    }

    /// Asks for the replicas whose newer data the start of their master would overwrite.
    private func waitFor(_ replicas: [NodeName], replicasOf master: Member) -> NextStep {
        let list = language.names(replicas)
        let text = language.sentences(
            [
                language.localized(
                    """
                    Don't start \(master.name) yet: its replica \(list) was connected until the end, and may have \
                    writes that are not in its files.
                    """
                )
            ] + accessFailures(of: replicas)
                + [language.localized("Bring \(list) or its host back online, then let rcdoctor compare the data:")]
        )
        let targets = (examination.targets + replicas.map(\.text)).withoutDuplicates
        var step = NextStep(
            text,
            command: RepairPlan().applyCommand(for: targets, connection: examination.commandLine)
        )
        let members = recovery.members.filter { replicas.contains($0.name) }
        step.alternative = LostNodes.offer(for: members, in: examination)?.command.map {
            NextStep.Alternative(
                language.localized("Only if \(list) is permanently lost, start the master from its files:"),
                command: $0
            )
        }
        return step
    }

    /// Why the remote shell has failed for the hosts of these nodes, as one sentence for each error.
    private func accessFailures(of nodes: [NodeName]) -> [String] {
        let failures = nodes.compactMap { node in examination.hosts.accessFailure(of: node).map { (node, $0) } }
        return failures.grouped(by: \.1).map { failures in
            let error = failures[0].1.hasSuffix(".") ? String(failures[0].1.dropLast()) : failures[0].1
            return language.localized(
                "rcdoctor can't access the host of \(language.names(failures.map(\.0))): \(error)."
            )
        }
    }

    /// The sentence that names the hosts whose names don't resolve; empty if there are none.
    private func failedLookups(of nodes: [NodeName]) -> String {
        let unresolved = deployment.queried.filter { $0.connection == .unresolvable && nodes.contains($0.name) }
        let hosts = unresolved.compactMap(\.name.endpoint?.host).withoutDuplicates
        guard !hosts.isEmpty else { return "" }
        return language.localized(
            "This host can't resolve \(language.names(hosts)); check the names and the DNS server."
        )
    }

    /// The finding that says why a member that is not stopped can't be reached.
    private func cause(of member: Member) -> Finding? {
        let findings = examination.diagnosis.problems.flatMap { $0.findings + $0.consequences }
        return findings.first { finding in
            guard !finding.isForRecovery, finding.ownSeverity >= .error, finding.isAbout(member) else { return false }
            if member.absence == .hung { return finding.nodes.first == member.address }
            return finding.rule.breaks.contains(where: ["connections", "process", "startup"].contains)
        }
    }

    /// The advice for what made a server exit, then the command that starts it.
    private func remove(_ obstacle: Finding, from member: Member) -> NextStep {
        var step = examination.manualStep(for: obstacle)
        if let warning = wipeWarning(for: member) { step.text = warning + "\n" + step.text }
        var plan = forcedPlan(for: member) ?? RepairPlan()
        guard obstacle.isAboutLoading || plan.steps.contains(where: { $0.hostOperation != nil }) else { return step }
        if obstacle.rule.breaks.contains("startup") || obstacle.isAboutLoading {
            // This finding clears once its cause is removed, unlike a finding from the log.
            plan = RepairPlan()
        } else {
            // The rule's advice ends with starting the server manually.
            step = examination.manualStep(for: obstacle, advice: [])
        }
        step.text += "\n" + language.localized("After fixing the cause, start \(member.name):")
        step.command = examination.command(applying: plan)
        return step
    }

    /// The choice to promote a replica that has the newest data, although its settings or its user prevent that.
    private func forcedPromotion(over masters: [Member]) -> NextStep? {
        for master in masters where down.contains(master) && down.count == 1 && !recovery.hasUnreadData(master) {
            guard let warning = wipeWarning(for: master), let plan = forcedPlan(for: master),
                let replica = plan.steps.first(where: \.action.replacesMaster)?.node
            else { continue }
            if let failure = examination.failure(repeatedBy: plan) { return examination.manualStep(after: failure) }
            let title =
                recovery.copies[replica].noFailoverSetting.map {
                    language.localized("promote \(replica) despite its setting \"\($0)\"")
                }
                ?? language.localized("promote \(replica)")
            return NextStep(
                language.sentences([warning, language.localized("To \(title):")]),
                command: examination.command(applying: plan)
            )
        }
        return nil
    }

    private func forcedPlan(for member: Member) -> RepairPlan? {
        recovery.findings(about: member).first.map {
            RepairPlanner.plan(examination, only: Selection(rule: $0.rule.id))
        }
    }

    private func bringBack(_ members: [Member], or offer: NextStep?) -> NextStep {
        let failures = accessFailures(of: members.compactMap(\.address))
        var sentences = failures
        let unreachable = members.filter { $0.absence == .hostUnreachable }
        let hosts =
            examination.hosts.allContainers.isEmpty
            ? Set(unreachable.compactMap(\.address).compactMap(\.endpoint?.host)).sorted()
            : unreachable.map(\.name.text)
        if !hosts.isEmpty { sentences.append(language.localized("Bring \(language.names(hosts)) back online.")) }
        for member in members {
            switch member.absence {
            case .removed:
                sentences.append(
                    language.localized("Restore the files of \(member.name), which are missing from its host.")
                )
            case .replaced, .addressLost:
                sentences.append(
                    language.localized("Restore node \(member.name) with its nodes.conf and its data.")
                )
            case .hung: sentences.append(language.localized("Recover \(member.name), whose process does not respond."))
            case .stopped:
                if case .manual(let obstacle, let correction)? = recovery.startups[member.name] {
                    // The error of the shell says more.
                    if case .noHostAccess = obstacle, correction == nil, !failures.isEmpty { break }
                    let reason = language.sentences([obstacle.text(in: language), correction?.text(in: language) ?? ""])
                    sentences = sentences.filter { $0 != reason } + [reason]
                }
            case .hostUnreachable, .neverReached, nil: break
            }
        }
        let stopped = members.filter { $0.absence == .stopped }
        sentences += stopped.compactMap(wipeWarning)
        if !failures.isEmpty {
            return restoreAccess(after: sentences, or: offer, mayStillServe: !down.isEmpty && !hosts.isEmpty)
        }
        if case let safe = stopped.filter({ wipeWarning(for: $0) == nil }), !safe.isEmpty {
            if safe.contains(where: { down.contains($0) && recovery.replicas(of: $0).contains(where: safe.contains) }) {
                sentences.append(
                    language.localized(
                        "First back up the replicas' data files, because the next sync overwrites them."
                    )
                )
            }
            sentences.append(language.localized("Start \(names(safe)) manually."))
        }
        guard let offer else { return NextStep(language.sentences(sentences + [sentinelReset])) }
        guard offer.command != nil else { return offer }
        if !down.isEmpty, !hosts.isEmpty {
            sentences.append(
                language.localized("A host that is unreachable from here may still be serving clients.")
            )
        }
        let condition =
            hosts.count + members.count - unreachable.count == 1
            ? language.localized("If \(hosts.first ?? names(members)) is permanently lost, you can recover without it.")
            : language.localized("If these nodes are permanently lost, you can recover without them.")
        sentences += [condition, offer.text, language.localized("To start that recovery:")]
        return NextStep(language.sentences(sentences), command: offer.command)
    }

    /// With access to the hosts, rcdoctor can examine and start the servers, so giving them up comes second.
    private func restoreAccess(after sentences: [String], or offer: NextStep?, mayStillServe: Bool) -> NextStep {
        let request = language.localized("Restore that access, then run the repair again:")
        var step = NextStep(language.sentences(sentences + [request]), command: examination.command())
        guard let offer, let command = offer.command else { return step }
        let doubt = language.localized("A host that is unreachable from here may still be serving clients.")
        let condition = language.localized("Only if these nodes are permanently lost, recover without them:")
        step.alternative = NextStep.Alternative(
            language.sentences([mayStillServe ? doubt : "", offer.text, condition]),
            command: command
        )
        return step
    }

    /// Without a running master, a reset would make the Sentinels forget all replicas.
    private var sentinelReset: String {
        let sentinels = recovery.copies.sentinels
        guard sentinels.allSatisfy({ deployment.running($0.master) != nil }), let group = sentinels.first?.group else {
            return ""
        }
        return language.localized(
            "To remove a node permanently, run SENTINEL RESET \(group) on each Sentinel, 30 s apart."
        )
    }

    /// Asks for the servers that have lost their nodes.conf, and that the scan has not found.
    private var missingSuccessors: [Request] {
        recovery.absent.compactMap { member in
            guard pending.isEmpty, let id = member.line?.id, ForgetNode.hasMissingSuccessor(id, in: examination) else {
                return nil
            }
            let cause = language.localized(
                "Node \(member.name) has restarted with a new node ID and is no longer in the cluster."
            )
            guard let candidate = deployment.scan.possibleSuccessors.first?.description else {
                let text = language.localized(
                    """
                    To add the node back, pass its address to rcdoctor fix. If the node is permanently lost, recover \
                    without it:
                    """
                )
                return LostNodes.offer(for: [member], in: examination).map { offer in
                    let step = offer.command.map { NextStep(language.sentences([cause, text]), command: $0) }
                    return request(step ?? offer, for: [member])
                }
            }
            let text = language.localized("If that server is now at \(candidate), add it back to the cluster:")
            let command = examination.command(adding: [ShellWord.quoted(candidate)])
            return request(NextStep(language.sentences([cause, text]), command: command), for: [member])
        }
    }
}
