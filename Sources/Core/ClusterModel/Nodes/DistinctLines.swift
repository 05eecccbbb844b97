/// The lines of many views, in which each line that views share (see ``SharedLines``) occurs once.
package struct DistinctLines: Sendable {
    /// The lines in order of first occurrence, with the ping and pong times of that occurrence.
    package private(set) var lines: [ClusterNode] = []
    private var indices = KeyNumbering()

    package init(of views: [ClusterNodes] = []) {
        for view in views { add(view) }
    }

    /// Adds the lines of a view, and returns those that are new.
    @discardableResult
    package mutating func add(_ view: ClusterNodes) -> ArraySlice<ClusterNode> {
        let start = lines.count
        _ = indices(adding: view)
        return lines[start...]
    }

    /// Returns each distinct line with the ascending indices of the views that have it.
    package static func grouping(_ views: [ClusterNodes]) -> [(line: ClusterNode, views: [Int32])] {
        var distinct = DistinctLines()
        var holders: [[Int32]] = []
        for (number, view) in views.enumerated() {
            for index in distinct.indices(adding: view) {
                if index == holders.count { holders.append([]) }
                holders[index].append(Int32(number))
            }
        }
        return zip(distinct.lines, holders).map { ($0, $1) }
    }

    /// Returns the index in `lines` of each line of a view.
    private mutating func indices(adding view: ClusterNodes) -> [Int] {
        view.nodes.indices.map { position in
            let index = indices.number(adding: ObjectIdentifier(view.nodes[position].advertised))
            if index == lines.count { lines.append(view.nodes[position]) }
            return index
        }
    }
}
