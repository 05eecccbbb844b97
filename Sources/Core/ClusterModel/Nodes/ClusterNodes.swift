/// One observer's view of the whole cluster: the reply to `CLUSTER NODES`.
///
/// Source: `clusterGenNodeDescription` in `cluster.c`. Ping and pong times are Unix time in milliseconds. Parsing never
/// throws: what it can't read is listed in `problems`.
package struct ClusterNodes: Sendable, Hashable {
    /// In the order of the text, which is random and differs between observers: compare by ID.
    package var nodes: [ClusterNode]
    package var problems: [ParseProblem]
    /// The cached index of `myself`: searching for it at every step would take quadratic time.
    private var myselfIndex: Int?
    /// The limit on parsed nodes: one per slot, far more than real clusters have.
    package static let maxCount = 16_384

    package init(nodes: [ClusterNode], problems: [ParseProblem] = []) {
        self.nodes = nodes
        self.problems = problems
        myselfIndex = nodes.firstIndex(where: \.isMyself)
    }

    /// Reads the text of any version; a bad line becomes a problem without affecting the good ones.
    ///
    /// - Parameter lines: deduplicates lines across observers.
    package static func parse(_ text: String, sharing lines: SharedLines? = nil) -> ClusterNodes {
        parse(text, sharing: lines) { _, _, _ in false }
    }

    /// - Parameter isSkipped: called with each line, as by `forEachRawLine`; returns true if it is not about a node.
    static func parse(
        _ text: String,
        sharing lines: SharedLines?,
        skipping isSkipped: (Int, Range<Int>, UnsafeBufferPointer<UInt8>) -> Bool
    ) -> ClusterNodes {
        var view = ClusterNodes(nodes: [])
        view.nodes.reserveCapacity(min(text.lineCount, Self.maxCount))
        if let lines {
            lines.withNodeLines { table in view.read(text, skipping: isSkipped) { table.node(for: $0) } }
        } else {
            view.read(text, skipping: isSkipped) { _ in nil }
        }
        view.finish()
        return view
    }

    /// The node that was queried.
    package var myself: ClusterNode? {
        if let myselfIndex, myselfIndex < nodes.count, nodes[myselfIndex].isMyself { return nodes[myselfIndex] }
        return nodes.first(where: \.isMyself)
    }

    package subscript(_ id: NodeID) -> ClusterNode? { nodes.first { $0.id == id } }

    /// The lines of other nodes with a pending ping.
    package var awaitingPong: [ClusterNode] { nodes.filter { $0.pingSent > 0 && !$0.isMyself } }

    /// The lines that name this node as their master.
    package func attachedReplicas(of master: NodeID) -> [ClusterNode] { nodes.filter { $0.masterID == master } }

    private mutating func read(
        _ text: String,
        skipping isSkipped: (Int, Range<Int>, UnsafeBufferPointer<UInt8>) -> Bool,
        sharedNode: (UnsafeBufferPointer<UInt8>) -> ClusterNode?
    ) {
        text.forEachRawLine { number, place, bytes in
            if isSkipped(number, place, bytes) { return }
            guard nodes.count < Self.maxCount else { return problems.note(0, reason: .tooManyEntries(Self.maxCount)) }
            if let node = sharedNode(bytes) {
                nodes.append(node)
            } else if let node = ClusterNode(line: text.bytes(at: place), number: number, problems: &problems) {
                nodes.append(node)
            }
        }
    }

    private mutating func noteDuplicates() {
        // Distinct prefixes rule out duplicates, at a fraction of the cost of a set.
        var prefixes = KeyNumbering(minimumCapacity: nodes.count)
        for index in nodes.indices { prefixes.number(adding: nodes[index].id.high) }
        guard prefixes.count < nodes.count else { return }
        var seen = Set<NodeID>(minimumCapacity: nodes.count)
        for node in nodes where !seen.insert(node.id).inserted { problems.note(0, reason: .duplicateNode(node.id)) }
    }

    /// Checks for problems that span lines.
    private mutating func finish() {
        myselfIndex = nodes.firstIndex(where: \.isMyself)
        noteDuplicates()
        if nodes.isEmpty {
            problems.note(0, reason: .empty)
        } else if myselfIndex == nil {
            problems.note(0, reason: .noMyself)
        }
    }
}
