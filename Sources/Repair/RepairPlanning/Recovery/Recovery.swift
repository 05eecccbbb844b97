import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Hosts
import Localization
import RuleFormat
import Rules

/// Plans for all absent members together: which to wait for, to start or to replace, and in what order.
///
/// Each shard without a running master is classified as a ``ShardOutage``, whose ``Remedy`` resumes it from its
/// newest data. `ClusterRecovery` and `ReplicationRecovery` turn the remedies into commands.
struct Recovery {
    /// The origin of its steps, unless `attributed` lists them under a finding.
    static let origin = StepOrigin.request(.replaceLostNodes)
    /// Stands in for the rule and the finding of the steps of `--gone`, which run as one group.
    static let label = origin.label

    let examination: Examination
    let deployment: Deployment
    var copies: Copies { deployment.copies }
    /// All members; empty if none is absent.
    let members: [Member]
    /// The members that the operator has declared permanently lost.
    let lost: [Member]
    /// The replicas that the operator wants promoted.
    let chosen: [NodeName]
    /// The other members that don't respond, except those whose findings are muted or not selected.
    private(set) var absent: [Member] = []
    /// The masters of the shards that are down.
    private(set) var outages: [(master: Member, remedy: Remedy)] = []
    /// By the address of each stopped server.
    private(set) var startups: [NodeName: Startup] = [:]
    let unqueried: UnqueriedMembers
    /// The findings that its steps are listed under.
    private let findings: [Finding]
    /// Whether the operator has asked for these repairs, so that they are planned even if a safer way is untried.
    let isForced: Bool

    var isCluster: Bool { members.contains { $0.line != nil } }
    var elections: [Election] {
        outages.compactMap { if case .wait(let election) = $0.remedy { election } else { nil } }
    }
    /// The masters of the shards that stay down after the plan.
    var unrestored: [Member] { outages.filter { $0.remedy == .hold }.map(\.master) }

    /// - Parameter selected: limits the recovery to the members that these findings are about.
    init(_ examination: Examination, lost: [Member] = [], promoting chosen: [NodeName] = [], selected: [Finding]? = nil)
    {
        self.examination = examination
        deployment = examination.deployment
        self.lost = lost
        self.chosen = chosen
        isForced = selected != nil
        findings = selected ?? examination.diagnosis.unmutedFindings.filter(\.isForRecovery)
        let isNeeded =
            examination.kind == .live && examination.diagnosis.cluster.service == nil
            && !examination.deployment.scan.absentMembers.isEmpty
        members = isNeeded || !lost.isEmpty ? Member.all(in: examination.deployment) : []

        unqueried = members.isEmpty ? UnqueriedMembers() : UnqueriedMembers(examination.deployment)
        absent = members.filter { !lost.contains($0) && needsRecovery($0) }
        for member in absent where member.absence == .stopped {
            startups[member.name] = Startup(of: member.name, ignoresFindings: isForced, in: examination)
        }
        outages = remedies(for: (lost + absent).filter(isMaster))
    }

    /// The steps, not yet checked by the gate: promotions, then masters, then replicas and Sentinels.
    func plan() -> RepairPlan {
        var plan = isCluster ? ClusterRecovery(self).plan() : ReplicationRecovery(self).plan()
        plan.steps = plan.steps.compactMap(attributed)
        return plan
    }

    /// The steps that start a server; empty if it runs, or can't be started.
    func start(_ node: NodeName) -> [RepairStep] { startups[node]?.steps ?? [] }

    /// The steps that start a stopped master as a replica of its successor; empty if that is not possible.
    func start(_ master: Member, asReplicaOf successor: NodeName) -> [RepairStep] {
        guard master.absence == .stopped else { return [] }
        return Startup(of: master.name, replacedBy: successor, ignoresFindings: isForced, in: examination).steps ?? []
    }

    /// Why the members that could not be queried rule out any remedy for this master; nil if they don't.
    func objection(toReplacing master: Member) -> PartialView? {
        unqueried.objection(toChangingRolesAt: master.name)
    }

    /// The stopped replicas and Sentinels that can be started once the masters are running, Sentinels last.
    ///
    /// A replica whose master stays down is left stopped: it might be elected with old data.
    var remainingServers: [Member] {
        var handled = Set(outages.map(\.master.name))
        var down = Set<NodeName>()
        for (master, remedy) in outages {
            switch remedy {
            case .promote(let replica): handled.insert(replica)
            case .wait, .hold, .reassignSlots: down.formUnion(replicas(of: master).map(\.name))
            case .startMaster: break
            }
        }
        let rest = absent.filter { !handled.contains($0.name) && !down.contains($0.name) && !start($0.name).isEmpty }
        let sentinels = unrestored.contains(where: hasUnequalReplicas) ? [] : rest.filter(isSentinel)
        return rest.filter { !isSentinel($0) } + sentinels
    }

