/// The host of each shard's master, and the hosts that could take that role.
struct MasterPlacement {
    struct Shard {
        var host: String
        /// The hosts of the nodes that may be the master.
        let candidates: [String]
    }

    private(set) var shards: [Shard]

    /// Moves masters until their numbers per host are as even as the candidates allow.
    mutating func balance() {
        // Each round lowers the sum of the squared counts, so the loop ends.
        while true {
            let byHost = Dictionary(grouping: shards.indices) { shards[$0].host }
            let hosts = byHost.sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }.map(\.key)
            guard let moves = hosts.lazy.compactMap({ [self] in movesToUnload(for: $0, shardsByHost: byHost) }).first
            else {
                return
            }
            for (shard, host) in moves { shards[shard].host = host }
        }
    }

    /// The shortest chain of moves that ends on a host with at least two fewer masters; new hosts by shard index.
    ///
    /// One failover may not be enough: if each host has its neighbour's replicas, every master must shift by one host.
    private func movesToUnload(for start: String, shardsByHost: [String: [Int]]) -> [Int: String]? {
        let limit = shardsByHost[start, default: []].count - 2
        var queue: ArraySlice<(host: String, moves: [Int: String])> = [(start, [:])]
        var visited: Set = [start]
        while let (host, moves) = queue.popFirst() {
            let own = shardsByHost[host, default: []]
            if own.count <= limit { return moves }
            for shard in own {
                for next in shards[shard].candidates where visited.insert(next).inserted {
                    queue.append((next, moves.merging([shard: next]) { $1 }))
                }
            }
        }
        return nil
    }
}
