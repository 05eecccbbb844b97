import ClusterBus
import ClusterModel
import Facts

/// Facts derived by comparing the members' messages.
extension BusRecords {
    /// - Parameter others: events from other sources.
    func addFacts(to summary: inout TrafficSummary, origin: CaptureOrigin, with others: [(TrafficEventFact, Moment)]) {
        let numbers = clusterNumbers
        summary.busNodes = nodes.map {
            node($0.key, node: $0.value, cluster: numbers[clusters.root(of: $0.key)] ?? 1, origin: origin)
        }
        .sorted { $0.node < $1.node }
        summary.busMessages = messages.map { key, value in
            BusMessageFact(
                sender: key.sender.map { name($0) } ?? key.from.text,
                senderID: key.sender?.text,
                from: key.from.text,
                to: key.to.text,
                type: BusMessageType(rawValue: key.type).description,
                bytes: value.bytes,
                count: value.seen.count,
                firstAt: value.seen.firstAt,
                lastAt: value.seen.lastAt,
                firstFrame: value.seen.firstFrame,
                lastFrame: value.seen.lastFrame,
                stream: value.seen.stream,
                seconds: value.seen.seconds
            )
        }.sorted { ($0.sender, $0.to, $0.type) < ($1.sender, $1.to, $1.type) }
        summary.busGossip = gossip.map { key, seen in
            BusGossipFact(
                reporter: name(key.pair.reporter),
                reporterID: key.pair.reporter.text,
                subject: name(key.pair.subject),
                subjectID: key.pair.subject.text,
                state: BusNodeFlags(rawValue: key.state).asListed.description,
                count: seen.count,
                firstAt: seen.firstAt,
                lastAt: seen.lastAt,
                firstFrame: seen.firstFrame,
                lastFrame: seen.lastFrame,
                stream: seen.stream,
                seconds: seen.seconds
            )
        }.sorted { ($0.firstFrame, $0.reporter, $0.state) < ($1.firstFrame, $1.reporter, $1.state) }
        summary.busLags = lags.map { id, lag in
            BusLagFact(
                node: name(id),
                id: id.text,
                pongs: lag.count,
                mean: Double(lag.sum) / Double(max(1, lag.count)) / 1e6,
                maximum: Double(lag.maximum) / 1e6,
                maximumFrame: lag.slowest?.frame ?? 0,
                stream: Int(lag.slowest?.stream ?? 0),
                ended: origin.seconds(lag.slowest?.time ?? 0)
            )
        }.sorted { $0.node < $1.node }
        summary.busConflicts = conflicts
        summary.busCoverage = coverage
        summary.elections = timeline.elections.all.map { election($0, origin: origin) }
        summary.collisions =
            timeline.ownership.collisions
            .filter { clusters.root(of: $0.first) == clusters.root(of: $0.second) }
            .map { collision($0, origin: origin) }
            + duplicateNodes.compactMap { twin($0.key, twin: $0.value, origin: origin) }
        summary.events = (events.map { (event($0, origin: origin), $0.moment) } + others)
            .sorted { ($0.1.time, $0.1.frame, $0.0.kind) < ($1.1.time, $1.1.frame, $1.0.kind) }
            .map(\.0)
    }

    /// Rows dropped at the limit.
    var leftOut: Int { eventsLeftOut + timeline.elections.leftOut + timeline.ownership.leftOut }

    /// Members' client addresses by bus address, self-reported or from gossip.
    var members: [String: String] {
        var members: [String: String] = [:]
        for (port, id) in ports { members[port.description] = name(id) }
        for node in nodes.values where node.port != 0 {
            guard let port = node.busPort ?? Self.busPort(node.port) else { continue }
            members[NodeKey(address: node.address, port: port).text] = address(of: node)
            if !node.announcedIP.isEmpty {
                members[Endpoint(host: node.announcedIP, port: Int(port)).description] = address(of: node)
            }
        }
        return members
    }

    /// The messages of each member, by its client address.
    var messagesByMember: [String: Occurrences] {
        Dictionary(nodes.values.filter { $0.port != 0 }.map { (address(of: $0), $0.seen) }) {
            $0.lastTime > $1.lastTime ? $0 : $1
        }
    }

