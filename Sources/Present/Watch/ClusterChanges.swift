import ClusterModel
import Diagnosis
import Foundation
import History
import Localization
import Reports
import Rules

/// What changed between two scans, as an operator would describe it: a failover is one event, not five facts.
struct ClusterChanges {
    /// A change that occurs this often within the window is flapping, and only the history gets its further values.
    private static let maxCount = 3
    private static let window: TimeInterval = 600

    private var previous: ComparedCluster?
    /// How the previous scan and the current one show their nodes.
    private var labels = (before: NodeLabels(), after: NodeLabels())
    private var times: [String: [Date]] = [:]
    private let style: TerminalStyle

    init(_ style: TerminalStyle) {
        self.style = style
    }

    mutating func consume(_ now: ComparedCluster, labels current: NodeLabels, at time: Date) -> [Event] {
        labels = (labels.after, current)
        var now = now
        defer { previous = now }
        guard let before = previous else { return [] }
        now.carryOver(from: before)
        var changes = Difference.changes(before, to: now).filter(Self.isReported)
        var events = extractFailovers(from: &changes, before: before, at: time)
        events += extractNewReplicas(from: &changes, at: time)
        for change in changes where !keepsMasterPod(change) {
            var event = Event(time, kind: .changed, text: describe(change, earlier: before))
            event.nodes = change.nodes
            event.subject = change.kind.rawValue
            event.name = change.name
            event.before = change.before
            event.after = change.after
            events.append(event)
        }
        return events.map { markingFlapping($0, at: time) }
    }

    /// Whether a member's name is an address; a member without an address is named by its ID, as in `node 2d5cf187`.
    static func isAddress(_ name: String) -> Bool { NodeName(name).shortID == nil }

    /// Whether a replica's master has only a new address, which is an event of its own.
    private func keepsMasterPod(_ change: Difference.Change) -> Bool {
        change.kind == .master && change.before.map { labels.before[$0] } == change.after.map { labels.after[$0] }
    }

    private func describe(_ change: Difference.Change, earlier: ComparedCluster) -> String {
        // A new ID at a member's address has not joined: that member was reset, or has lost its nodes.conf.
        if change.kind == .member, change.before == nil, let node = change.nodes.first,
            earlier.members.values.contains(where: { $0.node == node })
        {
            return style.localized("\(labels.after[node]) has a new node ID")
        }
        guard change.kind == .address, let before = change.before, let after = change.after, !Self.isAddress(after)
        else { return change.describe(style, labels: labels) }
        return style.localized("the cluster no longer lists \(before) as the address of \(after)")
    }

    private static let kinds: Set<Difference.Change.Kind> = [
        .member, .address, .role, .master, .slots, .restart, .version, .password, .setting,
    ]

    /// Epochs and `replicaof` follow from other changes, and node states are left to the rules.
    private static func isReported(_ change: Difference.Change) -> Bool {
        kinds.contains(change.kind) && !["replicaof", "slaveof"].contains(change.name)
    }

    /// Removes the changes that make up each failover, and returns one event per failover.
    private func extractFailovers(
        from changes: inout [Difference.Change],
        before: ComparedCluster,
        at time: Date
    ) -> [Event] {
        let promoted = changes.filter { $0.oldRole == .replica && $0.newRole == .master }
        return promoted.flatMap(\.nodes).compactMap { node in
            guard let master = before.members.values.first(where: { $0.node == node })?.master else { return nil }
            let slots = changes.first { $0.kind == .slots && $0.nodes == [node] }?.after
            let part: Set<Difference.Change.Kind> = [.role, .master, .slots]
            changes.removeAll { change in
                // The other replicas now replicate from the new master.
                if change.kind == .master, change.before == master, change.after == node { return true }
                return part.contains(change.kind) && (change.nodes == [node] || change.nodes == [master])
            }
            let range = slots.map { style.localized(", slots \($0)") } ?? ""
            var event = Event(
                time,
                kind: .changed,
                text: style.localized("\(labels.after[node]) was promoted to replace \(labels.before[master])") + range
            )
            event.nodes = [node, master]
            event.subject = "failover"
            event.before = master
            event.after = node
            return event
        }
    }

    /// Becoming a replica and getting a master are one event.
    private func extractNewReplicas(from changes: inout [Difference.Change], at time: Date) -> [Event] {
        let demoted = changes.filter { $0.newRole == .replica }
        return demoted.flatMap(\.nodes).compactMap { node in
            guard let master = changes.first(where: { $0.kind == .master && $0.nodes == [node] })?.after else {
                return nil
            }
            changes.removeAll { [.role, .master].contains($0.kind) && $0.nodes == [node] }
            let message = style.localized("\(labels.after[node]) is now a replica of \(labels.after[master])")
            var event = Event(time, kind: .changed, text: message)
            event.nodes = [node, master]
            event.subject = "role"
            event.before = Role.master.rawValue
            event.after = Role.replica.rawValue
            return event
        }
    }

    private mutating func markingFlapping(_ event: Event, at time: Date) -> Event {
        // A reshard changes the slots in every round, but only a return to an earlier assignment is flapping.
        let name = event.subject == Difference.Change.Kind.slots.rawValue ? event.after : event.name
        let key = ([event.subject ?? "", name ?? ""] + event.nodes).joined(separator: " ")
        let recent = (times[key] ?? []).filter { time.timeIntervalSince($0) < Self.window } + [time]
        times[key] = recent
        if times.count > 1000 { times = times.filter { time.timeIntervalSince($0.value.last ?? time) < Self.window } }
        guard recent.count >= Self.maxCount else { return event }
        var event = event
        event.kind = .flapping
        event.count = recent.count
        if recent.count > Self.maxCount { event.isRepetition = true }
        return event
    }
}

extension Difference.Change {
    fileprivate var oldRole: Role? { kind == .role ? Role(reported: before) : nil }
    fileprivate var newRole: Role? { kind == .role ? Role(reported: after) : nil }
}
