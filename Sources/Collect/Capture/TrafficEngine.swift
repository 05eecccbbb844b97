import ClusterModel
import Facts

/// Reads packets one by one, finds the connection of each, and hands its bytes to the session that understands them.
///
///     packet ── Segment ── Flow ── DuplicateFilter ── Reassembly ──► session ──► TrafficRecords ──► facts
///
/// Memory is bounded by the connections that are open at the same time, never by the length of the capture: values of a
/// known length are skipped, buffering is limited, tables have limits and report when they are full.
///
/// All state of the inner loop is plain memory: no references, no existentials, no arrays of arrays.
struct TrafficEngine: ~Copyable {
    private var flows = FlowTable()
    private var aliases = FlowAliases()
    private var zones = AddressZones()
    private(set) var reassembly = Reassembly()
    var records: TrafficRecords
    private var quality = QualityCounters()
    private var segment = Segment()
    private var streams: UInt32 = 0
    /// The number of the next packet's connection, if the engine does not get all connections of the capture.
    var assignedStream: UInt32?

    init(keepsUserData: Bool = false, listing: RequestListing? = nil) {
        records = TrafficRecords(keepsUserData: keepsUserData, listing: listing)
    }

    /// Processes the next packet.
    @inline(__always)
    mutating func consume(_ packet: borrowing Packet) {
        quality.count(packet)
        let outcome = segment.read(packet)
        guard outcome == .segment else { return quality.countSkipped(outcome, at: packet.time) }
        var direction = 0
        let key = FlowKey(segment, direction: &direction)
        var flow: UnsafeMutablePointer<Flow>
        if let known = flows.find(key), !known.isReopened(by: segment, direction: direction) {
            flow = known
        } else {
            (flow, direction) = findOrBegin(key, direction: direction, packet: packet)
        }
        if flow.pointee.kind == .unknown || flow.pointee.packets < 4 { noteSender(flow, direction: direction) }
        aliases.remember(segment, flow: flow, direction: direction)
        guard flow.filters[direction].passes(&segment, at: packet.time) || isMissing(flow, direction: direction) else {
            flow.directions[direction].duplicates &+= 1
            return quality.countDuplicate()
        }
        quality.note(packet.time)
        let frame = packet.frame
        records.timing.series.update(at: packet.time) { $0.lastFrame = frame }
        if flow.pointee.isClosed {
            guard segment.isOpening else { return consumeAfterEnd(flow, direction: direction) }
            (flow, direction) = reopen(flow, packet: packet)
        }
        flow.pointee.packets &+= 1
        flow.pointee.lastTime = packet.time
        flow.pointee.lastFrame = packet.frame
        if segment.flags & (Segment.syn | Segment.fin | Segment.rst) != 0 {
            return consumeControlSegment(flow, direction: direction, at: packet.time, frame: packet.frame)
        }
        if flow.pointee.kind == .other { return }
        if reassembly.consume(
            &segment,
            flow: flow,
            direction: direction,
            at: packet.time,
            frame: packet.frame,
            into: &records
        ) {
            close(flow)
        }
    }

    /// The connection of a segment whose key is unknown, or is used again.
    @inline(never)
    private mutating func findOrBegin(_ key: FlowKey, direction: Int, packet: Packet) -> FlowAliases.Match {
        if let old = flows.find(key) {
            close(old)
            flows.remove(old)
        }
        guard let match = aliases.find(segment, key: key, direction: direction, in: flows) else {
            return (begin(key, direction: direction, packet: packet), direction)
        }
        zones.join(key.network, with: match.flow.pointee.key.network)
        return match
    }

    private mutating func begin(_ key: FlowKey, direction: Int, packet: Packet) -> UnsafeMutablePointer<Flow> {
        if streams == 0 { records.start = packet.time }
        let source = NodeKey(
            address: zones.address(segment.source, in: key.network, isSender: true),
            port: segment.sourcePort
        )
        let target = NodeKey(
            address: zones.address(segment.destination, in: key.network, isSender: false),
            port: segment.destinationPort
        )
        let ends = direction == 0 ? (source, target) : (target, source)
        defer { streams &+= 1 }
        let stream = assignedStream ?? streams
        return flows.insert(
            Flow(key: key, ends: ends, stream: stream, time: packet.time, frame: packet.frame, file: packet.file)
        )
    }

    /// The SYN of a closed connection was sent again: that is another attempt.
    @inline(never)
    private mutating func reopen(_ old: UnsafeMutablePointer<Flow>, packet: Packet) -> FlowAliases.Match {
        flows.remove(old)
        var direction = 0
        let key = FlowKey(segment, direction: &direction)
        let flow = begin(key, direction: direction, packet: packet)
        noteSender(flow, direction: direction)
        aliases.remember(segment, flow: flow, direction: direction)
        _ = flow.filters[direction].passes(&segment, at: packet.time)
        return (flow, direction)
    }

