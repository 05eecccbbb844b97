package import ClusterModel

/// What a comparison has to do besides reading, before it can read a dataset.
package enum ComparisonNeed: Error, Hashable, Sendable {
    /// Only a server can compute the keys of an AOF, so one has to load a copy of this node's files.
    case temporaryServer(NodeName)
    /// The node refuses reads unless these settings are `yes`.
    case settings(NodeName, names: [String])

    package var settingNames: [String] { if case .settings(_, let names) = self { names } else { [] } }

    package var node: NodeName {
        switch self {
        case .temporaryServer(let node), .settings(let node, _): node
        }
    }
}
