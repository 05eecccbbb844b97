import ClusterModel
import Deployment
import Facts
import Foundation
import History

/// Turns successive readings of the `ClientImpact` into outages, with bounds for their beginning and end.
struct OutageTracker {
    /// A shard at the last reading in which its service was known.
    private struct Known {
        var shard: ClientImpact.Shard
        var members: [NodeName: ServiceReading.Counters]
        var time: Date
        /// The first of the later readings, in which the master could not be reached.
        var silentSince: Date?
    }

    private struct Ongoing {
        var outage: Outage
        /// The affected slots or group; the time is that of the last reading in which requests failed.
        var scope: Known
        /// The first of the later readings, in which requests were served.
        var servedSince: Date?

        func continues(in service: ClientImpact.Service) -> Bool? {
            (outage.readable ? service.isWritable : service.isReadable).map { !$0 }
        }
    }

    /// If its peers don't report a silent master within this time, only rcdoctor can't reach that master.
    private static let maxSilence: TimeInterval = 60
    /// Memory usage fluctuates around maxmemory, so writes must succeed for this long before such an outage is over.
    private static let memorySettlingTime: TimeInterval = 2

    private var known: [Known] = []
    private var ongoing: [Ongoing] = []

    var hasOutage: Bool { !ongoing.isEmpty }

    /// The masters whose shards still can't be read.
    var failedMasters: Set<String> { Set(ongoing.filter { !$0.outage.readable }.compactMap(\.outage.master)) }

    /// Whether an outage is ongoing, or may have just begun.
    func needsRapidPolls(at time: Date) -> Bool {
        !ongoing.isEmpty || known.compactMap(\.silentSince).contains { time.timeIntervalSince($0) < Self.maxSilence }
    }

    /// Records a poll whose replies equal those of the last reading.
    mutating func recordUnchanged(at time: Date) {
        for index in known.indices where known[index].silentSince == nil {
            known[index].time = max(time, known[index].time)
        }
    }

    /// - Returns: the outages that have ended, and those that have begun; one between two polls appears in both forms.
    mutating func consume(_ reading: ServiceReading) -> [Outage] {
        // While a member denies access, its role may change unseen.
        known.removeAll { $0.members.keys.contains(where: reading.deniesAccess) }
        var current = reading.impact.shards.map {
            Known(shard: $0, members: reading.members(of: $0.master), time: reading.time(of: $0.master))
        }
        // If a whole deployment or a single server is down, no node is left to describe the shard.
        for var old in known where Self.matches(of: old, in: current).isEmpty {
            guard let master = old.shard.master.flatMap({ reading.statuses[$0] }), master.role != .replica else {
                continue
            }
            old.shard.service = master.service.reason?.isMasterMissing == true ? master.service : .unknown
            old.time = reading.time
            old.silentSince = nil
            current.append(old)
        }
        var changes = updateOngoing(with: current, in: reading)
        let firstNew = ongoing.count
        var next: [Known] = []
        for var now in current {
            var before = Self.matches(of: now, in: known).first
            if now.shard.service == .unknown {
                if before?.silentSince == nil { before?.silentSince = reading.time }
                if let before, now.shard.master.map(reading.deniesAccess) != true { next.append(before) }
                continue
            }
            // A member that is down may return as the master.
            if let before {
                now.members.merge(before.members.filter { reading.statuses[$0.key].map { !$0.hasInfo } == true }) {
                    new,
                    _ in new
                }
            }
            if now.shard.service.isReadable == true, let before {
                changes += unseenOutage(between: before, and: now, in: reading)
            }
            begin(now, after: before, in: reading)
            next.append(now)
        }
        known = next
        return changes + ongoing[firstNew...].map(\.outage)
    }

    /// The shards of another reading that serve the same keys.
    private static func matches(of subject: Known, in others: [Known]) -> [Known] {
        if let slots = subject.shard.slots {
            return others.filter { $0.shard.slots?.intersection(slots).isEmpty == false }
                .sorted { $0.shard.master == subject.shard.master && $1.shard.master != subject.shard.master }
        }
        let match =
            others.first { $0.shard.group != nil && $0.shard.group == subject.shard.group }
            ?? others.first { $0.shard.master == subject.shard.master }
            ?? others.first { !Set($0.members.keys).isDisjoint(with: subject.members.keys) }
        return match.map { [$0] } ?? []
    }

