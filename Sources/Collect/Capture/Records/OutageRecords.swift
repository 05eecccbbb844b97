import Facts

/// Process outages: a server drops all connections at once, refuses new ones, then accepts them again.
struct OutageRecords {
    /// What is known of one port.
    private struct Port {
        /// The latest burst of connections that it closed.
        var lastServerClose: UInt64 = 0
        var hangUps = 0
        var requests = 0
        /// When it last accepted a connection.
        var accepted: UInt64 = 0
        /// When it last replied to a client.
        var lastReply: UInt64 = 0
        /// The index of its latest outage.
        var outage: Int?
    }

    private struct Outage {
        let server: NodeKey
        var began: UInt64
        var ended: UInt64 = 0
        var lastFrame = 0
        let wasUp: Bool
        var attempts = 0
        var connections = 0
        var requests = 0
        let first: Moment
        var lastRefusal: UInt64 = 0
        /// Some connections were refused while others worked, which points to a firewall.
        var isPartial = false
    }

    private static let limit = 4096
    /// Connections that end within this time count as one burst, in nanoseconds.
    private static let burstWindow: UInt64 = 200_000_000

    private var ports: [NodeKey: Port] = [:]
    private var outages: [Outage] = []

    var isFull: Bool { max(ports.count, outages.count) >= Self.limit }

    /// The server ended a connection.
    mutating func noteServerClose(_ server: NodeKey, at time: UInt64, requests: Int) {
        guard ports.count < Self.limit || ports[server] != nil else { return }
        var port = ports[server] ?? Port()
        if let number = port.outage, outages[number].ended == 0 {
            // A connection that the server dropped with the others, but that its client closed later.
            guard outages[number].wasUp, time < outages[number].began + Self.burstWindow else { return }
            outages[number].connections += 1
            outages[number].requests += requests
            return
        }
        if time > port.lastServerClose + Self.burstWindow {
            port.hangUps = 0
            port.requests = 0
        }
        port.hangUps += 1
        port.requests += requests
        port.lastServerClose = max(time, port.lastServerClose)
        ports[server] = port
    }

    /// A connection was refused.
    mutating func noteRefusal(_ server: NodeKey, attempt: Moment, at time: UInt64) {
        guard ports.count < Self.limit || ports[server] != nil else { return }
        var port = ports[server] ?? Port()
        if let number = port.outage, outages[number].ended == 0 {
            outages[number].attempts += 1
            outages[number].lastRefusal = max(time, outages[number].lastRefusal)
            return
        }
        let wasUp = port.hangUps > 0 && port.lastServerClose >= port.accepted
        if let number = port.outage, !wasUp, time < outages[number].ended + Self.burstWindow {
            outages[number].isPartial = true
            outages[number].ended = 0
            outages[number].attempts += 1
            return
        }
        guard outages.count < Self.limit else { return }
        var outage = Outage(server: server, began: wasUp ? port.lastServerClose : time, wasUp: wasUp, first: attempt)
        outage.attempts = 1
        outage.connections = wasUp ? port.hangUps : 0
        outage.requests = wasUp ? port.requests : 0
        port.outage = outages.count
        port.hangUps = 0
        outages.append(outage)
        ports[server] = port
    }

    /// A connection was accepted.
    mutating func noteAccept(_ server: NodeKey, at time: UInt64, frame: Int) {
        guard ports.count < Self.limit || ports[server] != nil else { return }
        ports[server, default: Port()].accepted = time
        guard let number = ports[server]?.outage, outages[number].ended == 0 else { return }
        outages[number].ended = time
        outages[number].lastFrame = frame
    }

