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
    /// The number of packets at the start of a connection that are used to confirm its virtual network (VNI).
    private static let confirmingPackets = 4

    private var flows = FlowTable()
    private var aliases = FlowAliases()
    private var zones = AddressZones()
    private(set) var reassembly = Reassembly()
    var records: TrafficRecords
    private var quality = QualityCounters()
    /// The TCP segment of the current packet.
    private var segment = Segment()
    private var flowCount: UInt32 = 0
    /// The number of the next packet's connection, if the engine does not get all connections of the capture.
    var assignedStream: UInt32?

    init(keepsUserData: Bool = false, listing: RequestListing? = nil) {
        records = TrafficRecords(keepsUserData: keepsUserData, listing: listing)
    }

    // MARK: Packets

    /// Finds the connection of the next packet, and passes its TCP segment on unless that is a duplicate.
    @inline(__always)
    mutating func consume(_ packet: borrowing Packet) {
        quality.count(packet)
        let outcome = segment.read(packet)
        guard case .segment = outcome else { return quality.countSkipped(outcome, at: packet.time) }

        // Both directions have the same key. Its initializer sets the direction of this segment.
        var direction = 0
        let key = FlowKey(segment, direction: &direction)
        var flow: UnsafeMutablePointer<Flow>
        if let known = flows.find(key), !known.isReopened(by: segment, direction: direction) {
            flow = known
        } else {
            (flow, direction) = findAliasOrBegin(key, direction: direction, packet: packet)
        }
        noteSender(flow, direction: direction)

        let isNew = flow.filters[direction].passes(&segment, at: packet.time)
        guard isNew || isDuplicateNeeded(flow, direction: direction) else {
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
        consumeSegment(flow, direction: direction, at: packet.time, frame: frame)
    }

    /// Passes the segment to its open connection.
    @inline(__always)
    private mutating func consumeSegment(
        _ flow: UnsafeMutablePointer<Flow>,
        direction: Int,
        at time: UInt64,
        frame: Int
    ) {
        flow.pointee.packets &+= 1
        flow.pointee.lastTime = time
        flow.pointee.lastFrame = frame
        if segment.isControl { return consumeControlSegment(flow, direction: direction, at: time, frame: frame) }
        if case .other = flow.pointee.kind { return }
        let hasEnded = reassembly.consume(
            &segment,
            flow: flow,
            direction: direction,
            at: time,
            frame: frame,
            into: &records
        )
        if hasEnded { close(flow) }
    }

    /// Processes a SYN, FIN or RST.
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
            let isAccepted = segment.flags & Segment.ack != 0
            if isAccepted { records.outages.noteAccept(flow.pointee.address(direction), at: time, frame: frame) }
            return
        }
        flow.end(by: segment, direction: direction, at: time, into: &records)
        if segment.isReset { return close(flow) }
        let hasEnded = reassembly.consume(
            &segment,
            flow: flow,
            direction: direction,
            at: time,
            frame: frame,
            into: &records
        )
        if hasEnded { close(flow) }
    }

    /// Counts a packet of a closed connection, and checks whether it shows that a RST was forged.
    @inline(never)
    private mutating func consumeAfterEnd(_ flow: UnsafeMutablePointer<Flow>, direction: Int) {
        quality.account(1, of: flow)
        if !segment.isControl { flow.receiveAfterEnd(direction, into: &records) }
    }

    /// Whether an apparent duplicate is still needed: it was reordered, or another vantage point missed it.
    @inline(never)
    private func isDuplicateNeeded(_ flow: UnsafeMutablePointer<Flow>, direction: Int) -> Bool {
        guard !flow.pointee.isClosed, flow.pointee.kind != .other else { return false }
        return Reassembly.lacks(segment, flow: flow, direction: direction)
    }

    // MARK: Addresses

    /// Learns what the segment shows about the address and the network of its sender.
    @inline(__always)
    private mutating func noteSender(_ flow: UnsafeMutablePointer<Flow>, direction: Int) {
        if flow.pointee.packets < Self.confirmingPackets { confirmNetwork(flow, direction: direction) }
        if case .unknown = flow.pointee.kind { correctSender(flow, direction: direction) }
        aliases.remember(segment, flow: flow, direction: direction)
    }

    /// Confirms the segment's network if the opposite direction uses it too.
    @inline(never)
    private mutating func confirmNetwork(_ flow: UnsafeMutablePointer<Flow>, direction: Int) {
        if flow.pointee.sender(direction ^ 1).network == segment.network { zones.confirm(segment.network) }
    }

    /// Takes the sender's address from the segment if it was captured closer to the sender than all earlier ones.
    ///
    /// Each router lowers the hop limit, so the packet with the highest one is the least likely to have passed a NAT.
    @inline(never)
    private mutating func correctSender(_ flow: UnsafeMutablePointer<Flow>, direction: Int) {
        guard segment.hopLimit > flow.pointee.sender(direction).hopLimit else { return }
        let address = zones.address(segment.source, in: segment.network, isSender: true)
        let end = NodeKey(address: address, port: segment.sourcePort)
        flow.pointee.setSender(
            direction,
            to: Flow.Sender(end: end, hopLimit: segment.hopLimit, network: segment.network)
        )
    }

    // MARK: Connections

    /// The connection of a segment whose key is unknown, or is used again by a new connection.
    ///
    /// Any previous connection with the key is closed. The result is a connection that is known under another key, as
    /// on the other side of a NAT, or else a new one.
    @inline(never)
    private mutating func findAliasOrBegin(_ key: FlowKey, direction: Int, packet: Packet) -> FlowAliases.Match {
        if let previous = flows.find(key) {
            close(previous)
            flows.remove(previous)
        }
        if let alias = aliases.find(segment, key: key, direction: direction, in: flows) {
            zones.join(key.network, with: alias.flow.pointee.key.network)
            return alias
        }
        return (begin(key, direction: direction, packet: packet), direction)
    }

    /// Adds a connection that begins with the current segment.
    private mutating func begin(_ key: FlowKey, direction: Int, packet: Packet) -> UnsafeMutablePointer<Flow> {
        if flowCount == 0 { records.start = packet.time }
        let source = NodeKey(
            address: zones.address(segment.source, in: key.network, isSender: true),
            port: segment.sourcePort
        )
        let destination = NodeKey(
            address: zones.address(segment.destination, in: key.network, isSender: false),
            port: segment.destinationPort
        )
        // The sender of direction 0 comes first.
        let ends = direction == 0 ? (source, destination) : (destination, source)
        let stream = assignedStream ?? flowCount
        flowCount &+= 1
        return flows.insert(
            Flow(key: key, ends: ends, stream: stream, time: packet.time, frame: packet.frame, file: packet.file)
        )
    }

    /// Begins another attempt to connect, because the SYN of a closed connection was sent again.
    ///
    /// `segment` is that SYN, decoded from `packet`. The key of the connection also tells its direction.
    @inline(never)
    private mutating func reopen(_ closed: UnsafeMutablePointer<Flow>, packet: Packet) -> FlowAliases.Match {
        flows.remove(closed)
        var direction = 0
        let key = FlowKey(segment, direction: &direction)
        let flow = begin(key, direction: direction, packet: packet)
        noteSender(flow, direction: direction)
        // The new filter must see the SYN to recognize its duplicates.
        _ = flow.filters[direction].passes(&segment, at: packet.time)
        return (flow, direction)
    }

    /// Records a finished connection and frees its buffers.
    private mutating func close(_ flow: UnsafeMutablePointer<Flow>, atEndOfCapture: Bool = false) {
        guard !flow.pointee.isClosed else { return }
        reassembly.discardUndelivered(flow, at: atEndOfCapture ? quality.lastTime : flow.pointee.lastTime)
        reassembly.deliverHeld(flow, givesUp: true, records: &records)

        // The held segments may have contained the last FIN.
        let endedOpen = atEndOfCapture && !Reassembly.isFinished(flow)
        flow.close(endedOpen: endedOpen, at: endedOpen ? quality.lastTime : flow.pointee.lastTime, into: &records)
        quality.account(flow.pointee.packets, of: flow)
        flows.retire(flow)
    }

    /// Closes and records the connections that are still open at the end of the capture.
    mutating func finish() {
        for flow in flows.open { close(flow, atEndOfCapture: true) }
        records.listing?.flush()
    }

    // MARK: Summary

    /// Converts the records to facts, and removes those of services other than Redis.
    func summary(files: [CaptureFile], isComplete: Bool, isRenumbered: Bool = false) -> TrafficSummary {
        var qualityFact = quality.fact(records, files: files, isComplete: isComplete)
        qualityFact.tunnels = tunnelNames
        qualityFact.isRenumbered = isRenumbered
        var summary = TrafficSummary(files: files, quality: qualityFact)
        summary.truncatedKinds = records.flows.totals.truncatedKinds

        let origin = CaptureOrigin(start: quality.firstTime, files: files.map(\.name))
        records.clients.addFacts(to: &summary, origin: origin)
        let members = clusterMembers(in: summary)
        records.flows.addFacts(to: &summary, origin: origin, members: members)
        var outages = records.outages
        outages.noteBusMessages(records.bus.messagesByMember, members: members)
        summary.outages = outages.facts(origin, until: quality.lastTime, members: members)
        summary.resyncs = records.replication.resyncs.map(\.fact)

        var otherEvents = records.replication.events(origin)
        otherEvents += outages.events(origin, members: members)
        otherEvents += records.clients.sentinels.events(origin)
        records.bus.addFacts(to: &summary, origin: origin, with: otherEvents)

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

    /// The kinds of tunnels in the capture, separated by commas; nil if there was none.
    private var tunnelNames: String? {
        let tunnels = Tunnel.Kind.allCases.filter { segment.tunnels & $0.rawValue != 0 }
        return tunnels.isEmpty ? nil : tunnels.map(\.name).joined(separator: ", ")
    }

    /// The client addresses of cluster nodes, by the addresses of their bus ports.
    ///
    /// A node that is known only from redirections, slot maps or truncated bus messages gets the default bus port.
    private func clusterMembers(in summary: TrafficSummary) -> [String: String] {
        var members = records.bus.members
        var mentioned = Set(summary.redirects.map(\.target))
        mentioned.formUnion(summary.slotMaps.compactMap(\.target))
        mentioned.formUnion(records.bus.truncatedSenders.map(\.text))
        let clientAddresses = mentioned.union(members.values)
        let addressesWithoutBusPort = mentioned.subtracting(members.values)

        for address in addressesWithoutBusPort {
            guard let node = Endpoint(address) else { continue }
            let busAddress = Endpoint(host: node.host, port: node.port + NodePorts.busOffset).description
            let isUnused = members[busAddress] == nil && !clientAddresses.contains(busAddress)
            if isUnused { members[busAddress] = address }
        }
        return members
    }
}
