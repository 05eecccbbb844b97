import ClusterModel

/// Places large slots so that the fullest master holds as little as a bounded search finds, and few of them move.
struct HeavySlotPlacement {
    struct Item {
        let weight: Int
        let owner: Int
    }

    /// How many placements a search may take back.
    private static let maxRetries = 3000

    /// Sorted by weight, heaviest first.
    let items: [Item]
    /// The masters that may get items.
    let masters: [Int]
    /// The data of each master before any slot moves, including that of its light slots.
    let presentLoads: [Int]

    /// The owner of each item, under the lowest capacity from `share` upwards that fits them all.
    func owners(near share: Int) -> [Int] {
        var capacity = max(share, items.first?.weight ?? 0)
        while true {
            capacity = capacity.plus(capacity / 64 + 1)
            if let owners = search(capacity, prefersOwner: true) ?? search(capacity, prefersOwner: false) {
                return owners
            }
        }
    }

    /// A depth-first search; nil if it finds no placement within the capacity.
    private func search(_ capacity: Int, prefersOwner: Bool) -> [Int]? {
        var placed = presentLoads.map { _ in 0 }
        var expected = presentLoads
        // The masters that are left to try for each item so far; the first one has the item.
        var path: [ArraySlice<Int>] = []
        var retries = 0

        func book(_ item: Item, on master: Int, sign: Int) {
            placed[master] += sign * item.weight
            expected[master] += sign * item.weight
            expected[item.owner] -= sign * item.weight
        }
        func candidates(for item: Item) -> ArraySlice<Int> {
            func rank(_ master: Int) -> (Int, Int) {
                let isForeign = master == item.owner ? 0 : 1
                return prefersOwner ? (isForeign, expected[master]) : (placed[master], isForeign)
            }
            // If an item leads nowhere on one master, it does so on all masters with the same load.
            var loads: Set<Int> = []
            return masters.filter { placed[$0] <= capacity - item.weight }.sorted { rank($0) < rank($1) }
                .filter { loads.insert(placed[$0]).inserted }[...]
        }

        while path.count < items.count {
            var next = candidates(for: items[path.count])
            while next.isEmpty {
                retries += 1
                guard retries <= Self.maxRetries, let previous = path.popLast(), let master = previous.first else {
                    return nil
                }
                book(items[path.count], on: master, sign: -1)
                next = previous.dropFirst()
            }
            if let master = next.first { book(items[path.count], on: master, sign: 1) }
            path.append(next)
        }
        return path.compactMap(\.first)
    }
}
