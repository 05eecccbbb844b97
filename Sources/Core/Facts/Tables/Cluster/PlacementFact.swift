package import ClusterModel

/// The host that each member runs on, as far as is known.
package struct PlacementFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes, .info]
    static let columnNames: ColumnNames = [\.host: "machine"]

    /// Address of the member.
    package var node: NodeName
    /// Name of the host: its host name if it was examined locally or has a loopback address here, else the host of its
    /// address; loopback if no host was examined.
    package var host: String
    /// 1 if it was examined locally; 0 if inferred from its address.
    package var certain: Bool
    /// Availability zone that it announces (Valkey 8+).
    package var zone: String?
    /// master or replica.
    package var role: Role
    /// 1 if it owns slots.
    package var owner: Bool
    /// 1 if the address under which the others know it is a loopback address; NULL if pasted text omits it.
    package var loopback: Bool?
}
