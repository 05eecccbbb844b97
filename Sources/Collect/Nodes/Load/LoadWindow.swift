import ClusterModel
import Facts
import Platform
import RESP
import ServerConnection

/// What one node reports at the beginning of a measurement, during it, and at its end.
struct LoadWindow: Sendable {
    /// An entry of SLOWLOG or COMMANDLOG.
    struct LoggedCommand: Sendable {
        let command: String
        /// Microseconds or bytes.
        let amount: Int
        let address: String?
        let name: String?
        let key: String?
    }

    let first: InfoText
    let last: InfoText
    let milliseconds: Int
    let clients: ClientTally
    let trends: NodeTrends
    let slow: [LoggedCommand]
    let largeReplies: [LoggedCommand]
    /// The calls that the measurement itself made, by command.
    let ownCalls: [String: Int]
    /// The bytes that the measurement itself received.
    let ownBytes: Int

    /// A longer list would itself stall the server.
    private static let maxClients = 10_000
    private static let logLength = 128

    /// Polls a node until `end`; nil if it does not answer INFO, or restarts in the meantime.
    static func measure(
        _ node: NodeSample,
        over connection: ServerConnection,
        until end: ContinuousClock.Instant,
        timeout: Duration,
        otherID: Int?
    ) async -> LoadWindow? {
        var (calls, bytes): ([String: Int], Int) = ([:], 0)
        func ask(_ command: RESPCommand) async -> RESPValue? {
            let reply = try? await connection.send([command], deadline: max(end, .now) + timeout).first
            calls[CommandTitle.of([command.name, command.keyword(at: 1) ?? ""]), default: 0] += 1
            bytes = bytes.plus(reply?.bytes?.count ?? 0)
            return reply
        }
        let version = node.info.flatMap { ServerVersion(info: $0) }
        let hasCommandLog = version.map(DetailQuery.largeReplies.isSupported) ?? false
        // INFO all omits the debug section, which has the time spent on the AOF.
        let info =
            version?.number ?? 0 >= 70_200
            ? RESPCommand("INFO", "default", "commandstats", "debug") : RESPCommand("INFO", "all")
        func log(_ kind: String?, count: Int) async -> [[RESPValue]] {
            let command =
                kind.map { RESPCommand("COMMANDLOG", "GET", .number(count), .text($0)) }
                ?? RESPCommand("SLOWLOG", "GET", .number(count))
            return kind != nil && !hasCommandLog ? [] : await ask(command)?.array?.compactMap(\.array) ?? []
        }
        let own = Set([await ask(RESPCommand("CLIENT", "ID"))?.integer.map { Int($0) }, otherID].compactMap(\.self))
        let (lastSlow, lastLarge) = (
            await log(nil, count: 1).first?.first?.integer, await log("large-reply", count: 1).first?.first?.integer
        )
        let start = ContinuousClock.now
        calls = [:]
        guard let first = await ask(info)?.string.map({ InfoText($0) }) else { return nil }
        var (clients, trends, last) = (ClientTally(), NodeTrends(), first)
        var (nextInfo, lastTime) = (start, start)
        repeat {
            let count = last.integer("connected_clients") ?? 0
            if count <= maxClients, let list = await ask(RESPCommand("CLIENT", "LIST"))?.string {
                clients.add(ClientLine.parse(list, maxCount: maxClients * 2), own: own)
            }
            // A line takes the server 2 to 3 µs, so this keeps the lists below 1 % of its time.
            try? await Task.sleep(
                until: min(end, .now + max(.milliseconds(50), .microseconds(400) * min(count, maxClients)))
            )
            guard ContinuousClock.now >= min(nextInfo, end) || Task.isCancelled else { continue }
            guard let text = await ask(info)?.string else { break }
            (last, lastTime, nextInfo) = (InfoText(text), .now, .now + (end - start) / 8)
            trends.add(last, config: node.config, at: (lastTime - start) / .seconds(1))
        } while lastTime < end && !Task.isCancelled
        guard lastTime > start, first["run_id"] == last["run_id"] else { return nil }
        let (ownCalls, ownBytes) = (calls, bytes)
        return LoadWindow(
            first: first,
            last: last,
            milliseconds: max(1, Int((lastTime - start).milliseconds)),
            clients: clients,
            trends: trends,
            slow: await log(nil, count: logLength).compactMap { LoggedCommand($0, after: lastSlow) },
            largeReplies: await log("large-reply", count: logLength).compactMap { LoggedCommand($0, after: lastLarge) },
            ownCalls: ownCalls,
            ownBytes: ownBytes
        )
    }

    /// The increase of a field of INFO; nil if the server lacks it.
    func increase(in field: String) -> Double? {
        guard let before = first[field].flatMap(Double.init), let after = last[field].flatMap(Double.init) else {
            return nil
        }
        return after - before < 1e15 ? max(0, after - before) : nil
    }

    /// Calls and milliseconds of each command that ran, the longest first.
    ///
    /// - Parameter pings: the number of PINGs that rcdoctor sent on another connection.
    func commands(pings: Int) -> [(name: String, calls: Int, milliseconds: Double, own: Double)] {
        var own = ownCalls.merging(["ping": pings]) { $0 + $1 }
        // Before 7.0, subcommands are counted together.
        own["client"] = own["client|list"]
        return last.entries(in: "commandstats").compactMap { entry in
            let name = String(entry.field.trimmingPrefix("cmdstat_"))
            let (now, before) = (InfoPairs(entry.value), InfoPairs(first[entry.field] ?? ""))
            let calls = (now.integer("calls") ?? 0).minus(before.integer("calls") ?? 0)
            guard calls > 0 else { return nil }
            let time = Double(max(0, (now.integer("usec") ?? 0).minus(before.integer("usec") ?? 0))) / 1000
            let ours = min(calls, own[name] ?? 0)
            let share = Double(ours) / Double(calls)
            return (name, calls - ours, time * (1 - share), time * share)
        }
        .sorted { ($0.2, $0.0) > ($1.2, $1.0) }
    }
}

extension LoadWindow.LoggedCommand {
    /// From `[id, time, amount, [word…], address, name]`; nil for an entry from before the measurement.
    fileprivate init?(_ parts: [RESPValue], after last: Int64?) {
        guard parts.count >= 4, let id = parts[0].integer, id > last ?? -1, let amount = parts[2].integer else {
            return nil
        }
        let arguments = (parts[3].array ?? []).map { $0.string ?? "" }
        command = CommandTitle.of(arguments)
        self.amount = Int(amount)
        address = parts.dropFirst(4).first?.string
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
