import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Platform
import RuleFormat
import Samples

/// An automatic failover that is under way, and that can succeed.
struct Election {
    /// With a longer node timeout, a repair is faster than waiting.
    private static let maxTime = Duration.seconds(60)
    /// The time for the failure reports, the candidate's delay and the votes.
    private static let votingTime = Duration.seconds(3)
    /// Sentinels that have not replaced a master this long after they marked it as down are stuck.
    private static let maxSentinelTime = Duration.seconds(20)
    /// A Sentinel marks a master as down once it has reported the replica role for down-after-milliseconds plus this
    /// time, which is two INFO periods (`sentinelCheckSubjectivelyDown` in `sentinel.c`).
    private static let wrongRoleTolerance = Duration.seconds(20)

    /// The time allowed for a start, until the server replies to pings.
    static let startTime = Duration.seconds(4)

    let master: NodeName
    let replica: NodeName
    /// The estimated time that is left, rounded down to seconds.
    let timeLeft: Duration

    /// Whether the old master can be started before the election begins; otherwise both might accept writes.
    var leavesTimeToStart: Bool { timeLeft - Self.votingTime >= Self.startTime * 2 }

    /// Nil if no replica is eligible, too few voters are reachable, or the election is overdue.
    init?(replacing master: Member, among members: [Member], in examination: Examination) {
        let pending =
            master.line == nil
            ? Self.bySentinels(master.name, in: examination, delay: Self.delayAfterSilence)
            : Self.byMasters(master, among: members, in: examination)
        guard let pending else { return nil }
        self.init(master: master.name, replica: pending.replica, delay: pending.delay)
    }

    /// The failover by which the Sentinels correct themselves, after their master has become a replica.
    ///
    /// Nil unless the real master is their only candidate. Promoting another replica can lose writes, and such a replica
    /// soon wins: its offset grows, while a Sentinel keeps the last offset that the real master had as a replica.
    /// - Parameter finding: a finding whose main node is the demoted server.
    init?(ending finding: Finding, in examination: Examination) {
        let copies = examination.copies
        guard let server = finding.nodes.first, let realMaster = copies[server].master,
            copies[realMaster].process?.isMaster == true
        else { return nil }
        let sentinels = copies.sentinels.filter { $0.master == server }
        // The Sentinels may still list a replica that has left, and will soon discover one that has just joined.
        let group = Set(sentinels.flatMap(\.members) + copies.descendants(of: realMaster).map(\.node))
        let haveSameTimeout = Set(sentinels.map(\.downAfterMilliseconds)).count == 1
        guard group == [server, realMaster], haveSameTimeout,
            let pending = Self.bySentinels(server, despite: finding, in: examination, delay: Self.delayAfterDemotion)
        else { return nil }
        self.init(master: server, replica: pending.replica, delay: pending.delay)
    }

    private init?(master: NodeName, replica: NodeName, delay: Duration) {
        self.master = master
        self.replica = replica
        timeLeft = .seconds(max(.zero, delay).components.seconds) + Self.votingTime
        if timeLeft > Self.maxTime { return nil }
    }

    private static func byMasters(_ master: Member, among members: [Member], in examination: Examination)
        -> (replica: NodeName, delay: Duration)?
    {
        // Some versions never mark a node as failed once they have lost its address.
        guard let id = master.line?.id, !master.isGhost || master.line?.flags.contains(.fail) == true else {
            return nil
        }
        let takeovers = withWarningOnFailure("the outcome of the election can't be predicted") {
            try examination.store.read { try TakeoverDerivation.derive(from: $0) }
        }
        let eligible = Set((takeovers ?? []).filter(\.eligible).map(\.replica))
        let candidates = examination.liveReplicas(of: id).filter {
            eligible.contains($0.name) && Voters(for: $0, replacing: id, among: members, in: examination).areEnough
        }
        guard let replica = examination.successor(among: candidates),
            let silence = replica.pendingPing(to: id) ?? (master.absence == .stopped ? .zero : nil)
        else { return nil }
        let timeout = Duration.milliseconds(replica.config?["cluster-node-timeout"]?.text.flatMap { Int($0) } ?? 15_000)
        return silence > timeout * 2 + votingTime ? nil : (replica.name, timeout - silence)
    }

    private static func delayAfterSilence(_ entry: SentinelEntry, downAfter: Duration) -> Duration? {
        entry.integer("last-ok-ping-reply").map { downAfter - .milliseconds($0) }
    }

    private static func delayAfterDemotion(_ entry: SentinelEntry, downAfter: Duration) -> Duration? {
        let hasNoticed = Role(reported: entry.text("role-reported")) == .replica
        let elapsed = hasNoticed ? entry.integer("role-reported-time") : 0
        return elapsed.map { downAfter + wrongRoleTolerance - .milliseconds($0) }
    }

