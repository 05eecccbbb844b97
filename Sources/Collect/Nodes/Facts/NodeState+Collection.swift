import Facts
import Samples

extension NodeState {
    /// The collection status of a node in this state.
    var collectionStatus: CollectionStatus {
        switch self {
        case .answered: .ok
        case .noPassword, .wrongPassword, .noPermission, .protected, .maxClients: .denied
        case .timedOut, .unresponsive: .timedOut
        case .notCluster: .unsupported
        default: .unreachable
        }
    }
}
