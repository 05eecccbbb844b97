/// A host name that only stands for a server whose address the input does not give.
package enum PlaceholderHost: Sendable {
    /// Nothing identifies the server: `unnamed-server`.
    case unnamed
    /// The host of a cluster member is masked: `node-8d8963ad`.
    case member(shortID: String)
    /// The server is known from a log, which is named without its extension: `server-of-a` for `a.log`.
    case serverOfLog(String)
    /// The server is known from one of several pasted config files, counted from 1: `block-2`.
    case pastedBlock(Int)

    package var text: String {
        switch self {
        case .unnamed: "unnamed-server"
        case .member(let shortID): "node-\(shortID)"
        case .serverOfLog(let name): "server-of-\(name)"
        case .pastedBlock(let number): "block-\(number)"
        }
    }

    /// Whether a host has one of these forms, or is the bare name of a log, as in the snapshots of 1.2.0.
    package static func matches(_ host: some StringProtocol) -> Bool {
        let text = String(host)
        // A search for these fragments spares most hosts the slow regular expression.
        let fragments = ["unnamed-", "node-", "server-of-", "block-", ".log", ".txt"]
        guard fragments.contains(where: text.containsBytes) else { return false }
        return text.contains(/^unnamed-|^server-of-|^block-\d+$|^node-[0-9a-f]{8}$|\.(log|txt)(-\d+)?$/)
    }
}
