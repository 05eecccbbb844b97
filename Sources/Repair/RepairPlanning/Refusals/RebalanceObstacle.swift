import ClusterModel
import Gate
import Localization
import Rules

/// Why a rebalance can't be planned; sizes are in bytes.
enum RebalanceObstacle: Refusal, Equatable {
    case noCluster
    case otherCluster(NodeName)
    case addedAndRemoved(NodeName)
    case targetRemoved(other: NodeName?)
    case noMasterLeft
    case silentMembers([String])
    case strayKeys(NodeName)
    case unmeasuredKeys(NodeName)
    case hostTooSmall(NodeName, needed: Int, free: Int)
    case unreachableNewNode(NodeName, reason: String)
    case notInClusterMode(NodeName)
    case noAddress(NodeName, peer: NodeName)
    case hasKeys(NodeName)

    func text(in language: Language) -> String {
        switch self {
        case .noCluster:
            language.localized("The target is not a node of a cluster that has slots.")
        case .otherCluster(let node):
            language.localized("\(node) belongs to another cluster: it has its own slots or peers.")
        case .addedAndRemoved(let node):
            language.localized("Both --add and --remove name \(node).")
        case .targetRemoved(let other?):
            language.localized("The target is a node that would be removed. Specify one that stays, such as \(other).")
        case .targetRemoved(nil), .noMasterLeft:
            language.localized("No master would be left.")
        case .silentMembers(let names):
            language.localized(
                """
                rcdoctor could not examine \(language.names(names)). Start a node that is stopped, or remove a \
                permanently lost one with rcdoctor fix --gone.
                """
            )
        case .strayKeys(let node):
            language.localized(
                "\(node) holds keys in slots that it does not own, and they may be outdated. Migrate or delete them first."
            )
        case .unmeasuredKeys(let node):
            language.localized(
                "The keys of \(node) were not measured. --by memory needs MEMORY USAGE, and permission to read all keys."
            )
        case .hostTooSmall(let node, let needed, let free):
            language.localized(
                """
                \(node) would grow by about \(Formatter.bytes(Int64(needed))), but its host or container has room for \
                at most \(Formatter.bytes(Int64(free))).
                """
            )
        case .unreachableNewNode(let node, let reason):
            language.localized(
                "The new server \(node) can't be examined: \(reason)"
            )
        case .notInClusterMode(let node):
            language.localized("\(node) is not in cluster mode. Restart it with cluster-enabled yes.")
        case .noAddress(let node, let peer):
            language.localized("\(peer) can't reach \(node) at that address. Specify the address that the nodes use.")
        case .hasKeys(let node):
            language.localized("\(node) holds keys, and only an empty server can be added.")
        }
    }
}
