import ClusterModel
import Keyspace
import RESP

/// Compares the two copies of a key that both sides of a slot migration have.
///
/// Values are read in pages with the commands of their type, so their size and encoding don't matter, and rcdoctor holds
/// one page of each copy at a time. TTLs are not compared: the copy that clients read keeps its own.
struct KeyComparison {
    enum Outcome {
        case equal
        case different
        /// The reason why the copies can't be compared.
        case unknown(RepairError)
        /// The source no longer has the key.
        case deleted
    }

    /// The target size of a page, in bytes.
    private static let pageBytes = 1 << 20
    private static let maxPageElements = 2_000

    let connections: RepairConnections
    let key: [UInt8]
    let source: NodeName
    let target: NodeName
    let database: Int

    /// - Parameter bytes: the estimated size of the key in memory.
    func run(bytes: Int) async -> Outcome {
        var outcome: Outcome
        do {
            if bytes <= Self.pageBytes, (try? await haveEqualDumps()) == true { return .equal }
            outcome = try await haveEqualContents() ? .equal : .different
        } catch .node(.oversizedReply) {
            outcome = .unknown(.duplicates(.valueTooLarge))
        } catch {
            outcome = .unknown(error)
        }
        // A migrating node replies with ASK for a key that it lacks.
        let exists = try? await replies(to: [command("EXISTS")], from: source).first
        return exists?.integer == 0 || exists?.error?.kind == .ask ? .deleted : outcome
    }

    private func haveEqualDumps() async throws(RepairError) -> Bool {
        let (here, there) = try await askBoth(command("DUMP"))
        guard let one = here.bytes, let other = there.bytes else { return false }
        return DumpPayload.areEqual(one, other)
    }

    private func haveEqualContents() async throws(RepairError) -> Bool {
        guard let type = try await commonReply(to: command("TYPE"))?.string else { return false }
        let lengths = [
            "string": "STRLEN", "list": "LLEN", "zset": "ZCARD", "set": "SCARD", "hash": "HLEN", "stream": "XLEN",
        ]
        guard let lengthCommand = lengths[type] else {
            if try await haveEqualDumps() { return true }
            throw .duplicates(.unreadableType(type))
        }
        guard let length = try await commonReply(to: command(lengthCommand))?.integer else { return false }
        if type == "stream", try await !haveEqualGroups() { return false }
        var position = "0"
        var count = 1
        while true {
            if Task.isCancelled { throw RepairError.interrupted }
            do {
                guard let page = try await page(of: type, length: Int(length), at: position, count: count) else {
                    return false
                }
                guard let next = page.next else { return true }
                position = next
                count = max(1, min(count * 8, count * Self.pageBytes / (page.contents.size + 1), Self.maxPageElements))
            } catch {
                guard case .node(.oversizedReply) = error, count > 1 else { throw error }
                count = 1
            }
        }
    }

    /// Compares about `count` elements, or one page of a string.
    ///
    /// - Parameter position: an index, a SCAN cursor or a stream ID.
    /// - Returns: nil if the copies differ; `next` is nil after the last page.
    private func page(of type: String, length: Int, at position: String, count: Int) async throws(RepairError)
        -> (contents: RESPValue, next: String?)?
    {
        switch type {
        case "set", "hash":
            // The lengths are equal, so it is enough that the target has every element of the source.
            let scan = command(type == "set" ? "SSCAN" : "HSCAN", .text(position), "COUNT", .number(count))
            let reply = try await ask([scan], of: source)[0]
            guard let cursor = reply.array?.first?.string, let page = reply.array?.last,
                let expected = type == "set" ? page.array?.map({ RESPPair(key: $0, value: .integer(1)) }) : page.pairs
            else { return nil }
            let queries = expected.map { command(type == "set" ? "SISMEMBER" : "HGET", .bytes($0.key.bytes ?? [])) }
            return try await ask(queries, of: target) == expected.map(\.value)
                ? (page, cursor == "0" ? nil : cursor) : nil
        case "stream":
            // Exclusive ranges need 6.2, so each page begins with the last entry of the previous one.
            let range = command("XRANGE", .text(position), "+", "COUNT", .number(count + 1))
            guard let page = try await commonReply(to: range), let entries = page.array else { return nil }
            return (page, entries.count > count ? entries.last?.array?.first?.string : nil)
        default:
            let start = Int(position) ?? 0
            let end = start + (type == "string" ? Self.pageBytes : count)
            let next = end < length ? String(end) : nil
            guard type == "zset" else {
                let range = command(type == "string" ? "GETRANGE" : "LRANGE", .number(start), .number(end - 1))
                return try await commonReply(to: range).map { ($0, next) }
            }
            // Server versions print the same score with different numbers of digits.
            let (here, there) = try await askBoth(command("ZRANGE", .number(start), .number(end - 1), "WITHSCORES"))
            guard let one = here.pairs, let other = there.pairs else { return nil }
            return one.elementsEqual(other) { $0.key == $1.key && $0.value.double == $1.value.double }
                ? (here, next) : nil
        }
    }

    /// Whether the consumer groups of a stream have the same positions and numbers of pending entries.
    private func haveEqualGroups() async throws(RepairError) -> Bool {
        func states(_ groups: RESPValue) -> [[RESPValue?]] {
            (groups.array ?? []).map { [$0["name"], $0["last-delivered-id"], $0["pending"]] }
        }
        let (here, there) = try await askBoth(RESPCommand("XINFO", "GROUPS", .bytes(key)))
        return states(here) == states(there)
    }

    private func command(_ name: String, _ arguments: RESPCommand.Argument...) -> RESPCommand {
        RESPCommand(name, arguments: [.bytes(key)] + arguments)
    }

    /// Nil if the replies differ.
    private func commonReply(to command: RESPCommand) async throws(RepairError) -> RESPValue? {
        let (here, there) = try await askBoth(command)
        return here == there ? here : nil
    }

    private func askBoth(_ command: RESPCommand) async throws(RepairError) -> (RESPValue, RESPValue) {
        (try await ask([command], of: source)[0], try await ask([command], of: target)[0])
    }

    private func ask(_ commands: [RESPCommand], of node: NodeName) async throws(RepairError) -> [RESPValue] {
        let replies = try await replies(to: commands, from: node)
        guard let error = replies.lazy.compactMap(\.error).first else { return replies }
        // The rest of the error may quote the key.
        throw .duplicates(.readRejected(node, command: commands[0].name, errorCode: error.code))
    }

    private func replies(to commands: [RESPCommand], from node: NodeName) async throws(RepairError) -> [RESPValue] {
        try await connections.sendAsking(commands, to: node, database: database)
    }
}

extension RESPValue {
    /// The total length of its strings, in bytes.
    fileprivate var size: Int { array?.reduce(0) { $0 + $1.size } ?? bytes?.count ?? 0 }
}
