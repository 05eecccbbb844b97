import ClusterModel

/// Collects a reply that redis-cli prints as a list, numbered or raw, and identifies the command from the values.
///
/// Nesting is ignored: Markdown and HTML lose the indentation that shows it.
struct ListedValues {
    private var values: [String] = []
    private var isRaw = false
    /// Whether the text shows that lines were left out.
    var isTruncated = false

    private static let maxCount = 200_000

    private static let listCommands = [
        "role", "cluster slots", "cluster shards", "cluster links", "sentinel", "slowlog get", "memory stats",
        "latency latest", "acl log", "module list",
    ]

    var isEmpty: Bool { values.isEmpty }

    /// The values in a line such as `2) 1) (integer) 5461` or `1# "ip" => "10.0.0.1"`; nil for any other line.
    static func numbered(_ line: PastedLine) -> [String]? {
        guard line.tokens.first.map(isIndex) == true,
            let first = line.tokens.first(where: { !isIndex($0) }), first.hasPrefix("\"") || first.hasPrefix("("),
            let tokens = ArgumentSplitter.arguments(in: String(line.text))
        else { return nil }
        let marks = ["=>", "(integer)", "(empty", "array)", "hash)", "list", "or", "set)"]
        return tokens.filter { !isIndex($0[...]) && !marks.contains($0) }.map { $0 == "(nil)" ? "" : $0 }
    }

    private static func isIndex(_ word: Substring) -> Bool {
        word.last.map(")#~".contains) == true && word.dropLast().isNumber
    }

    /// The values in a line of `redis-cli --json` or `--csv`; nil for any other line.
    static func quoted(_ line: PastedLine) -> [String]? {
        guard ["{\"", "[\"", "[[", "[{", "\""].contains(where: line.text.hasPrefix), line.text.contains(",") else {
            return nil
        }
        var values = [String]()
        var value = ""
        var isInside = false
        var isEscaped = false
        for character in line.text {
            if isInside, isEscaped || character != "\"" {
                isEscaped = !isEscaped && character == "\\"
                if !isEscaped { value.append(character) }
            } else if character == "\"" || "[]{},: ".contains(character) {
                if isInside || !value.isEmpty { values.append(value) }
                value = ""
                isInside = character == "\"" && !isInside
            } else if character.isNumber || character == "-" {
                value.append(character)
            } else {
                return nil
            }
        }
        return values + (value.isEmpty ? [] : [value])
    }

    /// Whether a bare line is the next value of a reply as redis-cli writes it into a pipe: one value a line.
    ///
    /// - Parameter command: of the prompt before it; empty if there is none.
    func acceptsRaw(_ line: PastedLine, after command: String) -> Bool {
        guard let first = values.first else {
            let isList = Self.listCommands.contains(where: command.hasPrefix)
            let isStart =
                ["name", "slots", "master", "slave", "0", "peak.allocated"].contains(line.text)
                || KnownDirectives.contains(String(line.text))
            return line.tokens.count == 1 && (isList || isStart)
        }
        guard isRaw else { return false }
        guard KnownDirectives.contains(first) else { return line.tokens.count == 1 && !line.text.hasSuffix(":") }
        // A setting may be empty, or have several words; modules add names of their own.
        return values.count % 2 == 1 || line.tokens.count == 1
    }

    mutating func add(_ more: [String], isRaw: Bool = false) {
        self.isRaw = isRaw
        if values.count < Self.maxCount { values += more } else { isTruncated = true }
    }

