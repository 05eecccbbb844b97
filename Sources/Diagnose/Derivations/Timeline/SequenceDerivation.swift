import ClusterModel
import Facts

/// Detects patterns of events in the timeline, such as sync loops and repeated TILT mode.
enum SequenceDerivation {
    /// A link that stays up for this many seconds ends a sync loop.
    private static let stableLinkSeconds = 120
    /// A sync loop with no event for this many seconds has ended, for example because the replica was removed.
    private static let maxSilence = 3600
    /// The offset above which a replica must have received more than a few hours of pings.
    private static let usedOffset = 10_000

    static func derive(from timeline: [TimelineFact]) -> [SequenceFact] {
        let nodes = Dictionary(grouping: timeline, by: \.node).sorted { $0.key < $1.key }.map(\.value)
        return nodes.flatMap { syncLoops($0) + emptyCopies($0) + tilts($0) + unansweredPeers($0) } + sharedIDs(nodes)
    }

    private static func syncLoops(_ events: [TimelineFact]) -> [SequenceFact] {
        let current = events.suffix { !$0.is(.started, .demoted, .promoted) }
        let links = Dictionary(grouping: current.filter { $0.is(.fullSync, .synced, .linkLost) }, by: \.peer)
        return links.keys.compactMap(\.self).sorted().compactMap { peer in
            let link = links[peer, default: []]
            let ends = link.dropFirst().map(\.ageSeconds) + [0]
            let good = link.indices.last {
                let ageSeconds = link[$0].ageSeconds ?? 0
                return link[$0].is(.synced) && ageSeconds >= (ends[$0] ?? 0) + stableLinkSeconds
            }
            let run = link.dropFirst(good.map { $0 + 1 } ?? 0)
            let syncs = run.filter { $0.is(.fullSync) }
            // A restart and a change of master each cause one full sync. In a capture, only a failed sync loses its
            // link.
            let least = run.last?.frame != nil && run.count(where: { $0.is(.linkLost) }) >= 2 ? 2 : 3
            let silentSeconds = run.last?.ageSeconds ?? 0
            guard syncs.count >= least, silentSeconds < maxSilence,
                var loop = SequenceFact("sync-loop", events: syncs)
            else {
                return nil
            }
            let reasons = Set(run.filter { $0.is(.linkLost) }.suffix(2).map(\.reason))
            loop.reason = reasons.count == 1 ? reasons.compactMap(\.self).first : nil
            if loop.reason == nil, run.last?.is(.synced) == true { loop.reason = "synced" }
            loop.text = current.last { $0.is(.failed) && $0.at >= loop.firstAt }?.text
            if syncs[0].role == .master {
                loop.peer = loop.node.text
                loop.node = NodeName(peer)
            }
            return loop
        }
    }

    /// Finds replicas that synced an empty dataset with a different replication ID, without being reassigned.
    private static func emptyCopies(_ events: [TimelineFact]) -> [SequenceFact] {
        var isMoved = false
        var sync: TimelineFact?
        var found: [SequenceFact] = []
        for event in events where event.role == .replica {
            if event.is(.demoted) { isMoved = true }
            if event.is(.fullSync) {
                let offset = event.amount ?? 0
                sync = !isMoved && offset > usedOffset ? event : nil
            }
            guard event.is(.synced) else { continue }
            if let sync, event.amount == 0,
                let copy = SequenceFact("empty-copy", events: [sync])
            {
                found.append(copy)
            }
            isMoved = false
            sync = nil
        }
        return found
    }

    private static func tilts(_ events: [TimelineFact]) -> [SequenceFact] {
        let recent = events.filter {
            let ageSeconds = $0.ageSeconds ?? .max
            return $0.is(.tilt) && ageSeconds < 3600
        }
        // Every further stall during one TILT period is logged again.
        guard let first = recent.first?.seconds, let last = recent.last?.seconds, last - first > 60, recent.count >= 3
        else { return [] }
        return SequenceFact("tilt-loop", events: recent).map { [$0] } ?? []
    }

    /// Finds Sentinels whose peers have never replied to a PING.
    ///
    /// Hellos are relayed by the servers while PINGs go directly, so such peers are all marked down equally long after
    /// their first hello.
    private static func unansweredPeers(_ events: [TimelineFact]) -> [SequenceFact] {
        let run = events.suffix { !$0.is(.sentinelID) }
        let found = run.filter { $0.is(.sentinelFound) }
        let delays = found.compactMap { hello -> Int? in
            let later = run.filter { $0.peer == hello.peer && $0.is(.markedDown, .markedUp) }
            guard later.count == 1, let down = later[0].seconds, let heard = hello.seconds else { return nil }
            return down - heard
        }
        guard delays.count == found.count, found.count >= 2, let longest = delays.max(), longest <= 180,
            delays.allSatisfy({ longest - $0 <= 1 })
        else { return [] }
        return SequenceFact("peers-unanswered", events: found).map { [$0] } ?? []
    }

    /// A Sentinel that has moved to another host keeps its ID, too, but does not run on both at once.
    private static func sharedIDs(_ nodes: [[TimelineFact]]) -> [SequenceFact] {
        let starts = nodes.compactMap { $0.last { $0.is(.sentinelID) && $0.peer != nil } }
        return Dictionary(grouping: starts, by: \.peer).values.compactMap { starts in
            guard let latest = starts.compactMap(\.seconds).max() else { return nil }
            let running = starts.filter { ($0.seconds ?? 0) + ($0.ageSeconds ?? 0) > latest }
            return Set(running.map(\.at)).count > 1 ? SequenceFact("shared-id", events: running) : nil
        }.sorted { $0.node < $1.node }
    }
}

extension TimelineFact {
    fileprivate func `is`(_ kinds: TimelineKind...) -> Bool { kinds.contains { $0.rawValue == kind } }
}

extension [TimelineFact] {
    fileprivate func suffix(while belongs: (Element) -> Bool) -> ArraySlice<Element> {
        dropFirst(lastIndex { !belongs($0) }.map { $0 + 1 } ?? 0)
    }
}

extension SequenceFact {
    fileprivate init?(_ kind: String, events: [TimelineFact]) {
        guard let first = events.first, let last = events.last else { return nil }
        self.init(
            kind: kind,
            node: first.node,
            peer: first.peer,
            count: events.count,
            firstAt: first.at,
            lastAt: last.at,
            file: first.file,
            firstFrame: first.frame,
            lastFrame: last.frame,
            ageSeconds: last.ageSeconds
        )
    }
}
