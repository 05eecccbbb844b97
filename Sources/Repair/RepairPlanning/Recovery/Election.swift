import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import RuleFormat

/// An automatic failover that is under way, and that can succeed.
struct Election: Equatable {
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
    init?(replacing master: Member, in examination: Examination) {
        let pending =
            master.line == nil
            ? Self.bySentinels(master.name, in: examination, delay: Self.delayAfterSilence)
            : Self.byMasters(master, in: examination)
        guard let pending else { return nil }
        self.init(master: master.name, replica: pending.replica, delay: pending.delay)
    }

    /// The failover by which the Sentinels correct themselves, after their master has become a replica.
    ///
    /// Nil unless the real master is their only candidate. Promoting another replica can lose writes, and such a replica
    /// soon wins: its offset grows, while a Sentinel keeps the last offset that the real master had as a replica.
    /// - Parameter finding: a finding whose main node is the demoted server.
    init?(ending finding: Finding, in examination: Examination) {
        let copies = examination.deployment.copies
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

    init?(master: NodeName, replica: NodeName, delay: Duration) {
        self.master = master
        self.replica = replica
        timeLeft = .seconds(max(.zero, delay).components.seconds) + Self.votingTime
        if timeLeft > Self.maxTime { return nil }
    }

    private static func byMasters(_ master: Member, in examination: Examination)
        -> (replica: NodeName, delay: Duration)?
    {
        // Some versions never mark a node as failed once they have lost its address.
        guard let id = master.line?.id, !master.isGhost || master.line?.flags.contains(.fail) == true else {
            return nil
        }
        let deployment = examination.deployment
        let eligible = Set(deployment.takeovers.values.joined().filter(\.eligible).map(\.replica))
        let candidates = deployment.liveReplicas(of: id).filter {
            eligible.contains($0.name) && deployment.votes(for: $0.name, replacing: id).areCertain
        }
        guard let replica = examination.deployment.successor(among: candidates),
            let silence = replica.pendingPing(to: id) ?? (master.absence == .stopped ? .zero : nil)
        else { return nil }
        let timeout = Duration.milliseconds(replica.number(of: "cluster-node-timeout") ?? 15_000)
        return silence > timeout * 2 + votingTime ? nil : (replica.name, timeout - silence)
    }

    private static func delayAfterSilence(_ entry: MonitoredInstance, downAfter: Duration) -> Duration? {
        entry.silence.map { downAfter - .milliseconds($0) }
    }

    private static func delayAfterDemotion(_ entry: MonitoredInstance, downAfter: Duration) -> Duration? {
        let hasNoticed = entry.reportedRole == .replica
        let elapsed = hasNoticed ? entry.timeInRole : 0
        return elapsed.map { downAfter + wrongRoleTolerance - .milliseconds($0) }
    }

    /// - Parameters:
    ///   - trigger: the finding that causes this failover, and therefore does not prevent it.
    ///   - timeUntilDown: when a Sentinel will mark the master as down; negative if it already has.
    private static func bySentinels(
        _ master: NodeName,
        despite trigger: Finding? = nil,
        in examination: Examination,
        delay timeUntilDown: (MonitoredInstance, _ downAfter: Duration) -> Duration?
    ) -> (replica: NodeName, delay: Duration)? {
        let deployment = examination.deployment
        let sentinels = deployment.copies.sentinels.filter { $0.master == master }
        guard let sentinel = sentinels.first(where: { deployment.running($0.candidate) != nil }),
            let replica = sentinel.candidate, let entry = deployment.group(of: sentinel)?.master,
            let delay = timeUntilDown(entry, .milliseconds(sentinel.downAfterMilliseconds)),
            delay + maxSentinelTime > .zero
        else { return nil }
        let isBlocked = examination.diagnosis.unfilteredFindings.contains {
            $0.rule.breaks.contains("sentinel_failover") && $0.ownSeverity >= .error && $0.id != trigger?.id
        }
        if isBlocked { return nil }
        let votes = deployment.votes(inGroup: sentinel.group) { leader in
            sentinels.contains { $0.node == leader }
                && !deployment.authentication.check(.sentinelServer, from: leader, to: replica).preventsFailover
        }
        return votes?.areCertain == true ? (replica, delay) : nil
    }
}
