package import ClusterModel

/// An address that a node announces, and the Kubernetes Service that has it.
package struct PodServiceFact: Fact {
    static let filledBy: [CollectorName] = [.host]
    /// Address of the node.
    package var node: NodeName
    /// The announced address, of the client port or the bus port.
    package var address: AddressText
    /// Name of the Service; NULL if the address is in the range of Services, and none has it.
    package var serviceName: AddressText?
    /// Why it does not lead to the node: no_service, no_pod, other_pods, no_port or not_ready; NULL if it does.
    package var fault: PublicText?
}
