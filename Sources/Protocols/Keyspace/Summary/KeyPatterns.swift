import ClusterModel

/// Groups key names by patterns that it finds itself, such as `sess:*` and `user:*:cart`, in bounded memory.
///
/// Names form a tree of segments. A segment becomes `*` if it looks like an ID, or if it is one of many small siblings.
/// Each key belongs to exactly one pattern, so the patterns add up to the total.
package struct KeyPatterns: Sendable {
    private static let maxDepth = 8
    /// With more siblings than this, a segment that few keys have is taken for an ID.
    private static let siblingLimit = 20

    /// The root is the first entry, and a parent comes before its children.
    private var tree = GroupTable()
    private var spare = GroupTable()
    private var segment = NameSegment()

    package init() {
        Self.addRoot(to: &tree)
    }

    package mutating func add(_ keys: KeyList) { keys.forEachName { add($0, totals: KeyTotals(keys.records[$1])) } }

    package mutating func add(_ name: UnsafeRawBufferPointer, totals: KeyTotals) {
        if tree.isFull { makeRoom() }
        var node = 0
        var start = 0
        var depth = 0
        while start < name.count {
            if depth == Self.maxDepth {
                segment.matchRest()
                start = name.count
            } else {
                start = segment.read(name, from: start)
            }
            let isLowerBound = tree.entries[node].hasMerged
            node = segment.withBytes { tree.index(node, text: $0, isLowerBound: isLowerBound) }
            depth += 1
        }
        tree.entries[node].totals += totals
    }

    /// The patterns that take the most memory, largest first.
    ///
    /// - Parameter weight: how many keys each added one stood for.
    package func top(_ count: Int, weight: Int = 1) -> [KeySummary.Group<KeyName>] {
        var copy = self
        // Merging two nodes makes their children siblings, which may then need merging too.
        for _ in 0..<2 * Self.maxDepth {
            let hasChanged = copy.merge(isFinal: true) { child, parent, siblings, isTopLevel in
                func isBelow(_ share: Int) -> Bool {
                    child.bytes <= parent.bytes / share && child.keys <= parent.keys / share
                }
                if siblings > 100, isBelow(isTopLevel ? 1000 : 100) { return true }
                return siblings > Self.siblingLimit && child.keys / weight < 8 && child.bytes <= parent.bytes / 20
            }
            if !hasChanged { break }
        }
        let entries = copy.tree.entries
        return entries.indices.filter { entries[$0].totals.keys > 0 }
            .sorted {
                (entries[$0].totals.bytes, entries[$0].totals.keys) > (
                    entries[$1].totals.bytes, entries[$1].totals.keys
                )
            }
            .prefix(count).map(copy.pattern)
    }

    private func pattern(_ leaf: Int) -> KeySummary.Group<KeyName> {
        var node = leaf
        var name = [UInt8]()
        var isLowerBound = false
        while node > 0 {
            tree.withText(of: node) { text in
                name.insert(contentsOf: text, at: 0)
                if tree.entries[node].isLowerBound, !NameSegment.isWildcard(text) { isLowerBound = true }
            }
            node = tree.entries[node].number
        }
        return KeySummary.Group(KeyName(name), totals: tree.entries[leaf].totals, isLowerBound: isLowerBound)
    }

    private static func addRoot(to tree: inout GroupTable) {
        _ = tree.index(-1, text: UnsafeRawBufferPointer(start: nil, count: 0), isLowerBound: false)
    }

    /// Merges ever larger groups until half of the table is free; in the end everything would become `*`.
    private mutating func makeRoom() {
        var keys = 8
        var bytes = 256 << 10
        var round = 0
        while tree.entries.count > GroupTable.capacity / 2 {
            _ = merge(flattens: round >= 4) { [keys, bytes, round] child, _, siblings, _ in
                (siblings > Self.siblingLimit || round >= 6) && child.keys <= keys && child.bytes <= bytes
            }
            keys = keys.times(4)
            bytes = bytes.times(4)
            round = round + 1
        }
    }

    /// Rebuilds the tree with the chosen segments made more general, and returns whether there were any.
    ///
    /// - Parameters:
    ///   - isFinal: no more keys follow, so no later group can lack the merged ones.
    ///   - flattens: a chosen segment and all that follow it become one `*`.
    ///   - isID: chooses by the totals of a subtree and of its parent.
    private mutating func merge(
        isFinal: Bool = false,
        flattens: Bool = false,
        isID: (_ child: KeyTotals, _ parent: KeyTotals, _ siblings: Int, _ isTopLevel: Bool) -> Bool
    ) -> Bool {
        var old = GroupTable()
        var new = GroupTable()
        swap(&old, &tree)
        swap(&new, &spare)
        var subtrees = old.entries.map(\.totals)
        var children = old.entries.map { $0.isCrowded ? Self.siblingLimit : 0 }
        for index in old.entries.indices.dropFirst().reversed() {
            subtrees[old.entries[index].number] += subtrees[index]
            children[old.entries[index].number] += 1
        }
        new.removeAll()
        Self.addRoot(to: &new)
        var places = [(index: Int, isFlattened: Bool)](repeating: (0, false), count: old.entries.count)
        var hasChanged = false
        for index in old.entries.indices {
            let entry = old.entries[index]
            if index > 0 { places[index] = places[entry.number] }
            if index > 0, !places[index].isFlattened {
                let parent = places[index].index
                let isChosen = isID(subtrees[index], subtrees[entry.number], children[entry.number], entry.number == 0)
                places[index] = old.withText(of: index) { text in
                    guard isChosen, flattens || !NameSegment.isWildcard(text) else {
                        let same = new.index(parent, text: text, isLowerBound: false)
                        if entry.isLowerBound { new.entries[same].isLowerBound = true }
                        return (same, false)
                    }
                    if flattens { segment.matchRest() } else { segment.generalize(text) }
                    hasChanged = true
                    new.entries[parent].isCrowded = true
                    if !isFinal { new.entries[parent].hasMerged = true }
                    let isLowerBound = old.entries[entry.number].hasMerged
                    return (
                        segment.withBytes { new.index(parent, text: $0, isLowerBound: isLowerBound) }, flattens
                    )
                }
            }
            let place = places[index].index
            new.entries[place].totals += entry.totals
            if entry.hasMerged { new.entries[place].hasMerged = true }
            if entry.isCrowded { new.entries[place].isCrowded = true }
        }
        tree = new
        spare = old
        return hasChanged
    }
}
