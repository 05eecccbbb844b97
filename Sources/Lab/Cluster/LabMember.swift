package import ClusterModel

/// A node of the lab as it sees itself.
package struct LabMember: Sendable, Hashable {
    /// The port by which the lab knows the server; see ``Lab/endpoint(_:)``.
    package let port: Int
    package let endpoint: Endpoint
    package let id: NodeID
    package let isMaster: Bool
    package let masterID: NodeID?
    package let slots: SlotSet

    package init(port: Int, endpoint: Endpoint, id: NodeID, isMaster: Bool, masterID: NodeID?, slots: SlotSet) {
        self.port = port
        self.endpoint = endpoint
        self.id = id
        self.isMaster = isMaster
        self.masterID = masterID
        self.slots = slots
    }
}
