import ClusterModel
import Gate
import Localization

/// Why the targets can't be formed into a cluster.
enum FormationObjection: Refusal, Equatable {
    case tooFewNodes(count: Int)
    case unresponsiveNodes([NodeName])
    case nodesWithKeys([NodeName])

    func text(in language: Language) -> String {
        switch self {
        case .tooFewNodes(let count):
            "A cluster needs at least three nodes, but only \(count) responded. Specify all nodes: "
                + "rcdoctor fix HOST:PORT HOST:PORT HOST:PORT … (six nodes for one replica per master). For a "
                + "standalone server, set cluster-enabled no in its config file and restart it."
        case .unresponsiveNodes(let nodes):
            "These nodes did not respond: \(nodes.joined(separator: ", "))"
        case .nodesWithKeys(let nodes):
            "There are already keys on \(nodes.joined(separator: ", ")). Creating a cluster "
                + "reassigns every slot, so empty these nodes or leave them out."
        }
    }
}
