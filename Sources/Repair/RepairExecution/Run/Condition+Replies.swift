import ClusterModel
import Deployment
import Gate
import RESP
import RepairPlanning
import Samples

extension Condition {
    /// The query to send to the node.
    var query: RESPCommand {
        switch kind {
        case .config(let name, _): RESPCommand("CONFIG", "GET", .text(name))
        case .linkUp, .caughtUp, .syncEnded, .isMaster, .isDemoted, .isReplica: RESPCommand("INFO", "replication")
        case .announces(let group, _):
            RESPCommand("SENTINEL", "GET-MASTER-ADDR-BY-NAME", .text(group))
        case .failoverEnded(let group, _), .postponesFailover(let group, _), .reachesMaster(let group):
            RESPCommand("SENTINEL", "MASTER", .text(group))
        case .keysInSlot(let slot, _): RESPCommand("CLUSTER", "COUNTKEYSINSLOT", .number(slot.min() ?? 0))
        case .noKeys: RESPCommand("INFO", "keyspace")
        case .aofWritten: RESPCommand("INFO", "persistence")
        case .stateOK: RESPCommand("CLUSTER", "INFO")
        case .answers, .acceptsLogin: RESPCommand("PING")
        case .slotClosed, .slotOpen, .slotsBelong, .knows, .listsAsReplica, .ownEpoch, .forgotten, .listsAsMaster,
            .isClusterMaster:
            RESPCommand("CLUSTER", "NODES")
        }
    }

    /// Whether the reply meets the condition.
    func holds(_ reply: RESPValue, vault: SecretVault) -> Bool {
        switch kind {
        case .config(let name, let values):
            guard let current = reply[name]?.string else { return false }
            return values.contains { word in
                if case .text(let value) = word { return SettingText.areEqual(value, current, of: name) }
                return word.argument(vault)?.bytes == Array(current.utf8)
            }
        case .linkUp, .caughtUp:
            guard let text = reply.string else { return false }
            return ReplicationInfo(InfoText(text))?.linkStatus == .up
        case .syncEnded(let host, let port):
            guard let report = reply.string.flatMap({ ReplicationInfo(InfoText($0)) }) else { return false }
            return report.replicas(possiblyAt: Endpoint(host: host ?? "", port: port)).allSatisfy {
                $0.state == "online"
            }
        case .isMaster: return reply.string.flatMap { ReplicationInfo(InfoText($0)) }?.role == .master
        case .isDemoted: return reply.string.flatMap { ReplicationInfo(InfoText($0)) }?.role == .replica
        case .isReplica(let replicationID):
            let info = InfoText(reply.string ?? "")
            return ReplicationInfo(info)?.role == .replica && info["master_replid"] == replicationID
        case .announces(_, let addresses):
            guard let parts = reply.array?.compactMap(\.string), parts.count == 2, let port = Int(parts[1]) else {
                return false
            }
            return addresses.contains(Endpoint(host: parts[0], port: port))
        case .postponesFailover(_, let margin):
            guard let entry = SentinelEntry(reply), !entry.hasFlag("failover_in_progress") else { return false }
            let timeLeft = (entry.integer("down-after-milliseconds") ?? 0).minus(
                entry.integer("last-ok-ping-reply") ?? 0
            )
            return margin.map { .milliseconds(timeLeft) >= $0.wrappedValue } ?? true
        case .reachesMaster:
            // A Sentinel flags a master that rejects its PINGs only after down-after-milliseconds.
            let master = SentinelEntry(reply)
            return master?.isUnflaggedMaster == true && master?.repliesWithError != true
        case .failoverEnded(_, let master):
            guard let host = reply["ip"]?.string, let port = reply["port"]?.string.flatMap({ Int($0) }) else {
                return false
            }
            return Endpoint(host: host, port: port) != master
        case .keysInSlot(_, let count): return reply.integer == Int64(count)
        case .noKeys:
            guard let text = reply.string, text.contains("# Keyspace") else { return false }
            return InfoText(text).databases.isEmpty
        case .aofWritten:
            let info = InfoText(reply.string ?? "")
            return info["aof_enabled"] == "1" && info["aof_last_bgrewrite_status"] == "ok" && !info.isRewritingAOF
        case .stateOK:
            let info = reply.string.map { ClusterInfo.parse($0) }
            return info?.state == "ok" && info?.slotsAssigned == HashSlot.count
        case .answers, .acceptsLogin: return reply.error == nil
        case .slotClosed, .slotOpen, .slotsBelong, .knows, .listsAsReplica, .ownEpoch, .forgotten, .listsAsMaster,
            .isClusterMaster:
            return reply.string.map { holds(in: ClusterNodes.parse($0)) } ?? false
        }
    }

    private func holds(in view: ClusterNodes) -> Bool {
        switch kind {
        case .slotClosed(let slots): view.myself?.openSlots.contains { slots.contains($0.slot) } == false
        case .slotOpen(let slots): view.myself?.openSlots.count { slots.contains($0.slot) } == slots.count
        case .slotsBelong(let slots, let id):
            // A view that lacks the node's own line is incomplete, and proves nothing.
            view.myself != nil
                && view.nodes.allSatisfy { node in
                    let shared = node.slots.intersection(slots)
                    return node.id == id ? shared == slots : shared.isEmpty
                } && (id.map { view[$0] != nil } ?? true)
        case .knows(let ids):
            ids.allSatisfy { view[$0]?.isResponsive == true }
        case .listsAsReplica(let replica, let master): view[replica]?.masterID == master
        case .ownEpoch(let epoch): view.myself?.configEpoch == Int64(epoch)
        case .forgotten(let id): view.myself != nil && view[id] == nil
        case .listsAsMaster(let id): view[id]?.isMaster == true
        case .isClusterMaster: view.myself?.isMaster == true
        default: false
        }
    }
}
