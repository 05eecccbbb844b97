import ClusterModel
import Facts
import RESP
import Samples
import ServerConnection

/// Sends the queries of a ``QueueSearch``, and notes those that the server refuses.
struct QueueReader {
    let connection: ServerConnection
    let deadline: ContinuousClock.Instant
    /// The commands that were denied or renamed, such as `XINFO GROUPS`.
    private(set) var refused: Set<String> = []

    /// Larger entries would load the server, and a reply beyond our limit ends the connection.
    private static let maxEntryBytes = 64 << 10

    /// Returns one reply for each command; nil for an error, or if the node does not respond in time.
    mutating func ask(all commands: [RESPCommand]) async -> [RESPValue?] {
        guard !commands.isEmpty, let replies = try? await connection.send(commands, deadline: deadline) else {
            return commands.map { _ in nil }
        }
        return zip(commands, replies).map { command, reply in
            guard let error = reply.error else { return reply }
            if CollectionStatus(refusal: error.description) != .unsupported {
                let title = CommandTitle.of([command.name, command.keyword(at: 1) ?? ""])
                refused.insert(CommandTitle.displayed(title))
            }
            return .none
        }
    }

    mutating func ask(_ command: RESPCommand) async -> RESPValue? { await ask(all: [command])[0] }

    mutating func select(_ database: Int) async -> Bool {
        await ask(RESPCommand("SELECT", .number(database))) != nil || database == 0 && refused.contains("SELECT")
    }

    /// Whether the entries of a list or stream are small enough to be read.
    mutating func hasSmallEntries(_ key: [UInt8], length: Int) async -> Bool {
        let bytes = await ask(RESPCommand("MEMORY", "USAGE", .bytes(key)))?.integer
        return bytes.map { Int($0) / max(1, length) <= Self.maxEntryBytes } ?? false
    }

    /// The calls of each command so far, those in scripts and transactions included, by lower-case name.
    mutating func calls() async -> [String: Int]? {
        guard let text = await ask(RESPCommand("INFO", "commandstats"))?.string else { return nil }
        let calls = CommandCounters(InfoText(text)).commands.mapValues(\.calls)
        return calls.isEmpty ? nil : calls
    }
}
