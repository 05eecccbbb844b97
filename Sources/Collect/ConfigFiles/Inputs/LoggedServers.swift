import ClusterModel
import Facts

/// The servers whose logs were supplied, named consistently with the other inputs.
struct LoggedServers: Sendable {
    struct Log: Sendable {
        /// The inputs that contain the log, with the newest part last.
        let sources: [String]
        let label: String?
        let text: String
        let summary: LogSummary
        var name: Endpoint?

        var source: String { sources.last ?? "" }
        var node: NodeName { NodeName(name?.description ?? PlaceholderHost.unnamed.text) }

        /// Whether both are parts of one server's log, as after rotation.
        fileprivate func continues(_ earlier: Log) -> Bool {
            guard let start = summary.start, let end = earlier.summary.end, label == earlier.label,
                text != earlier.text,
                (end.clock, end.millisecond) <= (start.clock, start.millisecond)
            else { return false }
            if let port = summary.identity.port, let earlierPort = earlier.summary.identity.port, port != earlierPort {
                return false
            }
            if let id = summary.identity.id, earlier.summary.identity.id == id { return true }
            // In containers, all servers have the same few process IDs.
            if let id = summary.processID, id > 100, id == earlier.summary.processID { return true }
            return stem != nil && stem == earlier.stem
        }

        /// The path up to `.log`; parts within one file are separated only by the output of a start script.
        private var stem: Substring? {
            guard let mark = source.ranges(of: ".log").last, !source[mark.upperBound...].contains("/") else {
                return nil
            }
            return source[..<mark.upperBound]
        }
    }

    private(set) var logs: [Log] = []
    private var addresses: [NodeID: Endpoint] = [:]

    /// - Parameter servers: those whose replies were pasted.
    init(_ pastes: [(name: String, paste: Paste)], beside servers: [PastedServer]) {
        let parts = pastes.flatMap { name, paste in
            paste.logs.map { log in
                let text = log.text
                return Log(sources: [name], label: log.speaker.label, text: text, summary: LogSummary(text))
            }
        }
        logs = Self.joined(parts)
        for log in logs { addresses.merge(log.summary.identity.addresses) { $1 } }
        for line in servers.flatMap({ $0.lists.values.flatMap(\.nodes) }) {
            addresses[line.id] = line.endpoint ?? addresses[line.id]
        }
        for place in logs.indices { name(place, as: address(of: logs[place], beside: servers)) }
        // The comparison is quadratic, and a port can't identify one server among hundreds.
        for place in logs.indices where logs[place].name == nil && logs.count < 200 {
            name(place, as: addressByPort(of: logs[place]))
        }
        for place in logs.indices where logs[place].name == nil {
            let taken = Set(logs.compactMap(\.name) + servers.map(\.name))
            logs[place].name = PastedServer.unused(ownName(of: logs[place]), taken: taken)
        }
    }

    private static func joined(_ parts: [Log]) -> [Log] {
        var groups: [[Log]] = []
        func start(of summary: LogSummary) -> Int { summary.start?.clock ?? 0 }
        for part in parts.sorted(by: { start(of: $0.summary) < start(of: $1.summary) }) {
            if let place = groups.firstIndex(where: { $0.last.map(part.continues) == true }) {
                groups[place].append(part)
            } else {
                groups.append([part])
            }
        }
        return groups.map { parts in
            guard parts.count > 1 else { return parts[0] }
            let text = parts.map(\.text).joined(separator: "\n")
            return Log(sources: parts.map(\.source), label: parts[0].label, text: text, summary: LogSummary(text))
        }
    }

    private mutating func name(_ place: Int, as address: Endpoint?) {
        if !logs.contains(where: { $0.name == address }) { logs[place].name = address }
    }

    /// Finds the address of a log's server by its IDs or its container name.
    private func address(of log: Log, beside servers: [PastedServer]) -> Endpoint? {
        let identity = log.summary.identity
        let others = Set(identity.ids.compactMap { addresses[$0] }).subtracting(identity.peers)
        return identity.id.flatMap { addresses[$0] }
            ?? servers.first { log.label != nil && $0.speaker.label == log.label }?.name
            ?? Array(others).only
    }

