import ClusterModel
import Facts
import RESP
import Samples

/// Turns the replies of the second batch into facts.
///
/// Fields that a version lacks stay NULL, and a malformed reply produces no row.
struct DetailReader {
    let node: NodeName
    /// The node's clock, Unix time in milliseconds; ages are counted from it.
    let clockMilliseconds: Int?
    let includesUserData: Bool
    /// `total_net_output_bytes` of INFO.
    var sentBytes: Int?
    /// The setting `commandlog-large-reply-max-len`.
    var largeReplyCapacity: Int?
    var lines: SharedLines?
    var usesTLS = false
    var replicationPorts = ReplicationPorts(nil)

    private var clockSeconds: Int? { clockMilliseconds.map { $0 / 1000 } }

    func read(_ reply: RESPValue, to query: DetailQuery, into details: inout DetailFacts) {
        switch query {
        case .whoAmI: details.user = reply.string
        case .myShardID: details.shardID = reply.string
        case .commandCount: details.commandCount = reply.integer.map { Int($0) }
        case .neededCommands:
            details.missingCommands = zip(DetailQuery.requiredCommands, items(reply)).filter { $1.isNull }.map {
                MissingCommandFact(node: node, command: $0.0)
            }
        case .tlsInfo: details.tlsInfo = InfoText(reply.string ?? "").entries
        case .commandStats: details.commandStats = InfoText(reply.string ?? "", sharing: lines).entries
        case .aclList: details.users = ACLRules.users(in: (reply.array ?? []).compactMap(\.string))
        case .peerCredentials:
            guard let user = reply["sentinel-user"]?.string, let password = reply["sentinel-pass"]?.string else {
                break
            }
            details.peerCredentials = (user, Secret(password))
        case .aclLog:
            details.aclLog = items(reply).filter { !OwnConnectionMark.isPresent(inACLLogEntry: $0) }.map(refusal)
            let names = items(reply).count { reply in
                reply["reason"]?.string.map { ["key", "channel"].contains($0) } ?? false
            }
            recordOmission("key or channel name", count: names, details: &details)
        case .clientList:
            let lines = ClientLine.parse(reply.string ?? "", maxCount: Self.maxCount)
            details.clients = lines.map(client)
            details.hasRepairLock = lines.contains { $0["name"]?.hasPrefix("rcdoctor-lock/") == true }
            if let own = Self.ownLine(in: lines) {
                details.ownConnection = (own["addr"].flatMap { Endpoint($0) }, own["laddr"].flatMap { Endpoint($0) })
            }
            // Each Sentinel has two connections.
            details.sentinels = Dictionary(grouping: lines.compactMap(Self.sentinel)) { $0 }
                .mapValues { max(1, $0.count / 2) }
            recordOmission("client name", count: lines.count { $0["name"]?.isEmpty == false }, details: &details)
        case .slowlog: details.slowEntries += items(reply).compactMap { slowEntry($0, kind: "slow") }
        // Valkey 9.1.0 does not log a large request within MULTI, so an empty log proves nothing.
        case .largeRequests: details.slowEntries += items(reply).compactMap { slowEntry($0, kind: "large-request") }
        case .largeReplies: details.slowEntries += largeReplies(reply, commandStats: details.commandStats)
        case .latencyLatest: details.latencyEvents = items(reply).compactMap(latencyEvent)
        case .moduleList:
            details.modules = items(reply).compactMap(module)
            details.loadedModules = items(reply).compactMap(loadedModule)
        case .functionList: details.libraries = items(reply).compactMap(library)
        case .busLinks: details.busLinks = items(reply).compactMap(busLink)
        case .clusterSlots: details.advertisedEndpoints += ClusterMapReader(observer: node).slots(reply)
        case .clusterShards:
            details.advertisedEndpoints += ClusterMapReader(observer: node, usesTLS: usesTLS).shards(reply)
        case .slotStats, .busySlots:
            let known = Set(details.slotStats.map(\.slot))
            details.slotStats += items(reply).compactMap { SlotStatFact(node: node, reply: $0) }
                .filter { !known.contains($0.slot) }
        case .slotMigrations:
            let reader = SlotMigrationReader(node: node, clockSeconds: clockSeconds)
            details.slotMigrations += items(reply).compactMap(reader.fact)
        }
    }

    /// Only the number of users has no bound; the other lists are short, or requested with a smaller count.
    private static let maxCount = 10_000

    private func items(_ reply: RESPValue) -> ArraySlice<RESPValue> { (reply.array ?? []).prefix(Self.maxCount) }

