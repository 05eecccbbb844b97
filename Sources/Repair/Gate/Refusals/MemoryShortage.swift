package import ClusterModel
package import Localization
import Rules

/// Why a node would evict keys or reject writes; all sizes are in bytes.
package enum MemoryShortage: Refusal, Equatable {
    case noRoom(NodeName, needed: Int, used: Int, limit: Int, evicts: Bool)
    case wouldRejectWrites(NodeName, used: Int, limit: Int)
    case wouldEvict(NodeName, used: Int, limit: Int)

    package func text(in language: Language) -> String {
        switch self {
        case .noRoom(let node, let needed, let used, let limit, let evicts):
            "\(node) has no room for about \(Self.size(needed)) of additional data, and would "
                + "\(evicts ? "evict keys" : "reject the keys") (\(Self.size(used)) of \(Self.size(limit)) used). Raise "
                + "its maxmemory first."
        case .wouldRejectWrites(let node, let used, let limit):
            "\(node) uses \(Self.size(used)), and would reject writes with a maxmemory of "
                + "\(Self.size(limit)). Use a higher maxmemory."
        case .wouldEvict(let node, let used, let limit):
            "\(node) uses \(Self.size(used)), and would evict keys to stay below \(Self.size(limit)). Use a "
                + "higher maxmemory."
        }
    }

    private static func size(_ bytes: Int) -> String { Formatter.bytes(Int64(bytes)) }
}
