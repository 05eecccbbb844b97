import Lab

/// The faults of `rcdoctor lab`, and those that only tests and benchmarks inject.
enum LabFaults {
    static let all: [LabFault] = Array(groups.joined())

    private static let groups = [
        PracticeFaults.all, BasicFaults.all, SingleSettingFaults.all, TopologyFaults.all, NodeFileFaults.all,
        SlotFaults.all, ReplicationFaults.all, SecurityFaults.all, SecurityFaults.settings, NetworkFaults.all,
        PersistenceFaults.all, PersistenceFaults.memory, ClientFaults.all, LoadFaults.all,
        HostFaults.all,
    ]
}
