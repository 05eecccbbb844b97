package import ClusterModel

/// The output of `redis-cli --cluster` or redis-trib.rb: of `check`, and of the commands that begin or end with one.
///
/// Source: `clusterManagerCheckCluster` in `redis-cli.c`. It lists only the nodes that it could reach, without epochs.
package struct ClusterCheck: Sendable {
    /// The nodes in the order of the text; the first is the one that was asked.
    package private(set) var nodes: [ClusterNode] = []
    /// The address of the node that the tool was given.
    package private(set) var seed: String?
    private var coverage: Bool?
    /// Whether this is the output of `create`, when the roles have not propagated yet.
    private var isCreation = false
    private(set) var isChecking = false
    private var migrating: [(node: String, slots: SlotSet, text: String)] = []
    private var importing: [(node: String, slots: SlotSet, text: String)] = []
    private var stated: [StatedFault] = []
    private var unreachable: [StatedFault] = []

    private static let connectErrors = [
        "Connection refused", "No route to host", "Connection timed out", "Name or service not known",
    ]

    /// Whether the text contains any line of the check's output.
    package var isFound: Bool { !nodes.isEmpty || !faults.isEmpty || coverage != nil }

    /// Whether `nodes` are a complete cluster.
    package var isComplete: Bool {
        coverage == true && !isCreation && unreachable.isEmpty && owned == .all && stated.isEmpty
    }

    private var owned: SlotSet { nodes.reduce(SlotSet()) { $0.union($1.slots) } }

    /// The errors and warnings that it printed.
    package var faults: [StatedFault] {
        var faults = stated + (isChecking ? unreachable : [])
        for half in migrating {
            let peer = importing.first { !$0.slots.intersection(half.slots).isEmpty }
            faults.append(
                StatedFault(.slotsOpen, node: half.node, peer: peer?.node, slots: half.slots, text: half.text)
            )
        }
        for half in importing where migrating.allSatisfy({ $0.slots.intersection(half.slots).isEmpty }) {
            faults.append(StatedFault(.slotsOpen, node: half.node, slots: half.slots, text: half.text))
        }
        if coverage == false {
            let missing = SlotSet.all.subtracting(owned)
            let text = "[ERR] Not all 16384 slots are covered by nodes."
            faults.append(
                StatedFault(.slotsUncovered, slots: nodes.isEmpty || missing.isEmpty ? nil : missing, text: text)
            )
        }
        return faults
    }

    /// Reads a line; false if it is not one of the tool's.
    mutating func consume(_ line: PastedLine) -> Bool {
        let tokens = line.tokens
        let text = line.text
        guard let first = tokens.first, stated.count + migrating.count + importing.count + unreachable.count < 1000
        else { return false }
        if first == "M:" || first == "S:", tokens.count >= 3, tokens[2].contains(":"),
            nodes.count < ClusterNodes.maxCount
        {
            add(tokens, isMaster: first == "M:")
        } else if first.hasPrefix("slots:") || first == "replicates", !nodes.isEmpty {
            complete(tokens[...])
        } else if text.hasPrefix("Performing Cluster Check") {
            // Only the last check counts, as `fix` prints one before it repairs.
            self = ClusterCheck(isCreation: isCreation, unreachable: coverage == nil ? unreachable : [])
            seed = Self.address(in: tokens.map { $0.prefix { $0 != ")" } })
        } else if text.hasPrefix("Performing hash slots allocation") {
            isCreation = true
        } else if text.hasPrefix("Waiting for the cluster to join") {
            stated.append(StatedFault(.joinHangs, node: nodes.first?.name, text: "Waiting for the cluster to join"))
        } else if text.hasPrefix("Could not connect to") || text.contains("can't connect to node") {
            guard let node = Self.address(in: tokens) else { return false }
            let reason = Self.connectErrors.first(where: text.hasSuffix).map { ": " + $0 } ?? ""
            unreachable.append(StatedFault(.nodeUnreachable, node: node, text: "Could not connect to \(node)\(reason)"))
        } else {
            let isProgress = text.hasPrefix("Check ") || text.hasSuffix("replica(s)") || text.hasPrefix("*** ")
            return isChecking && isProgress || first.hasPrefix("[") && consumeVerdict(line)
        }
        return true
    }

    init() {}

    private init(isCreation: Bool, unreachable: [StatedFault]) {
        self.isCreation = isCreation
        self.unreachable = unreachable
        isChecking = true
    }

    private mutating func consumeVerdict(_ line: PastedLine) -> Bool {
        let text = line.text
        let node = Self.address(in: line.tokens)
        if text.contains("16384 slots") {
            coverage = !text.contains("Not all")
        } else if text.contains("don't agree about configuration") {
            stated.append(StatedFault(.viewsDiffer, text: "[ERR] Nodes don't agree about configuration!"))
        } else if let node, text.contains("is not empty") {
            stated.append(StatedFault(.notEmpty, node: node, text: "[ERR] Node \(node) is not empty."))
        } else if let node, let state = line.tokens.firstIndex(of: "state") {
            let slots = Self.slots(line.tokens[state...].dropFirst())
            let direction = text.contains("migrating") ? "migrating" : "importing"
            let half = (node, slots, "[WARNING] Node \(node) has slots in \(direction) state \(slots).")
            guard !slots.isEmpty else { return false }
            if direction == "migrating" { migrating.append(half) } else { importing.append(half) }
        } else {
            return ["[OK]", "[ERR]", "[WARNING]"].contains(line.tokens[0])
        }
        return true
    }

    private mutating func add(_ tokens: [Substring], isMaster: Bool) {
        guard let id = NodeLines.id(tokens[1]), let address = Endpoint(NodeLines.address(tokens[2], id: id.text)) else {
            return
        }
        var node = ClusterNode(id: id)
        node.host = address.host
        node.port = address.port
        node.flags = isMaster ? .master : .replica
        nodes.append(node)
        complete(tokens.dropFirst(3))
    }

    /// Reads `slots:[0-5460] (5461 slots) master` and `replicates ID` for the last node.
    private mutating func complete(_ tokens: ArraySlice<Substring>) {
        guard let last = nodes.indices.last else { return }
        if let first = tokens.first, first.hasPrefix("slots:") { nodes[last].slots = Self.slots([first.dropFirst(6)]) }
        if let master = tokens.drop(while: { $0 != "replicates" }).dropFirst().first {
            nodes[last].masterID = NodeLines.id(master)
        }
    }

    private static func slots(_ tokens: some Sequence<Substring>) -> SlotSet {
        tokens.flatMap { $0.split { !$0.isNumber && $0 != "-" } }.reduce(SlotSet()) {
            $0.union(SlotSet(text: String($1)) ?? SlotSet())
        }
    }

    private static func address(in tokens: [Substring]) -> String? {
        tokens.lazy.compactMap { Endpoint($0.hasSuffix(":") ? $0.dropLast() : $0) }.first.map {
            Endpoint(host: Endpoint.plainHost($0.host) ?? "masked", port: $0.port).description
        }
    }
}

extension ClusterNode {
    /// Its address, or the beginning of its ID if it has none.
    package var name: String { endpoint?.description ?? NodeName(withoutAddress: id).text }
}
