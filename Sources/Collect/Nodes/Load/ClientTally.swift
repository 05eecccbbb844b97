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
    /// Bytes sent, on servers that count them for each connection (Valkey 8.0, Redis 8.2).
    private(set) var sent = Amounts()
    /// Bytes seen waiting to be sent.
    private(set) var unsent = Amounts()
    /// Connection counts in the latest reply.
    private(set) var connections = Amounts()
    /// Bytes in query and output buffers in the latest reply.
    private(set) var buffers = Amounts()
    /// New connections, by host only: their name, library and user may not be set yet.
    private(set) var opened = Amounts()
    private(set) var byAddress: [String: Client] = [:]
    private var earlier: [Int: ClientLine] = [:]
    private var firstConnections: Amounts?

    /// - Parameter own: the ids of our own connections.
    mutating func add(_ lines: [ClientLine], own: Set<Int>) {
        var current: [Int: ClientLine] = [:]
        (connections, buffers) = (Amounts(), Amounts())
        for line in lines where line.kind != .master && line.kind != .replica {
            guard let id = line.integer("id"), !own.contains(id) else { continue }
            let client = Client(line)
            current[id] = line
            if let address = line["addr"], byAddress.count < 100_000 { byAddress[address] = client }
            connections.add(1, for: client)
            buffers.add((line.integer("omem") ?? 0).plus(line.integer("qbuf") ?? 0), for: client)
            unsent.add(line.integer("omem") ?? 0, for: client)
            guard firstConnections != nil else { continue }
            if earlier[id] == nil { opened.add(1, for: Client(host: client.host)) }
            sent.add((line.integer("tot-net-out") ?? 0).minus(earlier[id]?.integer("tot-net-out") ?? 0), for: client)
            let isActive =
                line.integer("tot-cmds").map { $0 != earlier[id]?.integer("tot-cmds") }
                ?? (line.integer("idle") ?? 9 <= 1)
            if isActive, let command = line["cmd"]?.lowercased() {
                commandSamples[command, default: Amounts()].add(1, for: client)
            }
        }
        (earlier, firstConnections) = (current, firstConnections ?? connections)
    }

    /// Connections that clients have gained since the first list.
    var gained: Amounts {
        connections.values.reduce(into: Amounts()) {
            $0.add($1.value - (firstConnections?.values[$1.key] ?? 0), for: $1.key)
        }
    }

    /// How often each client was sampled running a write command.
    var writers: Amounts {
        commandSamples.filter { ServerCommand.find($0.key.split(separator: "|").map(String.init))?.writes == true }
            .values.reduce(into: Amounts()) { all, one in
                for (client, count) in one.values { all.add(count, for: client) }
            }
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
