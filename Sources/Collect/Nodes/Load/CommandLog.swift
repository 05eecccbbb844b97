import ClusterModel
import RESP

/// The entries that SLOWLOG or COMMANDLOG gained during a measurement.
struct CommandLog: Sendable {
    struct Entry: Sendable {
        let id: Int
        let command: String
        /// Microseconds or bytes.
        var amount: Int
        let address: String?
        let name: String?
        let key: String?
    }

    /// The oldest first.
    var entries: [Entry] = []
    /// The number of actual entries that each sampled entry represents; above 1 if the log overflowed.
    var weight = 1.0

    /// A smaller sample may be a single burst of one client.
    private static let maxWeight = 20.0

    /// The estimated amount of all entries, including those that were dropped.
    var total: Double { entries.reduce(0) { $0 + Double($1.amount) } * weight }

    func filter(_ isIncluded: (Entry) -> Bool) -> CommandLog {
        CommandLog(entries: entries.filter(isIncluded), weight: weight)
    }

    /// The log of large replies without the bytes that may have been charged before.
    ///
    /// Within MULTI, Valkey 9.1.0 charges each command all reply bytes so far; it also logs both a script and its commands.
    var withoutRepeatedBytes: CommandLog {
        var log = self
        for index in entries.indices.dropFirst() {
            let before = entries[index - 1]
            let entry = entries[index]
            let isSameCall = (before.command, before.amount) == (entry.command, entry.amount)
            if before.address == entry.address, entry.amount >= before.amount, !isSameCall {
                log.entries[index].amount = entry.amount.minus(before.amount)
            }
        }
        // The entries before the first one may have been dropped.
        if weight > 1, !entries.isEmpty { log.entries.removeFirst() }
        let largest = log.entries.map(\.amount).max() ?? 0
        return log.filter { $0.amount > largest / 100 }
    }

    /// The key of all entries, or their common prefix followed by `*`; nil if there is none.
    var keyPattern: String? {
        let keys = entries.compactMap(\.key)
        guard let first = keys.first else { return nil }
        let prefix = keys.reduce(first[...]) { $0.prefix(zip($0, $1).prefix(while: ==).count) }
        return prefix.isEmpty ? nil : prefix + (keys.allSatisfy { $0 == first } ? "" : "*")
    }
}

extension CommandLog {
    /// - Parameters:
    ///   - reply: the log at the end of the measurement.
    ///   - earlier: its newest entry at the beginning; nil if it could not be read, so that no entry is known to be new.
    init(_ reply: RESPValue?, since earlier: RESPValue?) {
        guard let earlier = earlier?.array else { return }
        let lastID = earlier.first?.array?.first?.integer
        entries = (reply?.array ?? []).reversed().compactMap { Entry($0.array ?? [], after: lastID) }
        // IDs are consecutive, but survive a reset of the log.
        guard let lastID, let newest = entries.last else { return }
        weight = min(Self.maxWeight, Double(newest.id.minus(Int(lastID))) / Double(entries.count))
    }
}

extension CommandLog.Entry {
    /// From `[id, time, amount, [word…], address, name]`; nil for an entry from before the measurement.
    fileprivate init?(_ parts: [RESPValue], after last: Int64?) {
        let lastID = last ?? -1
        guard parts.count >= 4, let id = parts[0].integer, id > lastID, let amount = parts[2].integer else {
            return nil
        }
        let arguments = (parts[3].array ?? []).map { $0.string ?? "" }
        self.id = Int(id)
        command = CommandTitle.of(arguments)
        self.amount = Int(amount)
        // In a script Redis logs no address, or `?:0` before 7.2.
        address = parts.dropFirst(4).first?.string.flatMap { $0.isEmpty || $0 == "?:0" ? nil : $0 }
        name = parts.dropFirst(5).first?.string.flatMap { $0.isEmpty ? nil : $0 }
        let place: Int? =
            switch ServerCommand.find(arguments)?.firstKey {
            case .word(let index): index
            case .afterCount(let index): arguments.dropFirst(index).first == "0" ? nil : index + 1
            default:
                command == "keys"
                    ? 1 : command == "scan" ? arguments.firstIndex { $0.lowercased() == "match" }.map { $0 + 1 } : nil
            }
        key = place.flatMap { arguments.dropFirst($0).first }
    }
}
