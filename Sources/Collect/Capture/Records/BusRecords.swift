import ClusterBus
import ClusterModel

/// What is known of a member of the cluster from its own messages.
struct BusNode {
    var address: IPAddress
    var port: UInt16 = 0
    var announcedIP = ""
    var busPort: UInt16?
    var version: UInt16 = 0
    var flags = BusNodeFlags()
    var master: NodeID?
    var currentEpoch: UInt64 = 0
    var configEpoch: UInt64 = 0
    var replicationOffset: UInt64 = 0
    var isClusterDown = false
    var sendsExtensions = false
    var seen = Occurrences()
    var bytes = 0
    /// Complete headers were seen, so flags, state and slots are known.
    var hasHeader = false
    /// Currently marked as failed by the majority.
    var isFailed = false
    var hostname = ""
    var shard: NodeID?
    /// When its current epoch was last seen to change, and its first message if it never did.
    var epochTime: UInt64 = 0
    /// Like `epochTime`, for the node's slots.
    var mapTime: UInt64 = 0
    /// Where it last replied: the host that it listens on, and its stream position there.
    var listener: (host: IPAddress, end: UInt32)?
}

/// Another server that uses a node's ID.
struct DuplicateBusNode {
    /// The client addresses of both servers.
    let addresses: [NodeKey]
    let since: Moment
    /// How often the sender switched between the two.
    ///
    /// A node that was given a new address changes once.
    var changes = 1
}

/// Cluster state and events, as observed on all bus connections.
struct BusRecords {
    private static let limit = 20_000
    private static let eventLimit = 5_000
    /// Gossip flags that mark a node as unhealthy.
    private static let unhealthyFlags: BusNodeFlags = [.pfail, .fail, .handshake, .noaddr, .meet]

    struct MessageKey: Hashable {
        let sender: NodeID?
        let from: IPAddress
        let to: IPAddress
        let type: UInt16
    }

    struct Pair: Hashable {
        let reporter: NodeID
        let subject: NodeID
    }

    struct GossipKey: Hashable {
        let pair: Pair
        let state: UInt16
    }

    /// How long a member took to reply.
    struct Lag {
        var count = 0
        var sum: UInt64 = 0
        var maximum: UInt64 = 0
        var slowest: Moment?
    }

    /// A broadcast, which is counted once.
    private struct Reported: Hashable {
        let kind: BusEvent.Kind
        let node: NodeID
        let number: UInt64
    }

    private(set) var nodes: [NodeID: BusNode] = [:]
    /// Elections, and who claims which slots with which epoch.
    private(set) var timeline = BusTimeline()
    private(set) var messages: [MessageKey: (seen: Occurrences, bytes: Int)] = [:]
    private(set) var messageCount = 0
    /// Truncated or wrong-length messages.
    var damaged = 0
    private(set) var gossip: [GossipKey: Occurrences] = [:]
    /// The flags that each reporter last gossiped about an unhealthy node.
    private var lastGossipFlags: [Pair: BusNodeFlags] = [:]
    private(set) var events: [BusEvent] = []
    private(set) var eventsLeftOut = 0
    private var reported: Set<Reported> = []
    private(set) var lags: [NodeID: Lag] = [:]
    /// Masters that other nodes gossip about and do not consider failed.
    private(set) var namedMasters: Set<NodeID> = []
    /// Members reported as unhealthy, by bus address: they may send nothing themselves.
    private(set) var ports: [Endpoint: NodeID] = [:]
    /// Client addresses of silent members, from gossip.
    private(set) var gossipedAddresses: [NodeID: String] = [:]
    /// Client addresses of the senders of messages whose header is truncated.
    private(set) var truncatedSenders: Set<NodeKey> = []
    private(set) var clusters = BusClusters()
    private(set) var duplicateNodes: [NodeID: DuplicateBusNode] = [:]
    /// A limit was reached, so some numbers are too small.
    private(set) var isIncomplete = false

    // MARK: Messages

