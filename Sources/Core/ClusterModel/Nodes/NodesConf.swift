/// A node's persistent cluster state: its `nodes.conf`.
///
/// The lines of `CLUSTER NODES`, then `vars currentEpoch N lastVoteEpoch N` (`clusterSaveConfig` in `cluster.c`).
package struct NodesConf: Sendable, Hashable {
    package var nodes: [ClusterNode]
    /// The highest epoch that the node knew, nil if the file lacks it.
    package var currentEpoch: Int64?
    /// The epoch of its last vote in a failover election, nil if the file lacks it.
    package var lastVoteEpoch: Int64?
    /// Empty for an intact file.
    package var problems: [ParseProblem]

    /// Reads the file of any version; a bad line becomes a problem without affecting the good ones.
    ///
    /// - Parameter lines: deduplicates lines across files.
    package static func parse(_ text: String, sharing lines: SharedLines? = nil) -> NodesConf {
        var vars: (line: Int, text: Bytes)?
        let view = ClusterNodes.parse(text, sharing: lines) { number, place, bytes in
            guard bytes.starts(with: "vars".utf8), bytes.count == 4 || bytes[4] == UInt8(ascii: " ") else {
                return false
            }
            vars = (number, text.bytes(at: place))
            return true
        }
        var file = NodesConf(nodes: view.nodes, problems: view.problems)
        if let vars {
            file.readVars(vars.text, number: vars.line)
        } else if text.utf8.last != UInt8(ascii: "\n") {
            // Servers accept a file without the `vars` line, but a truncated last line may have lost slots.
            file.problems.note(0, reason: .missingVars)
        }
        return file
    }

    /// The node that wrote the file.
    package var myself: ClusterNode? { nodes.first(where: \.isMyself) }

    private mutating func readVars(_ line: Bytes, number: Int) {
        let fields = line.split(separator: UInt8(ascii: " ")).dropFirst()
        var index = fields.startIndex
        while index < fields.endIndex {
            guard index + 1 < fields.endIndex, let value: Int64 = fields[index + 1].integer(), value >= 0 else {
                problems.note(number, reason: .badVars(fields[index].excerpt))
                return
            }
            if fields[index].equals("currentEpoch") {
                currentEpoch = value
            } else if fields[index].equals("lastVoteEpoch") {
                lastVoteEpoch = value
            } else {
                problems.note(number, reason: .badVars(fields[index].excerpt))
            }
            index += 2
        }
        if currentEpoch == nil || lastVoteEpoch == nil { problems.note(number, reason: .incompleteVars) }
    }
}
