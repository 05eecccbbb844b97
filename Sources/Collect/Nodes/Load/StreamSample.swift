import ClusterModel
import Facts
import Keyspace
import RESP

/// A stream and its consumer groups at one moment.
struct StreamSample: Sendable {
    private struct Group: Sendable {
        let name: [UInt8]
        let position: String?
        let pending: Int
        /// Since 7.0, and not after XDEL.
        let entriesRead: Int?
        let hasBacklog: Bool
        /// The ID and the idle seconds of the ten oldest pending entries.
        var oldest: [(id: String?, seconds: Int)] = []
        /// The consumer that has the oldest pending entry.
        var holder: (pending: Int, idleSeconds: Int)?
    }

    let length: Int
    /// Entries ever added (7.0+).
    private let added: Int?
    private var groups: [Group] = []
    /// Entries that arrived while the groups were read; a group's figures may already include them.
    private var lateEntries = 0

    private static let maxGroups = 20
    private static let maxConsumers = 1000

    /// Nil if the length can't be read.
    init?(_ name: [UInt8], with reader: inout QueueReader) async {
        let key = RESPCommand.Argument.bytes(name)
        guard let length = Self.number(await reader.ask(RESPCommand("XLEN", key))) else { return nil }
        let isSmall = await reader.hasSmallEntries(name, length: length)
        let stream = isSmall ? await reader.ask(RESPCommand("XINFO", "STREAM", key)) : nil
        self.length = length
        added = Self.number(stream?["entries-added"])
        for reply in (await reader.ask(RESPCommand("XINFO", "GROUPS", key))?.array ?? []).prefix(Self.maxGroups) {
            let position = reply["last-delivered-id"]?.string
            var group = Group(
                name: reply["name"]?.bytes ?? [],
                position: position,
                pending: Self.number(reply["pending"]) ?? 0,
                entriesRead: Self.number(reply["entries-read"]),
                hasBacklog: stream.map { $0["last-generated-id"]?.string != position } ?? (reply["lag"]?.integer != 0)
            )
            let consumerCount = Self.number(reply["consumers"]) ?? 0
            if group.pending > 0, consumerCount <= Self.maxConsumers {
                let replies = await reader.ask(all: [
                    RESPCommand("XPENDING", key, .bytes(group.name), "-", "+", "10"),
                    RESPCommand("XINFO", "CONSUMERS", key, .bytes(group.name)),
                ])
                // Each is an ID, its consumer, the idle time and the number of deliveries.
                let entries = (replies[0]?.array ?? []).compactMap(\.array).filter { $0.count == 4 }
                group.oldest = entries.map { ($0[0].string, (Self.number($0[2]) ?? 0) / 1000) }
                if let holder = replies[1]?.array?.first(where: { $0["name"]?.bytes == entries.first?[1].bytes }) {
                    group.holder = (Self.number(holder["pending"]) ?? 0, (Self.number(holder["idle"]) ?? 0) / 1000)
                }
            }
            groups.append(group)
        }
        if groups.contains(where: { $0.pending > 0 && $0.entriesRead == nil }),
            let later = Self.number(await reader.ask(RESPCommand("XLEN", key)))
        {
            lateEntries = max(0, later.minus(length))
        }
    }

    /// The entries added since an earlier sample; before 7.0, less those that were trimmed.
    func growth(since earlier: StreamSample) -> Int {
        Self.increase(from: earlier.added, to: added) ?? length.minus(earlier.length)
    }

    /// Returns a completed copy of `stream` for each group that is in both samples, or `stream` alone without any.
    func facts(of stream: QueueFact, since earlier: StreamSample, activity: QueueActivity, includesUserData: Bool)
        -> [QueueFact]
    {
        let facts = groups.compactMap { now -> QueueFact? in
            guard let before = earlier.groups.first(where: { $0.name == now.name }) else { return nil }
            var fact = stream
            fact.groupName = includesUserData ? KeyName(now.name).description : nil
            fact.pending = now.pending
            if now.position != before.position || now.pending < before.pending {
                fact.consumed = true
            } else if before.hasBacklog, now.pending == 0 {
                // With pending entries, its consumers may still be working on them.
                fact.consumed = false
            }
            guard let oldest = now.oldest.first, oldest.id == before.oldest.first?.id else { return fact }
            let read =
                Self.increase(from: before.entriesRead, to: now.entriesRead) ?? stream.growth.minus(earlier.lateEntries)
            let gained = now.pending.minus(before.pending)
            let hasNeverAcknowledged = now.pending == now.entriesRead || activity.lacksAcknowledgements
            if gained > 0, gained >= read || hasNeverAcknowledged {
                fact.unacknowledgedSeconds = now.oldest.map(\.seconds).min()
                fact.neverAcknowledged = hasNeverAcknowledged
            }
            if let holder = now.holder, holder.pending == before.holder?.pending,
                holder.idleSeconds >= max(1, stream.seconds - 1)
            {
                fact.held = holder.pending
                fact.heldSeconds = oldest.seconds
                // Ages are whole seconds.
                fact.disconnected = activity.oldestConnection.map { $0.plus(1) < holder.idleSeconds }
            }
            return fact
        }
        return facts.isEmpty ? [stream] : facts
    }

    private static func number(_ value: RESPValue?) -> Int? { value?.integer.map { Int($0) } }

    private static func increase(from before: Int?, to now: Int?) -> Int? { before.flatMap { now?.minus($0) } }
}
