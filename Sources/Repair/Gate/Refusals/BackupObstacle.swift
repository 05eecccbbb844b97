package import ClusterModel
package import Deployment
package import Localization
import Rules

/// Why a backup lacks some keys, or may lack them; sizes are in bytes.
package enum BackupObstacle: Refusal, Equatable {
    case uncoveredSlots(SlotSet)
    case unqueriedMaster(NodeName)
    case noMemory(NodeName, needed: Int, free: Int)
    case noOvercommit(NodeName, needed: Int, free: Int)
    case overwritesFile(NodeName, rule: String?)
    case mayOverwriteFile(NodeName)
    case createsFile(NodeName)
    case deletesFile(NodeName)
    case backlogEvicts(NodeName)
    case olderSnapshot(NodeName)
    case localFailure(directory: String, reason: String)
    case behindMaster(NodeName)
    case writesOnlyOnReplica(NodeName)
    case failedTransfer(NodeName, reason: String)
    case missingShard(master: NodeName)
    case migratingSlots(NodeName)
    case changedSlots(NodeName)

    package func text(in language: Language) -> String {
        func size(_ bytes: Int) -> String { Formatter.bytes(Int64(bytes)) }
        return switch self {
        case .uncoveredSlots(let slots):
            language.localized("No master that responds serves these slots: \(slots.shortened).")
        case .unqueriedMaster(let master):
            language.localized(
                "The master \(master) does not respond, and its replicas serve no sync meanwhile. Run rcdoctor fix."
            )
        case .noMemory(let node, let needed, let free):
            language.localized(
                """
                A fork of \(node) needs about \(size(needed)) of memory, but its host or container has only \
                \(size(free)) free. Free some memory, or add a replica on another host.
                """
            )
        case .noOvercommit(let node, let needed, let free):
            language.localized(
                """
                A fork of \(node) may fail, because the server uses \(size(needed)) and its host has only \
                \(size(free)) available. Set vm.overcommit_memory to 1 on that host.
                """
            )
        case .overwritesFile(let node, nil):
            language.localized(
                """
                A sync would overwrite the RDB file of \(node), which has keys that the server lacks. Set \
                repl-diskless-sync to yes on that server.
                """
            )
        case .mayOverwriteFile(let node):
            language.localized(
                """
                \(node) has started empty with an AOF, so it may have an RDB file that it has not loaded, and that a \
                sync would overwrite. Set repl-diskless-sync to yes on that server, or add --ssh to look for the file.
                """
            )
        case .createsFile(let node):
            language.localized(
                """
                \(node) has no persistence. A sync would leave an RDB file there, whose old keys would return at any \
                later start. Set repl-diskless-sync to yes on that server.
                """
            )
        case .deletesFile(let node):
            language.localized(
                """
                A sync would delete the RDB file of \(node), because of rdb-del-sync-files. Set repl-diskless-sync to \
                yes on that server.
                """
            )
        case .backlogEvicts(let node):
            language.localized(
                """
                A sync would make \(node) evict keys, because it creates a replication backlog, which does not fit \
                below maxmemory. Lower repl-backlog-size on that server, or raise maxmemory.
                """
            )
        case .olderSnapshot(let node):
            language.localized("\(node) has only sent files that lack writes from before the backup began.")
        case .localFailure(let directory, let reason):
            language.localized("\(directory) can't be written to: \(reason).")
        case .overwritesFile(let node, let rule?):
            language.localized(
                """
                A sync would overwrite the RDB file of \(node), which may still be needed (see \(rule) in a scan). \
                Set repl-diskless-sync to yes on that server.
                """
            )
        case .behindMaster(let replica):
            language.localized("The replica \(replica) has not caught up with its master.")
        case .writesOnlyOnReplica(let replica):
            language.localized(
                "The disconnected replica \(replica) has writes that its master lacks. Run rcdoctor fix."
            )
        case .failedTransfer(let node, let reason):
            language.localized("The transfer from \(node) failed: \(reason)")
        case .missingShard(let master):
            language.localized("The keys of \(master) were not backed up.")
        case .migratingSlots(let master):
            language.localized("\(master) is migrating slots, so keys of these slots may be missing.")
        case .changedSlots(let master):
            language.localized(
                "\(master) has migrated slots, changed its role or stopped responding meanwhile, so keys may be missing."
            )
        }
    }
}

extension Deployment {
    /// Nil unless the memory for a fork is known to be lacking.
    package func obstacle(toForking server: Server) -> BackupObstacle? {
        switch forkShortage(of: server) {
        case .noOvercommit(let needed, let free): .noOvercommit(server.name, needed: needed, free: free)
        case .noMemory(let needed, let free): .noMemory(server.name, needed: needed, free: free)
        case nil: nil
        }
    }
}