    /// Until a session has begun, a packet captured closer to its sender may correct the address.
    @inline(never)
    private mutating func noteSender(_ flow: UnsafeMutablePointer<Flow>, direction: Int) {
        if flow.pointee.packets < 4, flow.pointee.sender(direction ^ 1).network == segment.network {
            zones.confirm(segment.network)
        }
        guard flow.pointee.kind == .unknown, segment.hopLimit > flow.pointee.sender(direction).hopLimit else { return }
        let end = NodeKey(
            address: zones.address(segment.source, in: segment.network, isSender: true),
            port: segment.sourcePort
        )
        flow.pointee.setSender(
            direction,
            to: Flow.Sender(end: end, hopLimit: segment.hopLimit, network: segment.network)
        )
    }

    /// Whether an apparent duplicate is still needed: it was reordered, or another vantage point missed it.
    @inline(never)
    private func isMissing(_ flow: UnsafeMutablePointer<Flow>, direction: Int) -> Bool {
        !flow.pointee.isClosed && flow.pointee.kind != .other
            && Reassembly.lacks(segment, flow: flow, direction: direction)
    }

    @inline(never)
    private mutating func consumeAfterEnd(_ flow: UnsafeMutablePointer<Flow>, direction: Int) {
        quality.account(1, of: flow)
        if segment.flags & (Segment.syn | Segment.fin | Segment.rst) == 0 {
            flow.receiveAfterEnd(direction, into: &records)
        }
    }

    /// SYN, FIN or RST.
    @inline(never)
    private mutating func consumeControlSegment(
        _ flow: UnsafeMutablePointer<Flow>,
        direction: Int,
        at time: UInt64,
        frame: Int
    ) {
        if segment.flags & Segment.syn != 0 {
            // Data in a SYN (fast open) is not read.
            reassembly.open(segment, flow: flow, direction: direction, at: time)
            if segment.flags & Segment.ack != 0 {
                records.outages.noteAccept(flow.pointee.address(direction), at: time, frame: frame)
            }
            return
        }
        let isReset = segment.flags & Segment.rst != 0
        flow.end(by: segment, direction: direction, at: time, into: &records)
        if isReset
            || reassembly.consume(&segment, flow: flow, direction: direction, at: time, frame: frame, into: &records)
        {
            close(flow)
        }
    }

    /// Records a finished connection and frees its buffers.
    private mutating func close(_ flow: UnsafeMutablePointer<Flow>, endedOpen: Bool = false) {
        guard !flow.pointee.isClosed else { return }
        reassembly.discardUndelivered(flow, at: endedOpen ? quality.lastTime : flow.pointee.lastTime)
        reassembly.deliverHeld(flow, givesUp: true, records: &records)
        let isOpen = endedOpen && !Reassembly.isFinished(flow)
        flow.close(endedOpen: isOpen, at: isOpen ? quality.lastTime : flow.pointee.lastTime, into: &records)
        quality.account(flow.pointee.packets, of: flow)
        flows.retire(flow)
    }

    /// Closes and records the connections that are still open at the end of the capture.
    mutating func finish() {
        for flow in flows.open { close(flow, endedOpen: true) }
        records.listing?.flush()
    }

    /// Summarizes all packets.
    func summary(files: [CaptureFile], isComplete: Bool, isRenumbered: Bool = false) -> TrafficSummary {
        let origin = CaptureOrigin(start: quality.firstTime, files: files.map(\.name))
        var fact = quality.fact(records, files: files, isComplete: isComplete)
        let tunnels = Tunnel.Kind.allCases.filter { segment.tunnels & $0.rawValue != 0 }
        fact.tunnels = tunnels.isEmpty ? nil : tunnels.map(\.name).joined(separator: ", ")
        fact.isRenumbered = isRenumbered
        var summary = TrafficSummary(files: files, quality: fact)
        summary.truncatedKinds = records.flows.totals.truncatedKinds
        records.clients.addFacts(to: &summary, origin: origin)
        let targets = summary.redirects.map(\.target) + summary.slotMaps.compactMap(\.target)
        let members = members(named: targets + records.bus.truncatedSenders.map(\.text))
        records.flows.addFacts(to: &summary, origin: origin, members: members)
        summary.outages = records.outages.facts(origin, until: quality.lastTime, members: members)
        summary.resyncs = records.replication.resyncs.map(\.fact)
        records.bus.addFacts(
            to: &summary,
            origin: origin,
            with: records.replication.events(origin) + records.outages.events(origin, members: members)
                + records.clients.sentinels.events(origin)
        )
        let redis = RedisAddresses(summary, members: members)
        summary.removeOtherServices(keeping: redis)
        records.timing.addFacts(
            to: &summary,
            origin: origin,
            until: quality.lastTime,
            servesClients: redis.isClientPort
        )
        return summary
    }

    /// Client addresses of members by the address of their bus port.
    ///
    /// - Parameter targets: client addresses of nodes; those without a complete bus header get the default bus port.
    private func members(named targets: [String]) -> [String: String] {
        var members = records.bus.members
        let known = Set(members.values).union(targets)
        for target in Set(targets).subtracting(members.values) {
            guard let node = Endpoint(target) else { continue }
            let bus = Endpoint(host: node.host, port: node.port + 10_000).description
            if members[bus] == nil, !known.contains(bus) { members[bus] = target }
        }
        return members
    }
}
