import ClusterModel

/// Aggregates repeated CLIENT LIST replies by client, which is identified by host, name, library and user.
struct ClientTally: Sendable {
    struct Client: Hashable, Sendable {
        var host: String
        var name: String?
        var library: String?
        var user: String?
    }

    /// Amounts by client.
    struct Amounts: Sendable {
        private(set) var values: [Client: Int] = [:]
        var total: Int { values.values.reduce(0) { $0.plus($1) } }

        mutating func add(_ amount: Int, for client: Client) {
            if amount > 0 { values[client] = (values[client] ?? 0).plus(amount) }
        }

        /// Returns the client with the largest amount, if that is at least `percent` of the total.
        func topClient(minPercent percent: Int) -> (client: Client, amount: Int)? {
            guard let top = values.max(by: { $0.value < $1.value }), top.value.times(100) >= total.times(percent) else {
                return nil
            }
            return (top.key, top.value)
        }
    }

    /// For each command, how often it was the latest command of an active client.
    private(set) var commandSamples: [String: Amounts] = [:]
    /// Commands run; nil unless the server counts them for each connection (Valkey 8.0, Redis 8.2).
    private(set) var commands: Amounts?
    /// Bytes sent; on other servers, only those that were seen to leave an output buffer.
    private(set) var sent = Amounts()
    /// Bytes received; empty on other servers.
    private(set) var received = Amounts()
    /// Connection counts in the latest reply.
    private(set) var connections = Amounts()
    /// Bytes in query and output buffers in the latest reply.
    private(set) var buffers = Amounts()
    /// New connections, by host only: their name, library and user may not be set yet.
    private(set) var opened = Amounts()
    /// The new connections that had closed by the next reply.
    private(set) var shortLived = Amounts()
    private(set) var byAddress: [String: Client] = [:]
    private var earlier: [Int: ClientLine] = [:]
    private var firstConnections: Amounts?
    /// The hosts of the connections that were new in the latest reply, by ID.
    private var newest: [Int: Client] = [:]
    private var replies = 0
    /// For each client, the number of replies in which it was active.
    private var activity = Amounts()

    /// - Parameter own: the IDs of our own connections.
    mutating func add(_ lines: [ClientLine], own: Set<Int>) {
        var current: [Int: ClientLine] = [:]
        var active: Set<Client> = []
        var new: [Int: Client] = [:]
        connections = Amounts()
        buffers = Amounts()
        for line in lines where line.kind != .master && line.kind != .replica {
            guard let id = line.integer("id"), !own.contains(id) else { continue }
            let client = Client(line)
            current[id] = line
            if let address = line["addr"], byAddress.count < 100_000 { byAddress[address] = client }
            connections.add(1, for: client)
            buffers.add((line.integer("omem") ?? 0).plus(line.integer("qbuf") ?? 0), for: client)
            guard firstConnections != nil else { continue }
            if earlier[id] == nil { new[id] = Client(host: client.host) }
            func increase(in field: String) -> Int? { line.integer(field)?.minus(earlier[id]?.integer(field) ?? 0) }
            sent.add(increase(in: "tot-net-out") ?? 0.minus(increase(in: "omem") ?? 0), for: client)
            received.add(increase(in: "tot-net-in") ?? 0, for: client)
            let calls = increase(in: "tot-cmds")
            if calls != nil, commands == nil { commands = Amounts() }
            commands?.add(calls ?? 0, for: client)
            if calls.map({ $0 > 0 }) ?? (line.integer("idle") == 0), let command = line["cmd"]?.lowercased() {
                commandSamples[command, default: Amounts()].add(1, for: client)
                active.insert(client)
            }
        }
        for client in active { activity.add(1, for: client) }
        for client in new.values { opened.add(1, for: client) }
        for (id, client) in newest where current[id] == nil { shortLived.add(1, for: client) }
        newest = new
        replies = replies + 1
        earlier = current
        firstConnections = firstConnections ?? connections
    }

    /// Connections that clients have gained since the first list.
    var gained: Amounts {
        connections.values.reduce(into: Amounts()) {
            $0.add($1.value - (firstConnections?.values[$1.key] ?? 0), for: $1.key)
        }
    }

    /// The client that was active, if no other was.
    var soleActiveClient: Client? { activity.topClient(minPercent: 100)?.client }

    /// Returns the only client that was seen to run a command, if it was active enough to have made all its calls.
    ///
    /// The list shows only the last command of a pipeline, so most calls could be those of another client.
    func soleSender(of command: CommandTimes.Command) -> Client? {
        guard let (client, samples) = commandSamples[command.name]?.topClient(minPercent: 95), samples >= 3 else {
            return nil
        }
        let (seen, needed) = commands.map { ($0, command.calls) } ?? (activity, min(command.calls, replies - 1))
        return Double(seen.values[client] ?? 0) >= Double(needed) * 0.8 ? client : nil
    }

    /// Returns the command that was sampled most often for a client.
    func command(of client: Client) -> String? {
        commandSamples.compactMap { command, seen in seen.values[client].map { ($0, command) } }.max { $0 < $1 }?.1
    }
}

extension ClientTally.Client {
    fileprivate init(_ line: ClientLine) {
        func text(_ field: String) -> String? { line[field].flatMap { $0.isEmpty ? nil : $0 } }
        self.init(
            host: line.endpoint?.host ?? line["addr"] ?? "",
            name: text("name"),
            library: text("lib-name"),
            user: text("user")
        )
    }
}
