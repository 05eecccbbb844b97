import ClusterModel

/// Recognizes error replies in pasted text.
enum ErrorReply {
    private static let codes: Set<Substring> = [
        "(error)", "ERR", "NOAUTH", "WRONGPASS", "NOPERM", "READONLY", "OOM", "LOADING", "MASTERDOWN", "NOREPLICAS",
        "BUSY", "MOVED", "CROSSSLOT", "TRYAGAIN", "DENIED", "CLUSTERDOWN", "MISCONF",
    ]

    /// The replies that prove a fault of the server, each with the beginning of its text.
    private static let faults = [
        StatedFault(.sentinelFailoverAborted, peer: StatedFault.unnamedMaster, text: "NOGOODSLAVE"),
        StatedFault(.slotsUncovered, text: "CLUSTERDOWN Hash slot not served"),
        StatedFault(.clusterFail, text: "CLUSTERDOWN The cluster is down"),
        StatedFault(.aofWriteFailed, text: "MISCONF Errors writing to the AOF file"),
        StatedFault(.saveFailed, text: "MISCONF Redis is configured to save RDB snapshots"),
        StatedFault(.saveFailed, text: "MISCONF Valkey is configured to save RDB snapshots"),
    ]

    /// Returns the fault that a reply proves; nil if the line does not begin with such a reply.
    static func fault(in line: PastedLine) -> StatedFault? {
        let reply = line.text.trimmingPrefix("(error) ").trimmingPrefix("-")
        return faults.first { reply.hasPrefix($0.text) }
    }

    /// Whether a line contains an error reply, or an exception of a client.
    static func occurs(in line: PastedLine) -> Bool {
        line.tokens.contains {
            codes.contains($0.trimmingPrefix("-")) || $0.hasSuffix("Exception:") || $0.hasSuffix("Error:")
        }
    }
}