    /// Marks outages as partial if a connection kept working through them, from `start` to `end`.
    mutating func noteWorkingConnection(_ server: NodeKey, from start: UInt64, to end: UInt64) {
        guard ports.count < Self.limit || ports[server] != nil else { return }
        if end > ports[server, default: Port()].lastReply { ports[server, default: Port()].lastReply = end }
        guard ports[server]?.outage != nil else { return }
        for number in outages.indices where outages[number].server == server {
            let refusal = outages[number].first.time
            if start < refusal, end > refusal + Self.burstWindow { outages[number].isPartial = true }
        }
    }

    /// Marks the outages of a node as partial if it dropped no connection, and sent bus messages while it refused others.
    ///
    /// Its peers then connect to a wrong port, or through a firewall.
    mutating func noteBusMessages(_ sent: [String: Occurrences], members: [String: String]) {
        for (number, outage) in outages.enumerated() where !outage.wasUp && outage.ended == 0 {
            guard let messages = sent[members[outage.server.text] ?? outage.server.text] else { continue }
            let overlaps =
                messages.firstTime < outage.lastRefusal && messages.lastTime > outage.began + Self.burstWindow
            if overlaps { outages[number].isPartial = true }
        }
    }

    /// Whether the port replied to a client after this time, and never refused a connection.
    private func serves(_ node: String, after time: UInt64) -> Bool {
        ports.contains { address, port in
            port.outage == nil && port.lastReply > time + Self.burstWindow && address.text == node
        }
    }

    /// The outages, with those of a node's client port and bus port merged.
    private func merged(_ members: [String: String]) -> [(node: String, outage: Outage)] {
        var all: [(node: String, outage: Outage)] = []
        for outage in outages.sorted(by: { $0.began < $1.began }) where !outage.isPartial {
            let node = members[outage.server.text] ?? outage.server.text
            // A node that keeps serving clients is running, so only a firewall can refuse connections to its bus port.
            if node != outage.server.text, outage.ended == 0, serves(node, after: outage.first.time) { continue }
            let same = all.lastIndex { known in
                known.node == node && (known.outage.ended == 0 || known.outage.ended + Self.burstWindow > outage.began)
            }
            guard let same else {
                all.append((node, outage))
                continue
            }
            all[same].outage.attempts += outage.attempts
            all[same].outage.connections += outage.connections
            all[same].outage.requests += outage.requests
            if outage.ended > all[same].outage.ended {
                all[same].outage.ended = outage.ended
                all[same].outage.lastFrame = outage.lastFrame
            }
        }
        return all
    }

    /// - Parameter members: client addresses of members by the address of their bus port.
    func facts(_ origin: CaptureOrigin, until end: UInt64, members: [String: String]) -> [TrafficOutageFact] {
        merged(members).map { node, outage in
            let isOver = outage.ended > 0
            return TrafficOutageFact(
                node: node,
                beganAt: CaptureTime.text(outage.began),
                endedAt: isOver ? CaptureTime.text(outage.ended) : nil,
                began: origin.seconds(outage.began),
                ended: isOver ? origin.seconds(outage.ended) : nil,
                seconds: CaptureTime.seconds(from: outage.began, to: isOver ? outage.ended : end),
                wasUp: outage.wasUp,
                attempts: outage.attempts,
                connections: outage.connections,
                requests: outage.requests,
                frame: outage.first.frame,
                stream: Int(outage.first.stream)
            )
        }
    }

    /// The start and end of each outage, as timeline events.
    func events(_ origin: CaptureOrigin, members: [String: String]) -> [(TrafficEventFact, Moment)] {
        merged(members).flatMap { node, outage in
            [("server_down", outage.began), ("server_up", outage.ended)].filter { $0.1 > 0 }.map { kind, time in
                var moment = outage.first
                moment.time = time
                if kind == "server_up" { moment.frame = outage.lastFrame }
                let event = TrafficEventFact(
                    at: CaptureTime.text(time),
                    frame: moment.frame,
                    stream: Int(moment.stream),
                    file: origin.file(moment.file),
                    kind: kind,
                    node: node,
                    seconds: origin.seconds(time)
                )
                return (event, moment)
            }
        }
    }
}