    private func recordOmission(_ what: String, count: Int, details: inout DetailFacts) {
        if !includesUserData, count > 0 { details.omittedCounts[what, default: 0] += count }
    }

    /// Sentinels call their connections `sentinel-`, the first digits of their ID, and `-cmd` or `-pubsub`.
    private static func sentinel(_ line: ClientLine) -> String? {
        guard let name = line["name"], name.hasPrefix("sentinel-") else { return nil }
        return String(name.dropFirst(9).prefix(8))
    }

    private func client(_ line: ClientLine) -> ClientFact {
        let command = line["cmd"]?.lowercased()
        let library = [line["lib-name"], line["lib-ver"]].compactMap { $0 }.filter { !$0.isEmpty }
        let endpoint = line.endpoint
        return ClientFact(
            node: node,
            clientID: line.integer("id"),
            host: endpoint?.host ?? line["addr"] ?? "",
            port: endpoint?.port,
            name: includesUserData ? line["name"].flatMap { $0.isEmpty ? nil : $0 } : nil,
            sentinel: Self.sentinel(line),
            user: line["user"],
            kind: line.kind.rawValue,
            flags: line.flags,
            ageSeconds: line.integer("age"),
            idleSeconds: line.integer("idle"),
            command: command,
            database: line.integer("db"),
            subscriptions: line.subscriptions,
            queryBytes: line.integer("qbuf"),
            outputBytes: line.integer("omem"),
            memoryBytes: line.integer("tot-mem"),
            library: library.isEmpty ? nil : library.joined(separator: " "),
            libraryNumber: line["lib-ver"].flatMap { ServerVersion(.redis, text: $0)?.number },
            protocolVersion: line.integer("resp"),
            own: Self.isOwn(line)
        )
    }

    /// Whether a connection is running this CLIENT LIST, or holds the lock of a repair.
    private static func isOwn(_ line: ClientLine) -> Bool {
        // Before 7.0, any idle connection whose last command was CLIENT SETNAME shows "client" as well.
        let idleSeconds = line.integer("idle") ?? 0
        return line["cmd"] == "client|list" || line["cmd"] == "client" && idleSeconds <= 1
            || line["name"]?.hasPrefix("rcdoctor-") == true
    }

    /// Returns the line of the connection that has sent CLIENT LIST: the newest of the least idle candidates.
    ///
    /// Its idle time is not always 0. The server subtracts whole seconds, and a new second can begin between reading
    /// a command and running it (observed with Redis 7.0.15).
    private static func ownLine(in lines: [ClientLine]) -> ClientLine? {
        let candidates = lines.filter { ["client", "client|list"].contains($0["cmd"]) }
        return candidates.reversed().min { ($0.integer("idle") ?? .max) < ($1.integer("idle") ?? .max) }
    }

    /// `[id, time, microseconds or bytes, [word…], client, name]`; the last two from 4.0 on.
    func slowEntry(_ reply: RESPValue, kind: String) -> SlowEntryFact? {
        guard let parts = reply.array, parts.count >= 4, let arguments = parts[3].array else { return nil }
        let amount = parts[2].integer.map { Int($0) }
        return SlowEntryFact(
            node: node,
            kind: kind,
            entryID: parts[0].integer.map { Int($0) },
            ageSeconds: age(parts[1].integer),
            durationMicroseconds: kind == "slow" ? amount : nil,
            bytes: kind == "slow" ? nil : amount,
            command: CommandTitle.of(arguments.prefix(2).compactMap(\.string)),
            arguments: CommandTitle.count(arguments.compactMap(\.string)),
            clientHost: parts.count > 4 ? parts[4].string.flatMap(replicationPorts.clientHost) : nil
        )
    }

    /// Returns the entries of the log of large replies, each without the bytes that may be an earlier command's.
    ///
    /// Within MULTI, Valkey 9.1.0 logs each command with the size of all replies so far. Nothing marks such entries,
    /// but they are adjacent, come from one connection, and grow.
    private func largeReplies(_ reply: RESPValue, commandStats: [InfoText.Entry]) -> [SlowEntryFact] {
        // Newest first.
        let log = items(reply).compactMap { item in
            slowEntry(item, kind: "large-reply").map { (entry: $0, client: item.array?.dropFirst(4).first?.string) }
        }
        let loggedBytes = log.reduce(0) { $0.plus($1.entry.bytes ?? 0) }
        let knownSentBytes = sentBytes ?? 0
        // The log outlasts CONFIG RESETSTAT, so the statistics alone do not rule out a transaction.
        guard commandStats.contains(where: { $0.field == "cmdstat_exec" }) || loggedBytes > knownSentBytes else {
            return log.map(\.entry)
        }
        var entries = zip(log, log.dropFirst()).map { current, previous in
            var entry = current.entry
            let seconds = (previous.entry.ageSeconds ?? 0).minus(entry.ageSeconds ?? 0)
            let growth = (entry.bytes ?? 0).minus(previous.entry.bytes ?? 0)
            if current.client == previous.client, seconds <= 1, growth > 0 { entry.bytes = growth }
            return entry
        }
        if var oldest = log.last?.entry {
            // A full log may begin in the middle of a transaction.
            let isFull = log.count >= min(largeReplyCapacity ?? .max, DetailQuery.slowLimit)
            if isFull, oldest.entryID != 0 { oldest.bytes = nil }
            entries.append(oldest)
        }
        return entries
    }

