package import ClusterModel
package import Gate
import Localization
import Platform
import RepairPlanning
import Rules

/// A backup could not be saved or restored.
package enum BackupError: Error {
    case fileChanged(path: String)
    case slotsWithoutOwner
    case noSingleMaster
    case evictedKeys(NodeName, count: Int)
    case missingDatabase(NodeName, database: Int)
    case missingModule(NodeName, type: String)
    case noFunctions(NodeName)
    case misreadValue(NodeName)
    case valueTooLarge(NodeName, bytes: Int, setting: String)
    case directoryNotCreated(any Error)
    case diskFull(directory: String, neededBytes: Int, freeBytes: Int)
    case fileNotCreated(path: String, error: any Error)
    case fileNotWritten(path: String, error: any Error)
    case unreadableFunctions(NodeName, errorCode: String)
    case unreadableKeys(NodeName, errorCode: String)
    case keysNotListed(NodeName)
    case hiddenKeys(NodeName, count: Int)
    case keysInForeignSlot(NodeName)
    case writeFailed(NodeName, file: DataFile)
    case dataFilesNotFound
    case failed(NodeName, cause: RepairError)
    case syncedMeanwhile(NodeName)
    case syncRefused(NodeName, reply: String)
    case syncStalled(NodeName, seconds: Int)
    case masterReplaced(NodeName)
    case newerFormat(NodeName, rdbVersion: Int)
}

extension BackupError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .fileChanged(let path):
            "\(path) has changed since it was checked"
        case .slotsWithoutOwner:
            "some of these keys are in slots that have no single owner. Run rcdoctor fix first, or select other "
                + "slots with --slots"
        case .evictedKeys(let node, let count):
            "\(node) has evicted \(count.plural("key")) meanwhile. Raise its maxmemory"
        case .noSingleMaster:
            "the target has no running master, or several. Specify the master, or run rcdoctor fix first"
        case .missingDatabase(let node, let database):
            "some keys are in database \(database), which \(node) does not have. Restore them to a server that has "
                + "that database"
        case .missingModule(let node, let type):
            "some keys have the module type \(type), which \(node) can't load. Load that module, in the same or a "
                + "later version"
        case .noFunctions(let node):
            "the backup has functions, which \(node) does not support. To restore only the keys, add --match '*'"
        case .misreadValue(let node):
            "\(node) or its replica would misread a value, because some releases of Redis 8.8 and 8.10 and of Valkey 8.0 "
                + "and 9.1 encode it differently. Restore it to the version that wrote it, or to the latest release of "
                + "the same product"
        case .valueTooLarge(let node, let bytes, let setting):
            "a key has \(Formatter.bytes(Int64(bytes))), which is more than \(node) accepts. Raise its \(setting) to at "
                + "least \(bytes)"
        case .directoryNotCreated(let error):
            "\(error)"
        case .diskFull(let directory, let neededBytes, let freeBytes):
            "the backup needs about \(Formatter.bytes(Int64(neededBytes))), but \(directory) has only "
                + "\(Formatter.bytes(Int64(freeBytes))) free. Set XDG_STATE_HOME to a directory with more space"
        case .fileNotCreated(let path, let error):
            "\(path): \(error)"
        case .fileNotWritten(let path, let error):
            "\(path): \(SystemReason.of(error))"
        case .unreadableFunctions(let node, let errorCode):
            "cannot read the functions of \(node): \(errorCode)"
        case .unreadableKeys(let node, let errorCode):
            "cannot read the keys of \(node): \(errorCode)"
        case .keysNotListed(let node):
            "cannot list the keys of \(node)"
        case .hiddenKeys(let node, let count):
            "\(node) has \(count.plural("unreadable key")) in slots that it does not own"
        case .keysInForeignSlot(let node):
            "\(node) has keys in a slot that its shard does not own, and does not serve them. For a replica, add "
                + "--ssh, so that rcdoctor can back up its RDB file instead"
        case .writeFailed(let node, let file):
            "\(node) could not write its \(file == .rdb ? "RDB file" : "AOF"). Its log has the reason"
        case .dataFilesNotFound:
            "the data files could not be located"
        case .failed(let node, let cause):
            "the backup of \(node) failed: \(cause)"
        case .syncedMeanwhile(let node):
            "\(node) has synced during the backup, which may be incomplete"
        case .syncRefused(let node, let reply):
            "\(node) refused the full sync (\(reply)). The user needs the permissions +psync and +replconf"
        case .syncStalled(let node, let seconds):
            "\(node) has sent nothing for \(seconds) seconds"
        case .masterReplaced(let node):
            "\(node) has stopped, restarted or become a replica meanwhile"
        case .newerFormat(let node, let rdbVersion):
            "some values are encoded for RDB version \(rdbVersion), which \(node) or its replica can't read. "
                + "Restore them to a server of the version that wrote them, or select other keys with --match"
        }
    }
}