    /// Whether a failover by the Sentinels could overwrite one running replica with the older data of another.
    private func hasUnequalReplicas(_ master: Member) -> Bool {
        let running = copies.attachedReplicas(of: master.name).filter { $0.place == .memory }
        return running.contains { one in
            running.contains { $0.node != one.node && one.containment(of: $0) < .superseded }
        }
    }

    /// The members that replicate from a master, or will once they run, except those declared lost.
    func replicas(of master: Member) -> [Member] {
        let attached = Set(copies.attachedReplicas(of: master.name).map(\.node))
        if attached.isEmpty, master.line == nil { return [] }
        return members.filter { member in
            guard !lost.contains(member), !member.isGhost else { return false }
            return member.line?.masterID.map { $0 == master.line?.id } ?? attached.contains(member.name)
        }
    }

    /// Whether a replica is promoted for its data, and not by the operator's choice or beside files that may be newer.
    func isNewest(_ replica: NodeName, after master: NodeName) -> Bool {
        !chosen.contains(replica) && !copies.awaitsDecision(on: copies[master], against: copies[replica])
    }

    /// The findings that leave a member to the recovery, the most specific one first.
    func findings(about member: Member) -> [Finding] {
        let own = findings.filter { $0.isAbout(member) }
        let direct = own.filter { $0.nodes.first == member.address }
        let causes = direct.filter { $0.rule.breaks.contains("process") }
        let general = member.slots.isEmpty ? [] : findings.filter(\.nodes.isEmpty)
        var seen: Set<String> = []
        return (causes + direct + own + general).filter { seen.insert($0.id).inserted }
    }

    /// A warning for a stopped master whose files are missing, or are not proved to contain the data of its replicas.
    func wipeWarning(for master: Member) -> String? {
        let language = examination.language
        let files = copies[master.name]
        let datasets = replicas(of: master).map { copies[$0.name] }.filter { $0.place != .unknown && !$0.isEmpty }
        if let newer = datasets.first(where: { copies.survival(of: $0, under: files) == .lacking }) {
            return language.localized("Don't start \(master.name): it would overwrite the newer data of \(newer.node).")
        }
        if files.lacksDataFiles, datasets.isEmpty { return files.missingFilesWarning(in: language) }
        return datasets.first { copies.survival(of: $0, under: files) < .contained }.map { replica in
            language.localized(
                """
                Don't start \(master.name) manually unless its data files are up to date. A sync from that master \
                would overwrite the data of \(replica.node).
                """
            )
        }
    }

    // MARK: - Deciding

    private func needsRecovery(_ member: Member) -> Bool {
        guard let absence = member.absence, absence != .neverReached else { return false }
        if isForced { return !findings(about: member).isEmpty }
        let reported = examination.diagnosis.findings.filter { $0.isAbout(member) }
        guard reported.isEmpty else { return !reported.allSatisfy(\.isMuted) }
        // A shard that is down counts even before a rule has confirmed it.
        let master = members.first { $0.line != nil && $0.line?.id == member.line?.masterID } ?? member
        return master.absence != nil && !master.slots.isEmpty
    }

    private func isMaster(_ member: Member) -> Bool {
        if isCluster { return !member.slots.isEmpty }
        if lost.contains(member) { return !copies.attachedReplicas(of: member.name).isEmpty }
        return copies[member.name].master == nil && !isSentinel(member)
    }

    private func isSentinel(_ member: Member) -> Bool { deployment.isSentinel(member.name) }

    private func outage(of master: Member) -> ShardOutage {
        let candidates = replicas(of: master).map(\.name).filter {
            deployment.isRunning($0) || !start($0).isEmpty && copies[$0].place != .unknown
        }
        let isLost = lost.contains(master)
        return ShardOutage(
            ShardOutage.Evidence(
                master: master.name,
                copies: copies,
                candidates: candidates,
                isLost: isLost,
                chosen: candidates.first(where: chosen.contains),
                canStart: !start(master.name).isEmpty,
                hasUnqueriedMembers: objection(toReplacing: master) != nil,
                election: isForced || isLost ? nil : Election(replacing: master, in: examination),
                isCluster: isCluster,
                isForced: isForced,
                canPromote: { canPromote($0, over: master) }
            )
        )
    }

    /// Whether the known preconditions hold for promoting a replica over a master that was not declared lost.
    private func canPromote(_ replica: NodeName, over master: Member) -> Bool {
        // Without Sentinels or a cluster, the replica hands the role back.
        let staysMaster = isCluster || !deployment.sentinels(monitoring: master.name).isEmpty
        guard deployment.isRunning(replica) || !start(replica).isEmpty,
            isForced || !staysMaster || copies[replica].noFailoverSetting == nil
        else { return false }
        guard let id = master.line?.id else {
            return !start(master, asReplicaOf: replica).isEmpty
                && (staysMaster || RoleSwap.isPossible(between: master.name, and: replica, in: examination))
                && ReplicationRecovery(self).objection(toMonitoring: replica, replacing: master.name) == nil
        }
        return deployment.votes(for: replica, replacing: id).areCertain
            || deployment.blockedVoters(of: replica, replacing: id).isEmpty && !deployment.mayBePartitioned
    }