    /// - Parameters:
    ///   - trigger: the finding that causes this failover, and therefore does not prevent it.
    ///   - timeUntilDown: when a Sentinel will mark the master as down; negative if it already has.
    private static func bySentinels(
        _ master: NodeName,
        despite trigger: Finding? = nil,
        in examination: Examination,
        delay timeUntilDown: (SentinelEntry, _ downAfter: Duration) -> Duration?
    ) -> (replica: NodeName, delay: Duration)? {
        let sentinels = examination.copies.sentinels.filter { $0.master == master }
        guard let sentinel = sentinels.first(where: { examination.member($0.candidate) != nil }),
            let replica = sentinel.candidate, let entry = examination.entry(of: sentinel),
            let delay = timeUntilDown(entry, .milliseconds(sentinel.downAfterMilliseconds)),
            delay + maxSentinelTime > .zero
        else { return nil }
        let isBlocked = examination.diagnosis.unfilteredFindings.contains {
            $0.rule.breaks.contains("sentinel_failover") && $0.ownSeverity >= .error && $0.id != trigger?.id
        }
        if isBlocked { return nil }
        // The Sentinels may not have noticed yet that some of them are down, too.
        let majority = (entry.integer("num-other-sentinels") ?? 0).plus(1) / 2 + 1
        let neededVotes = max(majority, entry.integer("quorum") ?? 1)
        let model = examination.authentication
        let canSucceed = sentinels.map(\.node).contains { leader in
            let votes = sentinels.count {
                $0.node == leader || model?.check(.sentinelPeer, from: leader, to: $0.node).preventsFailover != true
            }
            return votes >= neededVotes
                && model?.check(.sentinelServer, from: leader, to: replica).preventsFailover != true
        }
        return canSucceed ? (replica, delay) : nil
    }
}

/// The masters that would vote for a replica.
struct Voters {
    /// A ping that has waited for longer shows a broken bus link.
    private static let maxPingAge = Duration.milliseconds(1500)

    /// Whether they are a majority of the masters with slots.
    let areEnough: Bool
    /// Running masters that have no working bus link with the replica.
    let blocked: [NodeName]

    /// - Parameter replica: nil for a replica that has yet to be started.
    init(for replica: NodeSample?, replacing master: NodeID, among members: [Member], in examination: Examination) {
        func isBroken(from node: NodeSample?, to id: NodeID?) -> Bool {
            let age = id.flatMap { node?.pendingPing(to: $0) } ?? .zero
            return age > Self.maxPingAge
        }
        let owners = members.filter { !$0.slots.isEmpty }
        // A master does not vote for the replica of a node that it has forgotten.
        let running = owners.filter {
            $0.absence == nil && examination.member($0.name)?.nodes.map { $0[master] != nil } != false
        }
        let unreached = running.filter {
            isBroken(from: replica, to: $0.line?.id) || isBroken(from: examination.member($0.name), to: replica?.id)
        }
        // A master that has only just crashed is not yet known to be absent.
        blocked = unreached.filter { $0.signOfLife != nil }.map(\.name)
        areEnough = (running.count - unreached.count) * 2 > owners.count
    }
}

extension NodeSample {
    /// The age of its unanswered ping to a member; nil if there is none.
    fileprivate func pendingPing(to id: NodeID) -> Duration? {
        guard let sent = nodes?[id]?.pingSent, sent > 0, let now = clockMilliseconds else { return nil }
        return .milliseconds(now.minus(sent))
    }
}

extension Examination {
    /// The reply of a Sentinel to SENTINEL MASTER.
    func entry(of sentinel: Copies.Sentinel) -> SentinelEntry? {
        member(sentinel.node)?.sentinel?.masters.map(\.line).first { $0.text("name") == sentinel.group }
    }

    /// The condition that a Sentinel sends clients to one of these servers, at the address that it has for the server.
    func announcement(of servers: [NodeName], by sentinel: Copies.Sentinel) -> Condition {
        let observer = member(sentinel.node)
        let listed = (observer?.sentinel?.masters ?? []).flatMap { [$0.line] + $0.replicas }.compactMap(\.endpoint)
        let addresses = listed.filter { address in
            servers.contains(copies.node(at: address.advertised(by: observer?.endpoint ?? address)))
        }
        let expected = addresses.isEmpty ? servers.compactMap(\.endpoint) : addresses
        return Condition(sentinel.node, kind: .announces(group: sentinel.group, oneOf: expected))
    }

    /// The condition that a Sentinel has completed the failover from its current master.
    func endOfFailover(at sentinel: Copies.Sentinel) -> Condition {
        // Without an address, the condition holds for any master.
        let address = entry(of: sentinel)?.endpoint ?? sentinel.master.endpoint ?? Endpoint(host: "", port: 0)
        return Condition(sentinel.node, kind: .failoverEnded(group: sentinel.group, master: address))
    }
}
