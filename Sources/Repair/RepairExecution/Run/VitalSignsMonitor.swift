import ClusterModel
import Deployment
import Examination
import Facts
import Gate
import Platform
import RESP
import Samples

/// Watches the vital signs of a cluster while it is repaired: as they are before the first step, and after each one.
actor VitalSignsMonitor {
    /// Roughly how many nodes are asked for CLUSTER NODES, whose reply grows with the cluster.
    private static let observerCount = 16
    /// Larger clusters are checked only after risky steps: each check takes as long as a step.
    private static let smallClusterLimit = 100
    /// How long gossip, links and elections may take to recover.
    private static let timeout: Duration = .seconds(15)

    private let connections: RepairConnections
    private let nodes: [NodeName]
    /// Names of nodes by the address that the cluster has for them.
    private let names: [NodeName: NodeName]
    private var last: VitalSigns?
    private var knownKeys: [NodeName: KnownKeys] = [:]
    /// These masters are not asked again, because each refusal would be counted in their ACL LOG.
    private var unsampledMasters: Set<NodeName> = []

    init(connections: RepairConnections, examination: Examination) {
        let answered = examination.sample.nodes.filter { $0.state == .answered }
        self.connections = connections
        nodes = answered.map(\.name).sorted()
        names = Dictionary(answered.map { ($0.nodes?.myself?.endpoint.map(NodeName.init) ?? $0.name, $0.name) }) { $1 }
    }

    /// Records the baseline that no step may worsen.
    func recordBaseline() async {
        if last == nil { await setBaseline(measure()) }
    }

    private func setBaseline(_ signs: VitalSigns) async {
        last = signs
        last?.slotKeys = [:]
        knownKeys = [:]
        await withTaskGroup(of: (NodeName, KnownKeys?).self) { [connections] group in
            for (name, node) in signs.nodes where node.isMaster && node.isServing && !unsampledMasters.contains(name) {
                guard let database = node.largestDatabase else { continue }
                let router: KnownKeys.Router = { signs.master(of: $0, formerly: name) }
                group.addTask {
                    (name, await KnownKeys(of: name, database: database, router: router, connections: connections))
                }
            }
            for await (name, keys) in group {
                knownKeys[name] = keys
                if keys == nil { unsampledMasters.insert(name) }
            }
        }
    }

    private func lookUpKnownKeys(in signs: VitalSigns) async -> [NodeName: VitalSigns.KeyLookup] {
        await withTaskGroup(of: (NodeName, VitalSigns.KeyLookup).self) { group in
            for (name, keys) in knownKeys {
                group.addTask { (name, await keys.lookUp { signs.master(of: $0, formerly: name) }) }
            }
            var lookups: [NodeName: VitalSigns.KeyLookup] = [:]
            for await (name, lookup) in group { lookups[name] = lookup }
            return lookups
        }
    }

    /// Adds the keys of the slots that are about to move to the baseline.
    func extendBaseline(for move: SlotMove) async {
        let counts = await slotKeys(move)
        last?.slotKeys = counts
    }

    /// The key count of each migrating slot on both masters combined; empty if either count is unavailable.
    private func slotKeys(_ move: SlotMove?) async -> [Int: Int] {
        guard let move, move.kind == .slots else { return [:] }
        let slots = Array(move.slots)
        do {
            let source = try await connections.keyCounts(in: slots, at: move.source.node, lane: .vitalSigns)
            let target = try await connections.keyCounts(in: slots, at: move.target.node, lane: .vitalSigns)
            return Dictionary(uniqueKeysWithValues: zip(slots, zip(source, target).map { $0.plus($1) }))
        } catch {
            Warnings.report("the key counts of the migrated slots can't be verified", error: error)
            return [:]
        }
    }

    /// Waits until the cluster is as healthy as before the step.
    ///
    /// - Returns: what is still worse; empty if nothing is.
    func regressions(after action: Action, isRisky: Bool, except expected: Set<VitalSigns.Sign>, merged: Int = 0) async
        -> [Regression]
    {
        guard let before = last, nodes.count <= Self.smallClusterLimit || isRisky else { return [] }
        let move: SlotMove? = if case .move(let move) = action { move } else { nil }
        let deadline = connections.clock.now + Self.timeout
        while true {
            // The counters are read last, so that they cover every deletion that the counts show.
            let counts = await slotKeys(move)
            var now = await measure()
            let lookups = expected.contains(.keys) ? [:] : await lookUpKnownKeys(in: now)
            if lookups.values.contains(where: { !$0.slotsOfMissingKeys.isEmpty }) { now = await measure() }
            now.lookups = lookups
            now.slotKeys = counts
            let regressions = now.regressions(since: before, except: expected, merged: merged)
            if regressions.isEmpty {
                if !expected.contains(.keys), now.hasUnverifiedKeys(since: before, merged: merged) {
                    Warnings.report(
                        "rcdoctor can't verify that no key was lost, because clients deleted an unknown number of "
                            + "keys while the plan ran"
                    )
                }
                await setBaseline(now)
                return []
            }
            // After cancellation gossip has had no time to settle, so the result is inconclusive.
            if Task.isCancelled { return [] }
            guard connections.clock.now < deadline else { return regressions }
            await connections.clock.wait(for: .milliseconds(200))
        }
    }

    // MARK: - One scan

    private func measure() async -> VitalSigns {
        var signs = VitalSigns()
        var maps: [NodeName: ClusterNodes] = [:]
        let distance = max(1, nodes.count / Self.observerCount)
        await withTaskGroup(of: (NodeName, VitalSigns.Node?, ClusterNodes?).self) { group in
            for (index, node) in nodes.enumerated() {
                let observes = index.isMultiple(of: distance)
                group.addTask { await self.ask(node, observes: observes) }
            }
            for await (name, node, map) in group {
                signs.nodes[name] = node
                maps[name] = map
            }
        }
        for (node, map) in maps {
            signs.known[node] = Set(map.nodes.filter { $0.flags.isDisjoint(with: [.handshake]) }.map(\.id))
        }
        for (name, node) in signs.nodes where node.isMaster {
            guard let id = node.id, let map = maps[name] ?? maps.values.first else { continue }
            signs.nodes[name]?.slots = map[id]?.slots ?? SlotSet()
        }
        let refusing = Set(signs.nodes.filter { !$1.isServing }.keys)
        signs.served = await served(maps, refusing: refusing)
        return signs
    }

    private func ask(_ node: NodeName, observes: Bool) async -> (NodeName, VitalSigns.Node?, ClusterNodes?) {
        let sections = ["keyspace", "replication", "stats", "commandstats"].map { RESPCommand("INFO", .text($0)) }
        let own = sections + [RESPCommand("CLUSTER", "MYID"), RESPCommand("CLUSTER", "INFO")]
        let queries = own + (observes ? [RESPCommand("CLUSTER", "NODES")] : [])
        let replies = try? await connections.sendAll(queries, to: node, lane: .vitalSigns, within: .seconds(2))
        guard let replies, replies[0].string != nil else { return (node, nil, nil) }
        let info = InfoText(replies[..<sections.count].compactMap(\.string).joined(separator: "\n"))
        let replication = ReplicationInfo(info)
        var sign = VitalSigns.Node()
        sign.id = replies[sections.count].string.flatMap { NodeID($0) }
        sign.isServing = replies[sections.count + 1].string.map { ClusterInfo.parse($0).state == "ok" } ?? true
        sign.isMaster = replication?.role == .master
        // A large full sync is slow, but will end in a working link.
        sign.linkIsUp = replication?.linkStatus == .up || replication?.isReceivingSync == true
        sign.keys = info.databases.values.reduce(0) { $0.plus($1) }
        sign.largestDatabase = info.databases.filter { $1 > 0 }.max { $0.value < $1.value }?.key
        sign.losses = KeyRemovalCounters(info)
        return (node, sign, observes ? replies.last?.string.map { ClusterNodes.parse($0) } : nil)
    }

    // MARK: - The clients' view

    private struct NodeQuery: Hashable {
        let address: NodeName
        let slot: Int
    }

    /// Follows each slot map as a client would, and requests a key in each slot range.
    private func served(_ maps: [NodeName: ClusterNodes], refusing: Set<NodeName>) async -> [NodeName: SlotSet] {
        var ranges: [NodeName: [(query: NodeQuery, slots: ClosedRange<Int>)]] = [:]
        for (node, map) in maps {
            ranges[node] = map.nodes.filter { $0.isMaster && $0.flags.isDisjoint(with: [.fail, .pfail, .noaddr]) }
                .flatMap { owner in
                    let advertised = owner.endpoint.map(NodeName.init) ?? node
                    let address = owner.isMyself ? node : names[advertised] ?? advertised
                    return owner.slots.ranges.map { (NodeQuery(address: address, slot: $0.lowerBound), $0) }
                }
        }
        let answered = await answered(
            Set(ranges.values.joined().map(\.query).filter { !refusing.contains($0.address) })
        )
        return ranges.mapValues { SlotSet($0.filter { answered.contains($0.query) }.map(\.slots)) }
    }

    /// Which requests are served, directly or after following MOVED.
    private func answered(_ queries: Set<NodeQuery>) async -> Set<NodeQuery> {
        let replies = await ask(queries)
        var answered: Set<NodeQuery> = []
        var moved: [NodeQuery: NodeQuery] = [:]
        for (query, reply) in replies {
            guard let error = reply.error else {
                answered.insert(query)
                continue
            }
            switch error.kind {
            case .moved(let advertised):
                moved[query] = NodeQuery(address: names[NodeName(advertised)] ?? NodeName(advertised), slot: query.slot)
            case .clusterDown, .loading, .masterDown, .busy, .notAuthenticated: continue
            // ASK counts as served; so does an error because the user may not read keys.
            default: answered.insert(query)
            }
        }
        let second = await ask(Set(moved.values))
        for (query, other) in moved where second[other].map({ $0.error == nil }) == true {
            answered.insert(query)
        }
        return answered
    }

    private func ask(_ queries: Set<NodeQuery>) async -> [NodeQuery: RESPValue] {
        await withTaskGroup(of: [(NodeQuery, RESPValue)].self) { group in
            for (address, queries) in Dictionary(grouping: queries, by: \.address) {
                group.addTask {
                    // MEMORY USAGE counts as neither a keyspace hit nor a miss.
                    let commands = queries.map { RESPCommand("MEMORY", "USAGE", .bytes(HashSlot.key(in: $0.slot))) }
                    let replies = try? await self.connections.sendAll(
                        commands,
                        to: address,
                        lane: .vitalSigns,
                        within: .seconds(1)
                    )
                    return Array(zip(queries, replies ?? []))
                }
            }
            var all: [NodeQuery: RESPValue] = [:]
            for await part in group { all.merge(part) { $1 } }
            return all
        }
    }
}