    private func latencyEvent(_ reply: RESPValue) -> LatencyEventFact? {
        guard let parts = reply.array, parts.count >= 4, let event = parts[0].string else { return nil }
        return LatencyEventFact(
            node: node,
            event: event,
            ageSeconds: age(parts[1].integer),
            lastMilliseconds: parts[2].integer.map { Int($0) },
            maxMilliseconds: parts[3].integer.map { Int($0) }
        )
    }

    private func refusal(_ reply: RESPValue) -> ACLLogFact {
        let reason = reply["reason"]?.string ?? ""
        let client = reply["client-info"]?.string.flatMap { ClientLine.parse($0).first }
        let object = reply["object"]?.string
        return ACLLogFact(
            node: node,
            reason: reason,
            context: reply["context"]?.string,
            // For keys and channels the object is their name.
            object: reason == "command" ? object?.lowercased() : includesUserData ? object : nil,
            user: reply["username"]?.string,
            clientHost: client?.endpoint?.host,
            count: reply["count"]?.integer.map { Int($0) },
            ageSeconds: reply["age-seconds"]?.double
        )
    }

    private func module(_ reply: RESPValue) -> ModuleFact? {
        guard let name = reply["name"]?.string else { return nil }
        return ModuleFact(node: node, name: name, version: reply["ver"]?.integer.map { Int($0) })
    }

    /// Nil for a module that comes with the server, and needs no `loadmodule`.
    private func loadedModule(_ reply: RESPValue) -> DetailFacts.LoadedModule? {
        let path = reply["path"]?.string
        guard let name = reply["name"]?.string, !["lua", "vectorset"].contains(name) || path?.contains("/") == true
        else { return nil }
        let arguments = reply["args"]?.array?.compactMap(\.string) ?? []
        return DetailFacts.LoadedModule(name: name, path: path, arguments: Secret(arguments.joined(separator: " ")))
    }

    private func library(_ reply: RESPValue) -> DetailFacts.Library? {
        guard let name = reply["library_name"]?.string else { return nil }
        return DetailFacts.Library(
            name: name,
            engine: reply["engine"]?.string,
            functions: reply["functions"]?.array?.count,
            code: Secret(reply["library_code"]?.string ?? "")
        )
    }

    private func busLink(_ reply: RESPValue) -> BusLinkFact? {
        guard let peer = reply["node"]?.string, let direction = reply["direction"]?.string else { return nil }
        let created = reply["create-time"]?.integer
        return BusLinkFact(
            observer: node,
            peerID: peer,
            direction: direction,
            // The server reads from a connection as soon as it is established.
            made: reply["events"]?.string.map { $0.contains("r") },
            ageMilliseconds: created.flatMap { created in
                clockMilliseconds.map { max(0, $0.minus(Int(created))) }
            },
            bufferBytes: reply["send-buffer-allocated"]?.integer.map { Int($0) },
            waitingBytes: reply["send-buffer-used"]?.integer.map { Int($0) }
        )
    }

    private func age(_ time: Int64?) -> Int? {
        guard let time, let clockSeconds else { return nil }
        return max(0, clockSeconds.minus(Int(time)))
    }
}

extension SlotStatFact {
    /// Reads one element of CLUSTER SLOT-STATS, `[slot, {metric: number}]`; nil if it is malformed.
    init?(node: NodeName, reply: RESPValue) {
        guard let parts = reply.array, parts.count == 2, let slot = parts[0].integer else { return nil }
        func number(_ name: String) -> Int? { parts[1][name]?.integer.map { Int($0) } }
        self.init(
            node: node,
            slot: Int(slot),
            keys: number("key-count"),
            cpuMicroseconds: number("cpu-usec"),
            inputBytes: number("network-bytes-in"),
            outputBytes: number("network-bytes-out")
        )
    }
}
