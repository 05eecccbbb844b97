package import ClusterModel

/// A node of the lab as it sees itself.
package struct LabMember: Sendable, Hashable {
    package let endpoint: Endpoint
    package let id: NodeID
    package let isMaster: Bool
    package let masterID: NodeID?
    package let slots: SlotSet

    package init(endpoint: Endpoint, id: NodeID, isMaster: Bool, masterID: NodeID?, slots: SlotSet) {
        self.endpoint = endpoint
        self.id = id
        self.isMaster = isMaster
        self.masterID = masterID
        self.slots = slots
    }

    package var port: Int { endpoint.port }
}
