import ClusterModel

/// A node's `nodes.conf`, written from a peer's: the same lines, with the `myself` flag moved to this node.
struct NodesConfRebuild {
    private let lines: [String]
    private let peer: NodesConf
    private let peerFile: String

    init(peer text: String, peerFile: String) throws {
        self.peerFile = peerFile
        lines = text.split(separator: "\n").map(String.init)
        peer = NodesConf.parse(text)
        guard peer.problems.isEmpty, peer.myself != nil else {
            throw JournalError("\(peerFile) is damaged, too, so nothing can be rebuilt from it. Nothing was changed.")
        }
    }

    /// - Parameter nodeID: the ID of the node whose file is rebuilt.
    func text(forNodeID nodeID: String?) throws -> String {
        guard let own = peer.nodes.first(where: { $0.id.text == nodeID && !$0.isMyself }) else {
            throw JournalError("\(peerFile) has no entry for the node being repaired. Nothing was changed.")
        }
        let epoch = peer.currentEpoch ?? 0
        let nodes = lines.filter { !$0.hasPrefix("vars") }.map { line in
            var fields = line.split(separator: " ").map(String.init)
            guard fields.count >= 8, let id = NodeID(fields[0]) else { return line }
            var flags = fields[2].split(separator: ",").map(String.init).filter { $0 != "myself" }
            // The peer's failure flags for this node don't belong in the node's own file.
            if id == own.id { flags = ["myself"] + flags.filter { !["fail", "fail?", "handshake"].contains($0) } }
            fields[2] = flags.joined(separator: ",")
            // Open slot markers belong to the peer.
            return fields.filter {
                !$0.hasPrefix("[") || $0.hasPrefix("[") && !$0.contains("->-") && !$0.contains("-<-")
            }
            .joined(separator: " ")
        }
        // Record a vote in the current epoch, so that the node can't vote twice.
        return (nodes + ["vars currentEpoch \(epoch) lastVoteEpoch \(epoch)"]).joined(separator: "\n") + "\n"
    }
}