    mutating func count(
        _ message: BusMessageView,
        by sender: NodeID?,
        from: IPAddress,
        to: IPAddress,
        at moment: Moment
    ) {
        messageCount += 1
        if moment.isTruncated, !message.envelope.isLight, message.header == nil, truncatedSenders.count < Self.limit {
            truncatedSenders.insert(NodeKey(address: from, port: message.envelope.port))
        }
        let key = MessageKey(sender: sender, from: from, to: to, type: message.type.rawValue)
        guard messages.count < Self.limit || messages[key] != nil else { return isIncomplete = true }
        messages[key, default: (Occurrences(), 0)].seen.add(moment)
        messages[key]?.bytes += message.envelope.length
    }

    /// Returns whether this node can be tracked within the limit; marks the records incomplete if not.
    mutating func canTrack(_ id: NodeID) -> Bool {
        if nodes[id] != nil || nodes.count < Self.limit { return true }
        isIncomplete = true
        return false
    }

    /// - Parameter hasMet: a MEET came on this connection.
    mutating func note(_ message: BusMessageView, place: BusMessageContext, hasMet: Bool) {
        guard let sender = message.sender else { return }
        let old = nodes[place.id]
        var node = old ?? BusNode(address: place.from)
        node.seen.add(place.moment)
        node.bytes += message.envelope.length
        if old == nil || node.currentEpoch < sender.currentEpoch { node.epochTime = place.moment.time }
        if old == nil { clusters.noteSender(place.id) }
        if let header = message.header { noteDuplicateNode(header, of: &node, place: place) }
        if let partner = place.partner { join(partner, place: place, isMeeting: hasMet) }
        let news = timeline.note(message, to: place.partner, at: place.busMoment)
        guard !news.isStale else {
            nodes[place.id] = node
            noteElections(news, place: place)
            return noteMessage(message, place: place)
        }
        if old == nil || news.change != nil { node.mapTime = place.moment.time }
        node.address = place.from
        node.version = message.envelope.version
        node.currentEpoch = max(node.currentEpoch, sender.currentEpoch)
        node.configEpoch = sender.configEpoch
        node.replicationOffset = sender.replicationOffset
        if let header = message.header {
            node.hasHeader = true
            node.port = header.port
            node.busPort = header.busPort
            node.announcedIP = header.announcedIP ?? ""
            node.flags = header.flags
            node.master = header.master
            node.isClusterDown = header.isClusterDown
            node.sendsExtensions = node.sendsExtensions || header.extensionCount > 0
        }
        for entry in message.extensions {
            switch entry {
            case .hostname(let name): node.hostname = name
            case .shard(let shard): node.shard = shard
            case .forgotten(let forgotten?, _):
                if markReported(.forgotten, node: forgotten, number: 0) {
                    add(place.event(.forgotten, about: forgotten))
                }
            default: break
            }
        }
        if let old { noteState(from: old, to: &node, place: place) }
        nodes[place.id] = node
        if let change = news.change { noteChange(change, master: node.master, place: place) }
        noteElections(news, place: place)
        noteMessage(message, place: place)
        for entry in message.gossip { noteGossip(entry, place: place) }
    }

    mutating func note(lag: UInt64, of id: NodeID, at moment: Moment) {
        guard lags.count < Self.limit || lags[id] != nil else { return }
        var all = lags[id] ?? Lag()
        all.count += 1
        all.sum += lag
        if lag >= all.maximum {
            all.maximum = lag
            all.slowest = moment
        }
        lags[id] = all
    }

    /// Checks whether the sender is at the node's previous address.
    private mutating func noteDuplicateNode(_ header: BusHeader, of node: inout BusNode, place: BusMessageContext) {
        let old = node.listener
        let end = place.moment.end
        let busPort = header.busPort ?? Self.busPort(header.port)
        let isListening = place.end.port == busPort
        if isListening { node.listener = (place.from, end) }
        let hasOtherPort = node.hasHeader && node.port != header.port
        // The same bytes from two addresses are one message, seen on both sides of a NAT.
        let hasOtherHost = isListening && old.map { $0.host != place.from && $0.end != end } == true
        guard hasOtherPort || hasOtherHost else { return }
        guard duplicateNodes[place.id] == nil else {
            duplicateNodes[place.id]?.changes += 1
            return
        }
        guard duplicateNodes.count < Self.limit else { return }
        let before = NodeKey(address: hasOtherHost ? old?.host ?? place.from : node.address, port: node.port)
        let now = NodeKey(address: place.from, port: header.port)
        duplicateNodes[place.id] = DuplicateBusNode(addresses: [before, now], since: place.moment)
    }

