import ClusterModel
import Deployment

/// What the comparisons of one run may do besides reading; at first, nothing.
struct ComparisonPermission {
    var startsServers = false
    /// The settings that may be switched on while a node is read.
    var settings: [NodeName: [String]] = [:]

    func covers(_ need: ComparisonNeed) -> Bool {
        switch need {
        case .temporaryServer: startsServers
        case .settings(let node, let names): Set(settings[node] ?? []).isSuperset(of: names)
        }
    }
}
