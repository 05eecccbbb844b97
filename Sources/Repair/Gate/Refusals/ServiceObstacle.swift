package import ClusterModel
package import Facts
package import Localization
import Rules

/// Why the servers are not healthy enough for planned work, or are not known to be.
package enum ServiceObstacle: Refusal, Equatable {
    case finding(FindingRefusal)
    case noMaster
    case shuttingDown(NodeName)
    case unfinishedFailover(NodeName)
    case uncoveredSlots(count: Int)
    case disputedSlots(SlotSet)
    case clusterDown(NodeName)
    case unfinishedMigration(NodeName)
    case suspectedMaster(NodeName)
    case unsettledSentinel(NodeName, group: String)
    case stopped(NodeName)
    case leased([NodeName], releaseCommand: String)
    case unexamined(NodeName, state: NodeState)
    case notSynced(NodeName)
    case lagging(NodeName, bytes: Int, lag: Duration)
    case missingKeys(NodeName, count: Int)
    case evictedKeys(NodeName, count: Int)
    case rejectedWrites(NodeName)
    case unknownMinReplicas(NodeName)
    case tooFewReplicas(NodeName, required: Int, remaining: Int)
    case unqueriedSentinels
    case unlistedReplica(NodeName, voter: NodeName)
    case unreadConfigFile(NodeName)
    case pendingEdits(replica: NodeName)

    package func text(in language: Language) -> String {
        switch self {
        case .finding(let refusal):
            refusal.text(in: language)
        case .noMaster:
            language.localized("rcdoctor found no master that is serving clients.")
        case .shuttingDown(let master):
            language.localized("The master \(master) is shutting down, and is waiting for its replicas.")
        case .unfinishedFailover(let master):
            language.localized("A FAILOVER command on \(master) has not finished.")
        case .uncoveredSlots(let count):
            language.localized("The cluster has \(count, "slot") without a master.")
        case .clusterDown(let node):
            language.localized("\(node) does not report cluster_state:ok.")
        case .unfinishedMigration(let node):
            language.localized(
                "A slot migration on \(node) has not finished. Wait for it, or run rcdoctor fix if it was interrupted."
            )
        case .disputedSlots(let slots):
            language.localized("Several masters claim these slots: \(slots.shortened). Run rcdoctor fix first.")
        case .suspectedMaster(let master):
            language.localized("Some nodes flag the master \(master) as failing.")
        case .unsettledSentinel(let sentinel, let group):
            language.localized(
                """
                Sentinel \(sentinel) does not report the master \"\(group)\" as healthy. A failover may be in \
                progress.
                """
            )
        case .stopped(let node):
            language.localized("\(node) is not running.")
        case .leased(let nodes, let command):
            language.localized(
                """
                A drain has cleared \(language.names(nodes)) for a restart.\nOnly if no restart is planned, end that \
                lease now:\n  \(command)\nOtherwise it ends with the restart, or within 20 minutes.
                """
            )
        case .unexamined(let node, let state):
            language.localized("rcdoctor could not examine \(node) (\(state.rawValue.replacing("_", with: " "))).")
        case .notSynced(let replica):
            language.localized("The replica \(replica) has not synced with its master.")
        case .lagging(let replica, let bytes, let lag):
            language.localized(
                """
                The replica \(replica) is \(Formatter.bytes(Int64(bytes))) behind its master, and last acknowledged \
                \(lag.components.seconds) s ago.
                """
            )
        case .missingKeys(let replica, let count):
            language.localized(
                """
                The replica \(replica) lacks \(count, "key") of its master. Restart the replica without its RDB and \
                AOF files to force a full sync.
                """
            )
        case .evictedKeys(let replica, let count):
            language.localized(
                """
                The replica \(replica) has evicted \(count, "key") that its master may still have. Restart the \
                replica without its RDB and AOF files to force a full sync.
                """
            )
        case .rejectedWrites(let replica):
            language.localized(
                """
                The replica \(replica) has rejected writes from its newer master. Stop using new commands, and restart \
                the replica without its RDB and AOF files to force a full sync.
                """
            )
        case .unknownMinReplicas(let master):
            language.localized("\(master) uses min-replicas-to-write, and rcdoctor can't read its value.")
        case .tooFewReplicas(let master, let required, let remaining):
            language.localized(
                """
                \(master) would refuse writes: min-replicas-to-write is \(required), and the shard would have \
                \(remaining, "replica"). Add a replica, or lower that setting.
                """
            )
        case .unqueriedSentinels:
            language.localized(
                """
                Sentinels monitor these servers, but rcdoctor could not query the Sentinels. Pass the address of a \
                Sentinel to rcdoctor.
                """
            )
        case .unlistedReplica(let replica, let voter):
            language.localized("\(voter) does not list \(replica) as a working replica.")
        case .unreadConfigFile(let node):
            language.localized(
                "rcdoctor could not read the config file of \(node). Check access to the host, or add --sudo."
            )
        case .pendingEdits(let replica):
            language.localized(
                """
                The config file of \(replica) has edits that the replica has not loaded, and a Sentinel failover would \
                overwrite them. Restart that replica first, or revert the edits.
                """
            )
        }
    }
}
