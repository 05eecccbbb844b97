import ClusterModel
import Deployment
import Facts
import Foundation
import History
import Samples

/// The impact on clients at one poll, with what the replies reveal about the time since the previous poll.
struct ServiceReading {
    /// What changes when a server restarts, or takes part in a failover.
    struct Counters: Equatable {
        let runID: String?
        /// The FAIL messages that a cluster node has sent or received.
        let failures: Int
        /// The manual failovers that a cluster node has begun.
        let manualFailovers: Int
        /// How often a replica has attached to the server.
        let syncs: Int

        init(_ node: NodeSample) {
            func messages(_ name: String) -> Int {
                node.clusterInfo?.others["cluster_stats_messages_\(name)"].flatMap { Int($0) } ?? 0
            }
            runID = node.info?["run_id"]
            failures = messages("fail_sent").plus(messages("fail_received"))
            manualFailovers = messages("mfstart_sent")
            syncs = (node.info?.integer("sync_full") ?? 0).plus(node.info?.integer("sync_partial_ok") ?? 0)
        }
    }

    /// The time of the poll, which stands in for that of the nodes without a reply.
    let time: Date
    let impact: ClientImpact
    let statuses: [NodeName: Server]
    private let instant: ContinuousClock.Instant
    private let samples: [NodeName: NodeSample]
    private let replicas: [String: [NodeName]]
    private let names: NodeNames

    /// - Parameter instant: the same moment as `time`, on the clock of the samples.
    init(_ sample: LiveSample, time: Date, instant: ContinuousClock.Instant) {
        let nodes = Server.all(in: sample)
        self.time = time
        self.instant = instant
        impact = ClientImpact(nodes: nodes)
        statuses = Dictionary(nodes.map { ($0.name, $0) }) { first, _ in first }
        samples = Dictionary(sample.nodes.map { ($0.name, $0) }) { first, _ in first }
        replicas = Dictionary(grouping: nodes) { $0.master ?? "" }.mapValues { $0.map(\.name) }
        names = NodeNames(sample)
    }

    /// When the state of a master was observed.
    func time(of master: NodeName?) -> Date {
        master.flatMap { samples[$0] }.map { time(milliseconds: 0, before: $0) } ?? time
    }

    func deniesAccess(_ node: NodeName) -> Bool { samples[node]?.state.deniesAccess == true }

    /// The counters of a master and of its replicas, as far as these have responded.
    func members(of master: NodeName?) -> [NodeName: Counters] {
        guard let master else { return [:] }
        return ([master] + replicas[master.text, default: []]).reduce(into: [:]) { members, name in
            if let node = samples[name], node.info != nil { members[name] = Counters(node) }
        }
    }

    /// Converts an age in a reply to a time on this host's clock.
    private func time(milliseconds age: some BinaryInteger, before reply: NodeSample) -> Date {
        let replyTime = reply.state == .unresponsive ? instant : reply.answeredAt ?? instant
        return time + (replyTime - instant) / .seconds(1) - Double(age) / 1000
    }

    /// The entries of the Sentinels that name a server as their master.
    private func sentinelEntries(of master: NodeName) -> [(sentinel: NodeSample, group: SentinelView.Master)] {
        samples.values.flatMap { sentinel in
            (sentinel.sentinel?.masters ?? []).filter { name(of: $0.line, by: sentinel) == master }.map {
                (sentinel, $0)
            }
        }
    }

    private func name(of entry: SentinelEntry, by sentinel: NodeSample) -> NodeName? {
        entry.endpoint.map { names.name(of: $0, by: sentinel) }
    }
}

// MARK: - When a master failed