    // MARK: Events

    private mutating func add(_ event: BusEvent) {
        guard events.count < Self.eventLimit else {
            eventsLeftOut += 1
            return
        }
        events.append(event)
    }

    /// Marks a broadcast as reported; returns false if it already was, or if the limit is reached.
    private mutating func markReported(_ kind: BusEvent.Kind, node: NodeID, number: UInt64) -> Bool {
        reported.count < Self.limit && reported.insert(Reported(kind: kind, node: node, number: number)).inserted
    }

    /// Nodes that talk to each other share a cluster; records when a MEET merges two.
    private mutating func join(_ partner: NodeID, place: BusMessageContext, isMeeting: Bool) {
        let isMerger =
            isMeeting && clusters.senderCount(inClusterOf: place.id) >= 2
            && clusters.senderCount(inClusterOf: partner) >= 2
        guard clusters.join(partner, with: place.id), isMerger else { return }
        add(place.event(.clustersJoined, by: partner, about: place.id))
    }

    /// Compares a member's reported state with its previous one.
    private mutating func noteState(from old: BusNode, to new: inout BusNode, place: BusMessageContext) {
        guard old.hasHeader, new.hasHeader else { return }
        if old.isFailed {
            new.isFailed = false
            add(place.event(.back))
        }
        if old.isClusterDown != new.isClusterDown { add(place.event(new.isClusterDown ? .down : .up)) }
    }

    /// Compares a member's claim with its previous one.
    private mutating func noteChange(_ change: BusClaimChange, master: NodeID?, place: BusMessageContext) {
        guard let old = change.old else { return }
        let new = change.new
        if old.isMaster != new.isMaster {
            let other = new.isMaster ? change.previousOwners.first : master
            add(place.event(new.isMaster ? .promoted : .demoted, about: other, epoch: new.configEpoch))
        }
        // A replica repeats its master's slots and epoch.
        guard new.isMaster else { return }
        if !change.gained.isEmpty {
            let owner = change.previousOwners.count == 1 ? change.previousOwners.first : nil
            add(place.event(.slotsGained, about: owner, epoch: new.configEpoch, slots: change.gained))
        }
        if !change.lost.isEmpty { add(place.event(.slotsLost, epoch: new.configEpoch, slots: change.lost)) }
        if old.isMaster, old.configEpoch != new.configEpoch { add(place.event(.epoch, epoch: new.configEpoch)) }
    }

    private mutating func noteElections(_ news: BusChanges, place: BusMessageContext) {
        if let index = news.startedElection {
            let election = timeline.elections.all[index]
            let kind: BusEvent.Kind = election.isManual ? .manual : .election
            add(place.event(kind, about: election.master, epoch: election.epoch))
        }
        if let index = news.votedElection {
            let election = timeline.elections.all[index]
            add(place.event(.vote, about: election.candidate, epoch: election.epoch))
        } else if news.isStrayVote, let epoch = nodes[place.id]?.currentEpoch,
            markReported(.vote, node: place.id, number: epoch)
        {
            add(place.event(.vote, to: place.to, epoch: epoch))
        }
        for index in news.decidedElections {
            let election = timeline.elections.all[index]
            guard case .lost = election.outcome else { continue }
            add(place.event(.electionLost, by: election.candidate, about: election.master, epoch: election.epoch))
        }
    }

    /// Records the event that the message itself represents.
    private mutating func noteMessage(_ message: BusMessageView, place: BusMessageContext) {
        switch message.type {
        case .fail: if let failed = message.failed { noteFailed(failed, place: place) }
        case .update:
            guard let update = message.update, let owner = update.owner,
                markReported(.update, node: owner, number: update.configEpoch)
            else { return }
            let slots = message.updateSlotMap?.slots
            add(place.event(.update, about: owner, epoch: update.configEpoch, slots: slots))
        case .meet:
            if markReported(.meet, node: place.id, number: place.to.low ^ place.to.high) {
                add(place.event(.meet, to: place.to))
            }
        default: break
        }
    }

