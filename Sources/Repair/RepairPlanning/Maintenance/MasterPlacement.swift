/// The place of each shard's master, and the places that could take that role.
struct MasterPlacement {
    struct Place: Hashable, Comparable {
        let host: String
        /// The availability zone, or whatever else several hosts may lose together.
        let zone: String

        static func < (left: Place, right: Place) -> Bool { (left.host, left.zone) < (right.host, right.zone) }
    }

    struct Shard {
        var place: Place
        /// The places of the nodes that may be the master.
        let candidates: [Place]
    }

    private(set) var shards: [Shard]

    /// Moves masters until their numbers per host, and then per zone, are as even as the candidates allow.
    mutating func balance() {
        // Each round lowers the sum of the squared counts of the hosts, or else that of the zones, so the loop ends.
        while let moves = nextMoves {
            for (shard, place) in moves { shards[shard].place = place }
        }
    }

    /// The moves that unload the fullest place that can be unloaded; new places by shard index.
    private var nextMoves: [Int: Place]? {
        let byPlace = Dictionary(grouping: shards.indices) { shards[$0].place }
        let places = byPlace.sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }.map(\.key)
        let hosts = MasterCounts(of: shards.map(\.place.host))
        let zones = MasterCounts(of: shards.map(\.place.zone))
        for start in places {
            let moves = shortestChain(from: start, shardsByPlace: byPlace) { end in
                let hostGain = hosts.gain(ofMoveFrom: start.host, to: end.host)
                return hostGain > 0 || hostGain == 0 && zones.gain(ofMoveFrom: start.zone, to: end.zone) > 0
            }
            if let moves { return moves }
        }
        return nil
    }

    /// The shortest chain of moves that ends in a better place for one master.
    ///
    /// One failover may not be enough: if each host has its neighbour's replicas, every master must shift by one host.
    private func shortestChain(from start: Place, shardsByPlace: [Place: [Int]], isBetter: (Place) -> Bool) -> [Int:
        Place]?
    {
        var queue: ArraySlice<(place: Place, moves: [Int: Place])> = [(start, [:])]
        var visited: Set = [start]
        while let (place, moves) = queue.popFirst() {
            if isBetter(place) { return moves }
            for shard in shardsByPlace[place, default: []] {
                for next in shards[shard].candidates where visited.insert(next).inserted {
                    queue.append((next, moves.merging([shard: next]) { $1 }))
                }
            }
        }
        return nil
    }
}

/// The number of masters on each host, or in each zone.
private struct MasterCounts {
    private let counts: [String: Int]

    init(of domains: [String]) { counts = domains.reduce(into: [:]) { $0[$1, default: 0] += 1 } }

    /// Positive if moving one master makes the numbers more even, and negative if it makes them less even.
    func gain(ofMoveFrom start: String, to end: String) -> Int {
        start == end ? 0 : counts[start, default: 0] - counts[end, default: 0] - 1
    }
}