extension ServiceReading {
    /// Narrows the beginning of an outage to the master's last reply to a peer, and the first ping that it has missed.
    func narrow(_ began: inout Outage.Bounds, toFailureOf master: NodeName) {
        guard let status = statuses[master], !status.hasInfo else { return }
        let hasExited = status.connection == .refused
        // A master that has paused its clients still replies on the bus, so a recent ping proves nothing.
        let minPingAge: Int64 = hasExited ? 0 : 500
        var replies: [Date] = []
        var misses: [Date] = []
        if let id = status.listedID.flatMap({ NodeID($0) }) {
            for peer in samples.values {
                guard let line = peer.nodes?[id], let now = peer.clockMilliseconds, line.pingSent > 0,
                    now.minus(line.pingSent) >= minPingAge, line.pongReceived > 0
                else { continue }
                // A node that has restarted sets both times when it loads nodes.conf.
                if line.pongReceived < line.pingSent {
                    replies.append(time(milliseconds: now.minus(line.pongReceived), before: peer))
                }
                misses.append(time(milliseconds: now.minus(line.pingSent), before: peer))
            }
        }
        for (sentinel, group) in sentinelEntries(of: master) where group.line.text("runid") != "" {
            if let age = group.line.integer("last-ok-ping-reply") {
                replies.append(time(milliseconds: age, before: sentinel))
            }
            if let age = group.line.integer("last-ping-sent"), age > minPingAge {
                misses.append(time(milliseconds: age, before: sentinel))
            }
        }
        // The exit of a master closes its replication links; INFO has their ages in whole seconds.
        let disconnections = replicas[master.text, default: []].compactMap { name -> Date? in
            guard hasExited, let replica = samples[name] else { return nil }
            let seconds = replica.info.flatMap { ReplicationInfo($0) }?.downSeconds
            return seconds.map { time(milliseconds: $0.times(1000), before: replica) }
        }
        if let last = disconnections.max() {
            if replies.isEmpty { replies.append(last - 1.1) }
            misses.append(last + 1.1)
        }
        began.narrow(after: replies, before: misses)
    }
}

// MARK: - Outages between two polls

extension ServiceReading {
    /// The bounds of an outage that no poll has seen; nil unless the master was restarted, or failed and was replaced.
    ///
    /// - Parameters:
    ///   - old: the master at the earlier poll.
    ///   - new: the master now.
    ///   - members: the shard at the earlier poll.
    func unseenOutage(from old: NodeName, to new: NodeName, members: [NodeName: Counters], since: Date)
        -> (began: Outage.Bounds, ended: Outage.Bounds)?
    {
        guard let master = samples[new], let before = members[new] else { return nil }
        let counters = Counters(master)
        var began = Outage.Bounds(earliest: since, latest: time(of: new))
        var ended = began
        if old == new {
            guard counters.runID != before.runID, let uptime = statuses[new]?.uptimeSeconds else { return nil }
            let start = time(milliseconds: uptime.times(1000), before: master)
            // Behind a load balancer, another run ID may belong to a server that has been running all along.
            guard start > since - 1.1 else { return nil }
            began.narrow(before: [start + 1.1])
            ended.narrow(after: [start - 1.1])
        } else if master.nodes != nil {
            guard counters.manualFailovers == before.manualFailovers, counters.failures > before.failures else {
                return nil
            }
            narrow(&began, toFailureOf: old)
            let timeout = (master.config?["cluster-node-timeout"]?.text.flatMap { Double($0) } ?? 0) / 1000
            began.narrow(before: [time(of: new) - timeout])
            ended.narrow(after: [Date(timeIntervalSince1970: began.earliest ?? 0) + timeout])
        } else {
            // After a handover, the old master attaches to the new one before it is stopped.
            let hasLostReplica = counters.syncs.minus(before.syncs) > (master.info?.integer("connected_slaves") ?? 0)
            guard !hasLostReplica, wasDownDuringFailover(old, runID: members[old]?.runID, successor: new) else {
                return nil
            }
            // A Sentinel resets role-reported-time when it switches to the new master; the promotion precedes that.
            let switches = sentinelEntries(of: new).compactMap { sentinel, group in
                group.line.integer("role-reported-time").map { time(milliseconds: $0, before: sentinel) }
            }
            if let first = switches.min(), let last = switches.max() {
                let delay = sentinelEntries(of: new).compactMap { $0.group.line.integer("down-after-milliseconds") }
                    .min()
                // The delay may count from the last reply, which is up to a second before the failure.
                began.narrow(before: [first, first - Double(delay ?? 0) / 1000 + 1])
                ended.narrow(after: [first - 1], before: [last])
            }
        }
        return (began, ended)
    }

    private func wasDownDuringFailover(_ old: NodeName, runID: String?, successor: NodeName) -> Bool {
        let isRunning = samples[old]?.info?["run_id"] == runID
        for (sentinel, group) in sentinelEntries(of: successor) {
            // After its switch, a Sentinel lists the old master without a run ID until that server replies.
            guard let entry = group.replicas.first(where: { name(of: $0, by: sentinel) == old }),
                entry.text("runid") == runID
            else { continue }
            let delay = (group.line.integer("role-reported-time") ?? 0).minus(entry.integer("role-reported-time") ?? 0)
            return Role(reported: entry.text("role-reported")) == .master && delay > 1000
        }
        return !isRunning
    }
}