    /// Identifies the reply from its values; nil if it is not recognized.
    func reply() -> (command: String, content: PastedReply.Content)? {
        guard values.count >= 2 else { return NestedReply.of(values).map { ($0, .detail($1)) } }
        if let role { return ("ROLE", .info(role)) }
        if values[0] == "name", values.contains("flags") { return ("SENTINEL", .sentinel(sentinel)) }
        if values.contains("nodes"), values.contains("health") { return ("CLUSTER SHARDS", .nodes(shards)) }
        if let memory { return ("MEMORY STATS", .info(memory)) }
        if let (command, reply) = NestedReply.of(values) { return (command, .detail(reply)) }
        if values[0].isNumber, values[1].isNumber {
            let list = slots
            return list.nodes.isEmpty ? nil : ("CLUSTER SLOTS", .nodes(list))
        }
        let pairs = settings
        return pairs.count * 2 < values.count ? nil : ("CONFIG GET", .config(pairs))
    }

    /// Reads the reply to SENTINEL GET-MASTER-ADDR-BY-NAME, which has only a host and a port; nil for other values.
    func address(ofMaster name: String) -> (command: String, content: PastedReply.Content)? {
        guard values.count == 2, values[1].isNumber else { return nil }
        return ("SENTINEL", .sentinel([["name": name, "ip": values[0], "port": values[1], "flags": "master"]]))
    }

    /// `slave, host, port, state, offset` or `master, offset, (host, port, offset)…` (`roleCommand`).
    private var role: [InfoText.Entry]? {
        var fields = [("role", values[0])]
        if Role(reported: values[0]) == .replica, values.count >= 4, values[2].isNumber {
            fields += [("master_host", values[1]), ("master_port", values[2])]
            // During a full sync the link is neither up nor broken.
            if values[3] != "sync" { fields.append(("master_link_status", values[3] == "connected" ? "up" : "down")) }
        } else if Role(reported: values[0]) == .master, values[1].isNumber {
            fields.append(("master_repl_offset", values[1]))
            if !isTruncated { fields.append(("connected_slaves", "\((values.count - 2) / 3)")) }
        } else {
            return nil
        }
        return fields.map { InfoText.Entry(section: "Replication", field: $0.0, value: $0.1) }
    }

    /// The fields of INFO that have the figures of MEMORY STATS.
    private static let memoryFields = [
        "peak.allocated": "used_memory_peak", "total.allocated": "used_memory",
        "startup.allocated": "used_memory_startup",
        "replication.backlog": "mem_replication_backlog", "clients.slaves": "mem_clients_slaves",
        "clients.normal": "mem_clients_normal", "cluster.links": "mem_cluster_links", "aof.buffer": "mem_aof_buffer",
        "overhead.total": "used_memory_overhead", "dataset.bytes": "used_memory_dataset",
    ]

    private var memory: [InfoText.Entry]? {
        let entries = zip(values, values.dropFirst()).compactMap { name, value in
            Self.memoryFields[name].flatMap {
                value.isNumber ? InfoText.Entry(section: "Memory", field: $0, value: value) : nil
            }
        }
        return entries.count >= 2 ? entries : nil
    }

    private var settings: [String] {
        var pairs: [String] = []
        var rest = values[...]
        while let name = rest.popFirst() {
            guard KnownDirectives.contains(name), let value = rest.first else { continue }
            // An empty value is an empty line, which may have been lost.
            let isLost = KnownDirectives.contains(value) && value.count > 8
            pairs += [name, isLost ? "" : rest.removeFirst()]
        }
        return pairs
    }

    /// Fields that Sentinels report (`addReplySentinelRedisInstance`); others may hold what somebody typed.
    private static let sentinelFields: Set<String> = [
        "name", "ip", "port", "runid", "flags", "role-reported", "quorum", "num-slaves", "num-other-sentinels",
        "down-after-milliseconds", "failover-timeout", "parallel-syncs", "config-epoch", "failover-state",
        "last-ping-reply", "last-ok-ping-reply", "s-down-time", "master-host", "master-port", "master-link-status",
        "master-link-down-time", "slave-priority", "slave-repl-offset", "last-hello-message",
    ]

    private var sentinel: [[String: String]] {
        records(startingWith: "name", fields: Self.sentinelFields, in: values[...])
    }

