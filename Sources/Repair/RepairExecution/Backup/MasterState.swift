import ClusterModel
import RESP

/// What a master reports before and after a backup.
struct MasterState: Sendable {
    /// Any migration changes one of these values, even if the slot returns to its master.
    struct Slots: Equatable {
        let owned: SlotSet
        let open: SlotSet
        let configEpoch: Int64?
        let migrateCalls: Int?
    }

    let process: String?
    let replicationID: String?
    /// Whether the master has had another replication ID as a replica; it forgets that when it creates its backlog.
    let hasPreviousID: Bool
    let offset: Int
    /// Nil outside a cluster.
    let slots: Slots?

    /// Nil if the node does not respond, or is not a master.
    init?(_ node: NodeName, _ connections: RepairConnections) async {
        let queries = [RESPCommand("INFO"), RESPCommand("INFO", "commandstats"), RESPCommand("CLUSTER", "NODES")]
        guard let replies = try? await connections.sendAll(queries, to: node),
            case let info = InfoText(replies[0].string ?? ""), info.role == .master
        else { return nil }
        process = info["run_id"]
        replicationID = info["master_replid"]
        hasPreviousID = info["master_replid2"]?.contains { $0 != "0" } ?? false
        offset = info.integer("master_repl_offset") ?? 0
        let migrations = InfoText(replies[1].string ?? "")["cmdstat_migrate"]
        slots = replies[2].string.flatMap { ClusterNodes.parse($0).myself }.map {
            Slots(
                owned: $0.slots,
                open: SlotSet(slots: $0.openSlots.map(\.slot)),
                configEpoch: $0.configEpoch,
                migrateCalls: migrations.flatMap { InfoPairs($0).integer("calls") }
            )
        }
    }

    /// Whether a dataset at this position has every write that the master had acknowledged in this state.
    ///
    /// A master without a backlog counts no writes, and changes its ID at the first sync. A dataset with that new ID is
    /// therefore younger than this state, if the same process has been a master all along.
    ///
    /// - Parameter later: the master's state after the dataset was sent.
    func isCovered(by position: (id: String, offset: Int), later: MasterState?) -> Bool {
        if position.id == replicationID { return position.offset >= offset }
        guard let later else { return false }
        return later.process == process && later.replicationID == position.id && !later.hasPreviousID
    }
}