    /// A member's address, self-reported or from gossip; otherwise its ID prefix.
    private func name(_ id: NodeID) -> String {
        guard let node = nodes[id], node.port != 0 else { return gossipedAddresses[id] ?? id.short }
        return address(of: node)
    }

    private func address(of node: BusNode) -> String {
        node.announcedIP.isEmpty
            ? NodeKey(address: node.address, port: node.port).text
            : Endpoint(host: node.announcedIP, port: Int(node.port)).description
    }

    /// Clusters in the order of their lowest IDs.
    private var clusterNumbers: [NodeID: Int] {
        var numbers: [NodeID: Int] = [:]
        for id in nodes.keys.sorted(by: { $0.text < $1.text }) {
            let root = clusters.root(of: id)
            if numbers[root] == nil { numbers[root] = numbers.count + 1 }
        }
        return numbers
    }

    private func node(_ id: NodeID, node: BusNode, cluster: Int, origin: CaptureOrigin) -> BusNodeFact {
        let slots = timeline.ownership[id]?.slots ?? SlotSet()
        return BusNodeFact(
            node: node.port == 0 ? node.address.text : address(of: node),
            id: id.text,
            announcedIP: node.announcedIP.isEmpty ? nil : node.announcedIP,
            hostname: node.hostname.isEmpty ? nil : node.hostname,
            busPort: node.busPort.map { Int($0) },
            busVersion: Int(node.version),
            role: node.hasHeader ? node.flags.contains(.master) ? .master : .replica : nil,
            masterID: node.master?.text,
            currentEpoch: Int(clamping: node.currentEpoch),
            configEpoch: Int(clamping: node.configEpoch),
            replicationOffset: Int(clamping: node.replicationOffset),
            isClusterDown: node.hasHeader ? node.isClusterDown : nil,
            slots: slots.description,
            slotCount: slots.count,
            shardID: node.shard?.text,
            sendsExtensions: node.sendsExtensions,
            isFailed: node.isFailed,
            messages: node.seen.count,
            bytes: node.bytes,
            firstAt: node.seen.firstAt,
            lastAt: node.seen.lastAt,
            lastFrame: node.seen.lastFrame,
            host: node.address.text,
            cluster: cluster,
            epochSeconds: origin.seconds(node.epochTime),
            lastSeconds: origin.seconds(node.seen.lastTime),
            noFailover: node.hasHeader ? node.flags.contains(.nofailover) : nil
        )
    }

    private func event(_ event: BusEvent, origin: CaptureOrigin) -> TrafficEventFact {
        TrafficEventFact(
            at: CaptureTime.text(event.moment.time),
            frame: event.moment.frame,
            stream: Int(event.moment.stream),
            file: origin.file(event.moment.file),
            kind: event.kind.rawValue,
            node: name(event.node),
            subject: event.subject.map { name($0) } ?? event.peer?.text,
            epoch: event.epoch.map { Int(clamping: $0) },
            slots: event.slots?.description,
            seconds: origin.seconds(event.moment.time)
        )
    }

    private func election(_ election: BusElection, origin: CaptureOrigin) -> BusElectionFact {
        let (outcome, ended): (String, BusMoment?) =
            switch election.outcome {
            case .open: ("open", nil)
            case .won(let moment): ("won", moment)
            case .lost(let moment): ("lost", moment)
            }
        // If the capture began just before the election, some masters may not have been seen yet.
        let isKnown = election.masters.map { $0 >= election.votes.count } ?? false
        return BusElectionFact(
            node: name(election.candidate),
            id: election.candidate.text,
            epoch: Int(clamping: election.epoch),
            master: election.master.map { name($0) },
            masterID: election.master?.text,
            isManual: election.isManual,
            masterHeardAt: election.masterLastSeen.map { CaptureTime.text($0.time) },
            masterHeardFrame: election.masterLastSeen?.frame,
            askedAt: CaptureTime.text(election.firstRequest.time),
            askedFrame: election.firstRequest.frame,
            file: origin.file(Int32(election.firstRequest.file)),
            requests: election.requests,
            votes: election.votes.count,
            masters: isKnown ? election.masters : nil,
            majority: isKnown ? election.majority : nil,
            outcome: outcome,
            endedAt: ended.map { CaptureTime.text($0.time) },
            endedFrame: ended?.frame,
            seconds: ended.map { $0.seconds(since: election.firstRequest) }
        )
    }

