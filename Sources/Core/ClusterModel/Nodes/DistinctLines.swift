/// The lines of many views, in which each line that views share (see ``SharedLines``) occurs once.
package struct DistinctLines: Sendable {
    /// The lines in order of first occurrence, with the ping and pong times of that occurrence.
    package private(set) var lines: [ClusterNode] = []
    private var indices: [ObjectIdentifier: Int] = [:]

    package init(of views: [ClusterNodes] = []) {
        for view in views { add(view) }
    }

    /// Adds the lines of a view, and returns those that are new.
    @discardableResult
    package mutating func add(_ view: ClusterNodes) -> ArraySlice<ClusterNode> {
        let start = lines.count
        for line in view.nodes { _ = index(adding: line) }
        return lines[start...]
    }

    /// Returns each distinct line with the ascending indices of the views that have it.
    package static func grouping(_ views: [ClusterNodes]) -> [(line: ClusterNode, views: [Int32])] {
        var distinct = DistinctLines()
        var holders: [[Int32]] = []
        for (number, view) in views.enumerated() {
            for line in view.nodes {
                let index = distinct.index(adding: line)
                if index == holders.count { holders.append([]) }
                holders[index].append(Int32(number))
            }
        }
        return zip(distinct.lines, holders).map { ($0, $1) }
    }

    private mutating func index(adding line: ClusterNode) -> Int {
        let identity = ObjectIdentifier(line.advertised)
        if let index = indices[identity] { return index }
        indices[identity] = lines.count
        lines.append(line)
        return lines.count - 1
    }
}
