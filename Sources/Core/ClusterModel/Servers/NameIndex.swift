/// Finds an item of a list by its name.
///
/// A scan keeps such a list for each node; a dictionary would take ten times the memory.
struct NameIndex: Sendable {
    private static let empty = UInt16.max

    /// A hash table of indices into the list, which is never more than half full.
    private var slots: [UInt16]

    /// - Parameter capacity: the most names that will be inserted; less than 65,535.
    init(capacity: Int) {
        slots = Array(repeating: Self.empty, count: capacity * 2 + 1)
    }

    /// Indexes the first occurrence of each name.
    init(_ names: [String]) {
        self.init(capacity: names.count)
        for (index, name) in names.enumerated() { insert(index, nameHash: name.hashValue) { names[$0] == name } }
    }

    /// Adds an item, and returns true, unless an earlier item has its name.
    @discardableResult
    mutating func insert(_ index: Int, nameHash: Int, hasName: (Int) -> Bool) -> Bool {
        let slot = slot(nameHash: nameHash, hasName: hasName)
        guard slots[slot] == Self.empty else { return false }
        slots[slot] = UInt16(index)
        return true
    }

    /// Returns the first index with this name.
    func firstIndex(of name: String, nameAt: (Int) -> String) -> Int? {
        let index = slots[slot(nameHash: name.hashValue) { nameAt($0) == name }]
        return index == Self.empty ? nil : Int(index)
    }

    /// The slot that has the name, or else the empty slot in which it belongs.
    private func slot(nameHash: Int, hasName: (Int) -> Bool) -> Int {
        var slot = Int(UInt(bitPattern: nameHash) % UInt(slots.count))
        while slots[slot] != Self.empty, !hasName(Int(slots[slot])) { slot = (slot + 1) % slots.count }
        return slot
    }
}