    /// - Returns: the outages that have ended.
    private mutating func updateOngoing(with current: [Known], in reading: ServiceReading) -> [Outage] {
        var ended: [Outage] = []
        ongoing = ongoing.compactMap { entry in
            var entry = entry
            let shards = Self.matches(of: entry.scope, in: current)
            // A group that no node mentions any more was removed.
            if shards.isEmpty { return entry.scope.shard.slots == nil && !reading.impact.shards.isEmpty ? nil : entry }
            if let time = shards.filter({ entry.continues(in: $0.shard.service) == true }).map(\.time).max() {
                entry.scope.time = time
                entry.servedSince = nil
                Self.narrowBeginning(of: &entry.outage, with: reading)
            }
            guard shards.allSatisfy({ entry.continues(in: $0.shard.service) == false }) else { return entry }
            let served = entry.servedSince ?? shards.map(\.time).max() ?? reading.time
            entry.servedSince = served
            if entry.outage.reason == .outOfMemory, reading.time.timeIntervalSince(served) < Self.memorySettlingTime {
                return entry
            }
            entry.outage.ended = Outage.Bounds(earliest: entry.scope.time, latest: served)
            ended.append(entry.outage)
            return nil
        }
        return ended
    }

    /// Begins an outage if a shard fails in a way that no ongoing outage covers.
    private mutating func begin(_ now: Known, after before: Known?, in reading: ServiceReading) {
        guard let reason = now.shard.service.reason else { return }
        let isReadable = now.shard.service.isReadable == true
        let covering = Self.matches(of: now, in: ongoing.filter { isReadable || !$0.outage.readable }.map(\.scope))
        var scope = now
        if let slots = now.shard.slots {
            scope.shard.slots = covering.compactMap(\.shard.slots).reduce(slots) { $0.subtracting($1) }
        }
        guard covering.isEmpty || scope.shard.slots?.isEmpty == false else { return }
        // All masters report CLUSTERDOWN for the same reason, within moments of each other.
        if reason == .clusterDown, let slots = scope.shard.slots,
            let index = ongoing.firstIndex(where: { $0.outage.reason == reason && $0.outage.readable == isReadable })
        {
            ongoing[index].scope.shard.slots?.formUnion(slots)
            ongoing[index].outage.slots = ongoing[index].scope.shard.slots?.description
            return
        }
        var began = Outage.Bounds(earliest: before?.time, latest: now.time)
        if reason.isMasterMissing, let silence = before?.silentSince,
            now.time.timeIntervalSince(silence) < Self.maxSilence
        {
            began.narrow(before: [silence])
        }
        var outage = Outage(of: scope.shard, reason: reason, readable: isReadable, began: began)
        Self.narrowBeginning(of: &outage, with: reading)
        ongoing.append(Ongoing(outage: outage, scope: scope))
    }

    private static func narrowBeginning(of outage: inout Outage, with reading: ServiceReading) {
        guard [.down, .unresponsive].contains(outage.reason), let master = outage.master else { return }
        reading.narrow(&outage.began, toFailureOf: NodeName(master))
    }

    private func unseenOutage(between before: Known, and now: Known, in reading: ServiceReading) -> [Outage] {
        guard before.shard.service.isReadable == true, let old = before.shard.master, let new = now.shard.master,
            let bounds = reading.unseenOutage(from: old, to: new, members: before.members, since: before.time)
        else { return [] }
        var beginning = Outage(of: before.shard, reason: .down, readable: false, began: bounds.began)
        beginning.observed = false
        var end = beginning
        end.ended = bounds.ended
        return [beginning, end]
    }
}

extension Outage {
    fileprivate init(of shard: ClientImpact.Shard, reason: OutageReason, readable: Bool, began: Bounds) {
        self.init(reason: reason, readable: readable, began: began)
        master = reason == .clusterDown ? nil : shard.master?.text
        group = shard.group
        slots = shard.slots?.description
    }
}