    private mutating func noteFailed(_ failed: NodeID, place: BusMessageContext) {
        let node = nodes[failed]
        guard node?.isFailed != true else { return }
        if let node {
            let last = Moment(
                time: node.seen.lastTime,
                frame: node.seen.lastFrame,
                stream: UInt32(node.seen.stream),
                file: node.seen.file
            )
            add(BusEvent(kind: .lastHeard, moment: last, node: failed, epoch: node.configEpoch))
            nodes[failed]?.isFailed = true
        } else if !markReported(.fail, node: failed, number: 0) {
            return
        }
        add(place.event(.fail, about: failed, epoch: node?.configEpoch))
    }

    /// Records one gossip entry.
    private mutating func noteGossip(_ entry: BusGossip, place: BusMessageContext) {
        guard let subject = entry.id else { return }
        clusters.join(place.id, with: subject)
        if nodes[subject] == nil, !entry.ip.isEmpty, entry.port != 0, gossipedAddresses.count < Self.limit {
            gossipedAddresses[subject] = Endpoint(host: entry.ip, port: Int(entry.port)).description
        }
        let state = entry.flags.intersection(Self.unhealthyFlags)
        if entry.flags.contains(.master), !entry.flags.contains(.fail), namedMasters.count < Self.limit {
            namedMasters.insert(subject)
        }
        let pair = Pair(reporter: place.id, subject: subject)
        if state.isEmpty {
            guard !lastGossipFlags.isEmpty, let old = lastGossipFlags.removeValue(forKey: pair) else { return }
            if old.contains(.pfail) || old.contains(.fail) { add(place.event(.pfailWithdrawn, about: subject)) }
            return
        }
        guard gossip.count < Self.limit else { return isIncomplete = true }
        gossip[GossipKey(pair: pair, state: state.rawValue), default: Occurrences()].add(place.moment)
        if let port = entry.busPort ?? Self.busPort(entry.port), port != 0, ports.count < Self.limit {
            ports[Endpoint(host: entry.ip, port: Int(port))] = subject
        }
        let old = lastGossipFlags.updateValue(state, forKey: pair) ?? []
        if state.contains(.fail), !old.contains(.fail) {
            noteFailed(subject, place: place)
        } else if state.contains(.pfail), !old.contains(.pfail), !old.contains(.fail) {
            add(place.event(.pfail, about: subject))
        }
    }

    /// The usual bus port of a client port; nil if there is no such port.
    static func busPort(_ port: UInt16) -> UInt16? { port < 55_536 ? port + 10_000 : nil }
}

/// A cluster event.
struct BusEvent {
    enum Kind: String {
        case pfail, fail, pfailWithdrawn = "pfail_withdrawn", back, election, vote, promoted, demoted, update
        case electionLost = "election_lost"
        case slotsGained = "slots_gained"
        case slotsLost = "slots_lost"
        case down = "cluster_down"
        case up = "cluster_up"
        case meet, forgotten, manual = "manual_failover"
        case epoch = "config_epoch"
        case lastHeard = "last_heard"
        case clustersJoined = "clusters_joined"
    }

    let kind: Kind
    let moment: Moment
    /// The node that reports or causes the event.
    let node: NodeID
    /// The node that the event is about.
    var subject: NodeID?
    /// The receiver's address, if the message does not identify a subject.
    var peer: IPAddress?
    var epoch: UInt64?
    var slots: SlotSet?
}

extension BusMessageContext {
    /// - Parameter node: the acting node; the sender by default.
    fileprivate func event(
        _ kind: BusEvent.Kind,
        by node: NodeID? = nil,
        about subject: NodeID? = nil,
        to peer: IPAddress? = nil,
        epoch: UInt64? = nil,
        slots: SlotSet? = nil
    ) -> BusEvent {
        BusEvent(kind: kind, moment: moment, node: node ?? id, subject: subject, peer: peer, epoch: epoch, slots: slots)
    }
}