    private func records(
        startingWith first: String,
        fields: Set<String>,
        in values: ArraySlice<String>
    ) -> [[String: String]] {
        var records: [[String: String]] = []
        for (name, value) in zip(values, values.dropFirst()) where fields.contains(name) {
            if name == first { records.append([:]) }
            if let last = records.indices.last { records[last][name] = fields.contains(value) ? "" : value }
        }
        return records
    }

    /// `first, last, (host, port, id, metadata…)…` for each range; the master comes first.
    private var slots: NodeList {
        var nodes: [NodeID: ClusterNode] = [:]
        var range = SlotSet()
        var master = NodeID?.none
        var rest = values[...]
        while let value = rest.popFirst(), let next = rest.first {
            guard let number = Int(next) else { continue }
            rest.removeFirst()
            if value.isNumber {
                range = SlotSet(text: "\(value)-\(number)") ?? SlotSet()
                master = nil
                continue
            }
            let id = rest.first.flatMap { NodeID($0) } ?? NodeLines.id("\(value):\(number)")
            guard let id, Endpoint.validPorts.contains(number) else { continue }
            if rest.first == id.text { rest.removeFirst() }
            var node = nodes[id] ?? Self.node(id, host: value, port: number, master: master)
            if master == nil { node.slots.formUnion(range) }
            master = master ?? id
            nodes[id] = node
        }
        // Failed replicas are not listed.
        return NodeList(nodes: nodes.values.sorted { $0.id < $1.id }, isComplete: false)
    }

    /// `slots, (first, last)…, nodes, (id, …, port, …)…` for each shard.
    private var shards: NodeList {
        let fields: Set<String> = ["id", "port", "tls-port", "ip", "endpoint", "role", "health"]
        var nodes = values.split(separator: "slots").flatMap { shard -> [ClusterNode] in
            let numbers = Array(shard.prefix(while: \.isNumber))
            let slots = stride(from: 0, to: numbers.count - 1, by: 2).reduce(SlotSet()) {
                $0.union(SlotSet(text: "\(numbers[$1])-\(numbers[$1 + 1])") ?? SlotSet())
            }
            let members = records(startingWith: "id", fields: fields, in: shard)
            // A master that was replaced is still listed as one.
            let masters = members.filter { Role(reported: $0["role"]) == .master }
            let owner = (masters.first { $0["health"] == "online" } ?? masters.first)?["id"]
            return members.compactMap { member in
                guard let text = member["id"], let id = NodeLines.id(text[...]),
                    let port = (member["port"] ?? member["tls-port"]).flatMap({ UInt16($0) })
                else { return nil }
                let master = Role(reported: member["role"]) == .master ? nil : owner.flatMap { NodeLines.id($0[...]) }
                var node = Self.node(id, host: member["ip"] ?? "", port: Int(port), master: master)
                if text == owner { node.slots = slots }
                if member["health"]?.hasPrefix("fail") == true { node.flags.insert(.fail) }
                return node
            }
        }
        var owned = nodes.reduce(SlotSet()) { $0.union($1.slots) }
        // Redis 7.2.11 and 8.8.0 list the shard of a failed master without its slots; Valkey 9.1.0 lists them.
        let failed = nodes.indices.filter {
            nodes[$0].isMaster && nodes[$0].flags.contains(.fail) && nodes[$0].slots.isEmpty
        }
        if failed.count == 1, !isTruncated, !owned.isEmpty {
            nodes[failed[0]].slots = SlotSet.all.subtracting(owned)
            owned = .all
        }
        return NodeList(nodes: nodes, isComplete: !isTruncated && owned == .all && values.dropLast().last == "health")
    }

    private static func node(_ id: NodeID, host: String, port: Int, master: NodeID?) -> ClusterNode {
        var node = ClusterNode(id: id)
        let placeholder = PlaceholderHost.member(shortID: id.short)
        node.host = host.isEmpty || host == "?" ? host : Endpoint.unmaskedHost(host) ?? placeholder.text
        node.port = port
        node.flags = master == nil ? .master : .replica
        node.masterID = master
        return node
    }
}
