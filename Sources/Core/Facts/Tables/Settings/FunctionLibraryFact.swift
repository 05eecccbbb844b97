package import ClusterModel

/// A function library of a node (7.0+).
package struct FunctionLibraryFact: Fact {
    static let filledBy: [CollectorName] = [.functions]

    /// Address of the node.
    package var node: NodeName
    /// Name of the library.
    package var name: String
    /// Engine, for example LUA.
    package var engine: PublicText?
    /// How many functions it has.
    package var functions: Int?
    /// Number of the distinct code within this run: equal numbers are equal code.
    package var codeNo: Int?
}
