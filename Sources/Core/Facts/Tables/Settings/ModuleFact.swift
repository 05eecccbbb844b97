package import ClusterModel

/// A module that a node has loaded.
package struct ModuleFact: Fact {
    static let filledBy: [CollectorName] = [.modules]

    /// Address of the node.
    package var node: NodeName
    /// Name of the module.
    package var name: PublicText
    /// Its version number.
    package var version: Int?
}
