/// Finds an item of a list by its name.
///
/// A scan keeps two such lists for each node; a dictionary would take thirty times the memory.
struct NameIndex: Sendable, Hashable {
    /// Indices into the list, stably sorted by name.
    private var sortedIndices: [UInt16] = []

    init() {}

    /// - Parameter names: at most 65,535.
    init(_ names: [String]) {
        sortedIndices = (0..<UInt16(clamping: names.count)).sorted { names[Int($0)] < names[Int($1)] }
    }

    /// Returns the first index with this name, by binary search.
    func firstIndex(of name: String, nameAt: (Int) -> String) -> Int? {
        var low = 0
        var high = sortedIndices.count
        while low < high {
            let middle = (low + high) / 2
            if nameAt(Int(sortedIndices[middle])) < name { low = middle + 1 } else { high = middle }
        }
        guard low < sortedIndices.count, nameAt(Int(sortedIndices[low])) == name else { return nil }
        return Int(sortedIndices[low])
    }
}
