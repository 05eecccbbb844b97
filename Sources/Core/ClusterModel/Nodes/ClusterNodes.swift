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
        var view = ClusterNodes(nodes: [])
        view.nodes.reserveCapacity(min(text.lineCount, Self.maxCount))
        text.forEachRawLine { number, place, bytes in
            view.read(text, number: number, place: place, bytes: bytes, sharing: lines)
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

    /// Reads one line of a text.
    mutating func read(
        _ text: String,
        number: Int,
        place: Range<Int>,
        bytes: UnsafeBufferPointer<UInt8>,
        sharing lines: SharedLines?
    ) {
        guard nodes.count < Self.maxCount else { return problems.note(0, reason: .tooManyEntries(Self.maxCount)) }
        if let lines, let node = lines.node(for: bytes, text: text.bytes(at: place)) {
            nodes.append(node)
        } else if let node = ClusterNode(line: text.bytes(at: place), number: number, problems: &problems) {
            nodes.append(node)
        }
    }

    /// Checks for problems that span lines.
    mutating func finish() {
        myselfIndex = nodes.firstIndex(where: \.isMyself)
        var seen = Set<NodeID>(minimumCapacity: nodes.count)
        for node in nodes where !seen.insert(node.id).inserted { problems.note(0, reason: .duplicateNode(node.id)) }
        if nodes.isEmpty {
            problems.note(0, reason: .empty)
        } else if myselfIndex == nil {
            problems.note(0, reason: .noMyself)
        }
    }
}
