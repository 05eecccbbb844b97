/// Finds an item of a list by its name.
///
/// A scan keeps two such lists for each node; a dictionary would take thirty times the memory.
struct NameIndex: Sendable, Hashable {
    /// Indices into the list, stably sorted by name.
    private var places: [UInt16] = []

    init() {}

    /// - Parameter names: at most 65,535.
    init(_ names: [String]) {
        places = (0..<UInt16(clamping: names.count)).sorted { names[Int($0)] < names[Int($1)] }
    }

    /// Returns the first index with this name, by binary search.
    func place(of name: String, nameAt: (Int) -> String) -> Int? {
        var rest = places[...]
        while !rest.isEmpty {
            let middle = rest.startIndex + rest.count / 2
            rest = nameAt(Int(rest[middle])) < name ? rest[(middle + 1)...] : rest[..<middle]
        }
        guard rest.startIndex < places.count, nameAt(Int(places[rest.startIndex])) == name else { return nil }
        return Int(places[rest.startIndex])
    }
}
