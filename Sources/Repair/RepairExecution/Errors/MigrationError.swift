package import ClusterModel
package import Gate
import Localization
package import RESP
import RepairPlanning

/// Slots or keys could not be migrated.
package enum MigrationError: Error {
    case slotChangeRejected(NodeName, slot: Int, reply: RESPServerError)
    case noBusMessages(source: NodeName, target: NodeName)
    case keysRemain(source: NodeName, target: NodeName)
    case keysNotListed(source: NodeName, reply: RESPValue)
    case keysNotMeasured(source: NodeName, cause: RepairError)
    case keyRejected(source: NodeName, target: NodeName, bytes: Int, reply: RESPServerError)
    case keyTooLarge(OversizedKey)
    case missingDatabase(Int, target: NodeName, reply: RESPServerError)
    /// A planned migration has stopped between two windows, so no slot is open.
    case replicasBehind([NodeName], target: NodeName)
    case interrupted(doneSlots: Int, totalSlots: Int, openSlots: Int)
    case ownerChanged(slots: SlotSet, source: NodeName, target: NodeName)
    case slotNotEmpty(slot: Int, source: NodeName, keys: Int)
    case clientsKeepWriting(slots: SlotSet, source: NodeName, target: NodeName)
    /// An atomic migration continues, because a server can only cancel all of its migrations.
    case sharesCancellation(source: NodeName)
    case cancellationRejected(source: NodeName, reply: RESPServerError)
    case cancelled(source: NodeName)
    /// Any failure after the migration has begun.
    case stopped(cause: RepairError)
}

extension MigrationError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .slotChangeRejected(let node, let slot, let reply):
            "\(node) rejected a change to slot \(slot): \(reply)"
        case .noBusMessages(let source, let target):
            "\(target) receives no cluster bus messages from \(source), so no slot was migrated. Check the bus "
                + "ports between them, then run rcdoctor fix again"
        case .keysRemain(let source, let target):
            "\(source) still holds keys that it reported as migrated to \(target). No data was lost"
        case .keysNotListed(let source, let reply):
            "cannot list the keys of \(source): \(reply.error?.description ?? "\(reply)")"
        case .keysNotMeasured(let source, let cause):
            "\(source) rejected MEMORY USAGE, so rcdoctor assumes that these keys are as large as its "
                + "entire dataset. \(cause)"
        case .keyRejected(let source, let target, let bytes, let reply):
            "\(source) could not move a key to \(target): \(reply). "
                + Self.sizeHint(bytes: bytes, target: target, reply: reply)
                + "To finish the migration, run rcdoctor fix again or use --resume"
        case .keyTooLarge(let key):
            key.description
        case .missingDatabase(let database, let target, let reply):
            "\(target) can't take the keys of database \(database): \(reply)"
        case .replicasBehind(let replicas, let target):
            "the migration has stopped, because the replica \(replicas.joined(separator: ", ")) does not keep up with "
                + "\(target), and a failover would lose the keys that it lacks. Repair that replication link first"
        case .interrupted(let doneSlots, let totalSlots, let openSlots):
            "interrupted: \(doneSlots) of \(totalSlots) slots are done, and " + Self.state(ofOpenSlots: openSlots)
        case .ownerChanged(let slots, let source, let target):
            "slots \(slots) are no longer owned by either \(source) or \(target)"
        case .slotNotEmpty(let slot, let source, let keys):
            "slot \(slot) was not reassigned, because \(source) still holds \(keys.plural("key")) in it, which "
                + "would be deleted. Run rcdoctor fix again"
        case .clientsKeepWriting(let slots, let source, let target):
            "clients keep writing to slots \(slots) on \(source), although \(target) owns these slots. "
                + "Stop the clients, then run rcdoctor fix again"
        case .sharesCancellation(let source):
            Self.stillRunning(on: source) + ". Cancelling it would also cancel other migrations"
        case .cancellationRejected(let source, let reply):
            Self.stillRunning(on: source) + " (\(reply))"
        case .cancelled(let source):
            "interrupted: the migration was cancelled, and \(source) still owns the slots"
        case .stopped(let cause):
            cause.description
        }
    }

    /// The target closes the connection if a value exceeds either limit.
    private static func sizeHint(bytes: Int, target: NodeName, reply: RESPServerError) -> String {
        guard reply.kind == .transferFailed, bytes > 1 << 20 else { return "" }
        return "The key is about \(bytes >> 20) MiB. Check that proto-max-bulk-len and "
            + "client-query-buffer-limit are higher on \(target) and its replicas. "
    }

    private static func state(ofOpenSlots count: Int) -> String {
        count == 0 ? "none is open" : "\(count) \(count == 1 ? "is" : "are") still open"
    }

    private static func stillRunning(on source: NodeName) -> String {
        "interrupted: the migration continues on \(source). Check the result with CLUSTER GETSLOTMIGRATIONS"
    }
}