    /// The remedy of each shard that is down; one that may lose data must be the last resort, and end the whole outage.
    private func remedies(for masters: [Member]) -> [(master: Member, remedy: Remedy)] {
        lazy var gate = Gate(examination)
        let proposals = masters.map { master in
            let remedy = outage(of: master).remedy
            let isRisky = !isForced && !lost.contains(master) && mayLoseData(remedy, for: master, gate: gate)
            let hasBetterChance = isRisky && (hasUnreadData(master) || needsOperatorToLoadNewestData(master))
            return (master: master, remedy: hasBetterChance ? .hold : remedy, isRisky: isRisky)
        }
        // A cluster serves no client while any shard is down.
        let staysDown = isCluster && proposals.contains { $0.remedy == .hold }
        return proposals.map { ($0.master, $0.isRisky && staysDown ? .hold : $0.remedy) }
    }

    private func mayLoseData(_ remedy: Remedy, for master: Member, gate: Gate) -> Bool {
        switch remedy {
        case .startMaster:
            start(master.name).contains { $0.hostOperation != nil && gate.evaluate($0.action, on: $0.node).mayLoseData }
        case .promote(let replica): isCluster && gate.evaluate(.failover(.force), on: replica).mayLoseData
        case .wait, .reassignSlots, .hold: false
        }
    }

    /// Whether a master's files hold the newest data of its shard, but the operator must act before it can start.
    private func needsOperatorToLoadNewestData(_ master: Member) -> Bool {
        switch startups[master.name] {
        case .blocked, .manual:
            copies[master.name].place != .unknown && copies.best(in: master.name)?.node == master.name
        case .ready, .needsShell, nil: false
        }
    }

    /// Whether a member of the shard may have data that the operator must either recover or declare lost.
    func hasUnreadData(_ master: Member) -> Bool {
        ([master] + replicas(of: master)).contains { member in
            guard copies[member.name].place == .unknown else { return false }
            return switch startups[member.name] {
            case .ready: false
            // Its files may exist where the search has not looked.
            case .manual: examination.hosts.canAccessHost(of: member.name)
            case .needsShell, .blocked, nil: true
            }
        }
    }

    /// Lists a step under the findings about its node and its shard, so that a failure stops only that shard's steps.
    private func attributed(_ step: RepairStep) -> RepairStep? {
        var step = step
        step.ordering.isPartOfRecovery = true
        guard lost.isEmpty else {
            step.origin = Self.origin
            step.findings = [Self.label]
            return step
        }
        guard step.origin == Self.origin else { return step }
        let own = absent.first { $0.name == step.node }.map(findings(about:)) ?? []
        let master = outages.map(\.master).first { replicas(of: $0).contains { $0.name == step.node } }
        let all = own + (master.map(findings(about:)) ?? [])
        // The steps that reopen a slot run on healthy nodes.
        let fallback = step.hostOperation == nil ? findings.first ?? examination.diagnosis.unmutedFindings.first : nil
        guard let first = all.first ?? fallback else { return nil }
        let others = all.filter { !$0.nodes.isEmpty && $0.id != first.id }.map(\.id)
        step.origin = .rule(id: first.rule.id)
        step.findings = [first.id] + Set(others).sorted()
        if step.hostOperation != nil, first.rule.breaks.contains("process") {
            step.verification.resolutionTimeout = .seconds(20)
        }
        return step
    }

    static func step(on node: NodeName, title: String, action: Action, risk: Risk = .disruptive) -> RepairStep {
        var step = RepairStep(origin: origin, findings: [label], title: title, node: node, action: action, risk: risk)
        step.verification.timeout = .seconds(30)
        return step
    }

    static func advice(_ text: String) -> RepairPlan.Advice {
        RepairPlan.Advice(rule: label, finding: label, text: text)
    }
}

extension Finding {
    /// Whether its rule leaves absent members to ``Recovery``.
    var isForRecovery: Bool { usesProcedure(named: Procedures.recovery) }

    func usesProcedure(named procedure: String) -> Bool {
        rule.fixes.contains { if case .procedure(let name, _, _) = $0 { name == procedure } else { false } }
    }

    func isAbout(_ member: Member) -> Bool {
        guard let id = member.line?.id else { return nodes.contains(member.name) }
        // Findings name a member without an address by its ID.
        return nodes.contains { $0 == member.address || $0 == NodeName(withoutAddress: id) }
            || [row["id"]?.text, row["old_id"]?.text].contains(id.text)
    }
}

extension Examination {
    /// Whether an automatic failover is under way, and can succeed.
    package var awaitsElection: Bool { !Recovery(self).elections.isEmpty }

    /// Whether some keys have no master that serves them.
    package var hasOutage: Bool {
        !Recovery(self).outages.isEmpty || !deployment.servers.contains(where: \.isMaster)
            || deployment.clusterMembers.contains(where: \.isClusterDown)
    }

    /// Whether the servers are about to overwrite a dataset that must be backed up first.
    package var needsUrgentBackup: Bool { PendingSyncs(Recovery(self)).isImminent }
}
