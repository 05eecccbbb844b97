/// Sets that are merged as soon as they share a member (union-find).
struct DisjointSets<Member: Hashable> {
    /// Identifies a set until the next `join`.
    typealias SetID = Int

    private var numbers: [Member: Int] = [:]
    /// A tree for each set; a root is its own parent.
    private var parents: [Int] = []
    private var sizes: [Int] = []

    /// Merges the members, and all sets that contain any of them, into one set.
    mutating func join(_ members: [Member]) {
        var joined: Int?
        for member in members {
            let number = number(of: member)
            let own = root(of: number)
            let other = joined ?? own
            let (larger, smaller) = sizes[other] >= sizes[own] ? (other, own) : (own, other)
            if larger != smaller {
                parents[smaller] = larger
                sizes[larger] += sizes[smaller]
            }
            joined = larger
        }
    }

    /// Nil for a member that was never joined.
    func set(containing member: Member) -> SetID? { numbers[member].map(root) }

    private mutating func number(of member: Member) -> Int {
        if let known = numbers[member] { return known }
        numbers[member] = parents.count
        parents.append(parents.count)
        sizes.append(1)
        return parents.count - 1
    }

    private func root(of number: Int) -> Int {
        var root = number
        while parents[root] != root { root = parents[root] }
        return root
    }
}