    private func collision(_ collision: BusCollision, origin: CaptureOrigin) -> BusCollisionFact {
        let (slots, epoch): (SlotSet?, UInt64?) =
            switch collision.kind {
            case .slots(let both): (both, nil)
            case .configEpoch(let number): (nil, number)
            }
        return BusCollisionFact(
            kind: slots == nil ? "config_epoch" : "slots",
            node: name(collision.first),
            id: collision.first.text,
            otherNode: name(collision.second),
            otherID: collision.second.text,
            slots: slots?.description,
            slotCount: slots?.count,
            epoch: epoch.map { Int(clamping: $0) },
            sinceAt: CaptureTime.text(collision.since.time),
            sinceFrame: collision.since.frame,
            file: origin.file(Int32(collision.since.file)),
            untilAt: collision.until.map { CaptureTime.text($0.time) },
            untilFrame: collision.until?.frame,
            seconds: collision.until.map { $0.seconds(since: collision.since) }
        )
    }

    /// Two servers with one ID; nil for a node whose address has changed.
    private func twin(_ id: NodeID, twin: DuplicateBusNode, origin: CaptureOrigin) -> BusCollisionFact? {
        guard twin.changes >= 3 else { return nil }
        return BusCollisionFact(
            kind: "node_id",
            node: twin.addresses[0].text,
            id: id.text,
            otherNode: twin.addresses[1].text,
            otherID: id.text,
            sinceAt: CaptureTime.text(twin.since.time),
            sinceFrame: twin.since.frame,
            file: origin.file(twin.since.file)
        )
    }

    private struct Master {
        let id: NodeID
        let node: BusNode
        let slots: SlotSet
    }

    private var masters: [Master] {
        nodes.compactMap { id, node in
            guard node.hasHeader, node.flags.contains(.master), let slots = timeline.ownership[id]?.slots,
                !slots.isEmpty
            else { return nil }
            return Master(id: id, node: node, slots: slots)
        }.sorted { $0.id.text < $1.id.text }
    }

    private func union(_ masters: [Master]) -> SlotSet { masters.reduce(into: SlotSet()) { $0.formUnion($1.slots) } }

    /// Pairs of masters that claim the same slots at the same time, at the end.
    private var conflicts: [BusSlotClaimFact] {
        let masters = masters
        // A large cluster has a hundred masters, so search for pairs only if some slot is claimed twice.
        guard masters.reduce(0, { $0 + $1.slots.count }) > union(masters).count else { return [] }
        var list: [BusSlotClaimFact] = []
        for (index, first) in masters.enumerated() {
            for second in masters[(index + 1)...] {
                let both = first.slots.intersection(second.slots)
                let begin = max(first.node.mapTime, second.node.mapTime)
                let end = min(first.node.seen.lastTime, second.node.seen.lastTime)
                guard !both.isEmpty, end > begin, clusters.root(of: first.id) == clusters.root(of: second.id)
                else { continue }
                list.append(
                    BusSlotClaimFact(
                        first: name(first.id),
                        second: name(second.id),
                        slots: both.description,
                        slotCount: both.count,
                        firstEpoch: Int(clamping: first.node.configEpoch),
                        secondEpoch: Int(clamping: second.node.configEpoch),
                        frame: min(first.node.seen.lastFrame, second.node.seen.lastFrame),
                        seconds: CaptureTime.seconds(from: begin, to: end)
                    )
                )
            }
        }
        return list
    }

    /// Slot coverage by masters that have not failed; nil if no full header was captured.
    private var coverage: BusCoverageFact? {
        guard nodes.contains(where: { $0.value.hasHeader }) else { return nil }
        let alive = masters.filter { !$0.node.isFailed }
        let missing = SlotSet.all.subtracting(union(alive))
        return BusCoverageFact(
            missing: missing.description,
            missingCount: missing.count,
            masters: alive.count,
            unheard: namedMasters.count { nodes[$0]?.hasHeader != true },
            frame: alive.map(\.node.seen.lastFrame).max() ?? 0
        )
    }
}
