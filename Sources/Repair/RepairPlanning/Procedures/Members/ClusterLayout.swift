import ClusterModel

/// Assigns masters, their replicas and their slots.
///
/// Hosts are used round-robin, so that masters are spread over the hosts and no replica sits on its master's host where
/// possible. One replica for each master if there are enough nodes; a third master comes before a first replica.
struct ClusterLayout {
    struct Shard {
        let master: Endpoint
        let slots: ClosedRange<Int>
    }

    let nodes: [Endpoint]
    let shards: [Shard]
    let replicas: [(replica: Endpoint, master: Endpoint)]

    init(_ endpoints: [Endpoint], masterCount: Int? = nil) {
        let order = Self.interleaved(endpoints)
        nodes = order
        let masterCount = masterCount ?? Self.masterCount(for: order)
        let masters = Array(order.prefix(masterCount))
        let share = Double(HashSlot.count) / Double(max(1, masterCount))
        shards = masters.enumerated().map { index, master in
            let first = Int((Double(index) * share).rounded())
            let last = index == masterCount - 1 ? HashSlot.count - 1 : Int((Double(index + 1) * share).rounded()) - 1
            return Shard(master: master, slots: first...last)
        }
        replicas = Self.assign(Array(order.dropFirst(masterCount)), to: masters.sorted(), host: \.host) { _ in 0 }
    }

    /// Half of the nodes, or fewer if one host would then have half of the masters, whose loss prevents any failover.
    private static func masterCount(for order: [Endpoint]) -> Int {
        let least = min(3, order.count)
        let usual = max(least, order.count / 2)
        return (least...usual).last { count in
            Dictionary(grouping: order.prefix(count), by: \.host).values.allSatisfy { $0.count * 2 < count }
        } ?? usual
    }

    /// Orders endpoints round-robin by host, and by port within each host.
    private static func interleaved(_ endpoints: [Endpoint]) -> [Endpoint] {
        var hosts = Dictionary(grouping: endpoints.sorted(), by: \.host)
        var order: [Endpoint] = []
        while order.count < endpoints.count {
            for host in hosts.keys.sorted() {
                guard let next = hosts[host]?.first else { continue }
                order.append(next)
                hosts[host]?.removeFirst()
            }
        }
        return order
    }

    /// Each replica goes to the master with the fewest replicas, on another host if possible.
    ///
    /// - Parameter coverage: how well a master is replicated already; each further replica adds 2.
    static func assign<Node>(_ replicas: [Node], to masters: [Node], host: (Node) -> String, coverage: (Node) -> Int)
        -> [(replica: Node, master: Node)]
    {
        var coverages = masters.map(coverage)
        var pairs: [(replica: Node, master: Node)] = []
        for replica in replicas {
            func rank(_ index: Int) -> (Int, Int) { (coverages[index], host(masters[index]) == host(replica) ? 1 : 0) }
            guard let best = masters.indices.min(by: { rank($0) < rank($1) }) else { continue }
            coverages[best] += 2
            pairs.append((replica, masters[best]))
        }
        // Pairs swap their masters until no replica shares its master's host, as far as possible.
        for index in pairs.indices where host(pairs[index].replica) == host(pairs[index].master) {
            let shared = host(pairs[index].master)
            guard let partner = pairs.firstIndex(where: { host($0.replica) != shared && host($0.master) != shared })
            else { continue }
            (pairs[index].master, pairs[partner].master) = (pairs[partner].master, pairs[index].master)
        }
        return pairs
    }
}