    /// The address in other logs that has this server's port, if the match is unambiguous.
    private func addressByPort(of log: Log) -> Endpoint? {
        let identity = log.summary.identity
        let mentioned = Set(logs.flatMap(\.summary.identity.peers)).subtracting(identity.peers)
            .subtracting(logs.compactMap(\.name)).filter { identity.port == nil || $0.port == identity.port }
        let own = mentioned.filter { $0.host == identity.host || $0.host.prefix { $0 != "." } == log.label?[...] }
        if own.count == 1 { return own.first }
        let rivals = logs.count { $0.name == nil && $0.summary.identity.port == identity.port }
        return identity.port != nil && identity.host == nil && mentioned.count == 1 && rivals == 1
            ? mentioned.first : nil
    }

    private func ownName(of log: Log) -> Endpoint {
        let identity = log.summary.identity
        let host = log.label ?? (identity.port == nil ? nil : identity.host) ?? placeholder(for: log)
        return Endpoint(host: host, port: identity.port ?? 0)
    }

    /// A name that tells the servers of several logs apart: `server-of-a` for `a.log`.
    ///
    /// The name includes the directory if another log has the same file name.
    private func placeholder(for log: Log) -> String {
        let path = log.source.split(separator: "/")
        guard logs.contains(where: { $0.source != log.source }),
            ![InputFact.standardInput, InputFact.messageName].contains(log.source), !log.source.hasPrefix("/dev/")
        else {
            return PlaceholderHost.unnamed.text
        }
        let isShared = logs.contains { $0.source != log.source && $0.source.split(separator: "/").last == path.last }
        let name = path.suffix(isShared ? 2 : 1).joined(separator: "-").replacing(/[^A-Za-z0-9._-]+/, with: "_")
        let host = PlaceholderHost.serverOfLog(name.replacing(/\.(log|txt)$/, with: ""))
        return Endpoint.plainHost(host.text) ?? PlaceholderHost.unnamed.text
    }

    /// The faults at the end of a log, with names in place of node IDs.
    ///
    /// - Parameter viewed: the nodes in pasted cluster views, which are more informative than a log.
    func faults(of log: Log, except viewed: Set<NodeID>) -> [ReportedFaultFact] {
        (log.summary.faults + cycle(of: log)).compactMap { fault in
            var fact = ReportedFaultFact(fault, of: log.node.text, source: log.source)
            if fact.kind == StatedFault.Kind.followsReplica.rawValue, fact.peer == log.node.text {
                fact.kind = StatedFault.Kind.followsItself.rawValue
            }
            if fault.kind == LogEventKind.clusterFail.rawValue, let id = fault.peer.flatMap({ NodeID($0) }) {
                fact.peer = name(of: id) ?? NodeName(withoutAddress: id).text
            }
            guard let id = fault.node.flatMap({ NodeID($0) }) else { return fact }
            let own = logs.first { $0.summary.identity.ids.contains(id) }?.summary
            guard !viewed.contains(id), own?.faults.contains(where: { $0.peer == id.text }) != true else { return nil }
            fact.node = name(of: id).map(NodeName.init) ?? NodeName(withoutAddress: id)
            if let own, own.identity.id != id {
                fact.kind = StatedFault.Kind.idReplaced.rawValue
                fact.peer = id.text
            } else if own?.identity.isReplica == true, fact.kind == StatedFault.Kind.masterFailed.rawValue {
                fact.kind = StatedFault.Kind.replicaFailed.rawValue
            }
            return fact
        }
    }

    /// Detects two servers that replicate from each other, which takes both logs because neither shows an error.
    private func cycle(of log: Log) -> [StatedFault] {
        guard let master = log.summary.master, master != log.name, let other = logs.first(where: { $0.name == master }),
            other.summary.master == log.name, let end = log.summary.end, let otherEnd = other.summary.end,
            abs(end.clock - otherEnd.clock) < 600, let line = log.summary[.connecting]
        else { return [] }
        return [StatedFault(.followsReplica, peer: master.description, text: line.text)]
    }

    /// Returns the entry with its node ID resolved to a node name.
    func named(_ entry: LogEntryFact) -> LogEntryFact {
        guard entry.role != .sentinel, let id = entry.peer.flatMap({ NodeID($0) }) else { return entry }
        var entry = entry
        entry.peer = name(of: id) ?? entry.peer
        entry.text = entry.text.replacing(/([0-9a-f]{40})( \([^ ]*\))?/) { match in
            NodeID(match.1).flatMap(name) ?? String(match.0)
        }
        return entry
    }

    private func name(of id: NodeID) -> String? {
        logs.first { $0.summary.identity.ids.contains(id) }?.node.text ?? addresses[id]?.description
    }
}
