import ClusterModel
import Deployment
import Facts

/// Whether more data, a new setting or a promotion would make a server evict keys or reject writes.
extension Server {
    private var hasEvictionPolicy: Bool { evictionPolicy.scope != .none }
    private var wouldRejectWrites: MemoryShortage {
        .wouldRejectWrites(name, used: countedMemory, limit: maxMemory ?? 0)
    }
    private var wouldEvict: MemoryShortage { .wouldEvict(name, used: countedMemory, limit: maxMemory ?? 0) }
    var isOutOfMemory: Bool { refusalsAsMaster(goodReplicas: nil).contains(.outOfMemory) }

    /// Why `bytes` more don't fit below maxmemory, leaving 5% for client buffers; nil if they fit.
    package func memoryShortage(for bytes: Int) -> MemoryShortage? {
        guard let maxMemory, bytes > 0, countedMemory.plus(bytes) > maxMemory / 20 * 19 else { return nil }
        return .noRoom(name, needed: bytes, used: countedMemory, limit: maxMemory, evicts: hasEvictionPolicy)
    }

    /// Why the node might evict keys if it imports slots; one slot may hold nearly all of the source's data.
    func eviction(byKeysOf other: Server) -> MemoryShortage? {
        hasEvictionPolicy && other.keys > 0 ? memoryShortage(for: other.datasetMemory) : nil
    }

    /// Why a new value would make the node evict keys or reject writes; nil if the value is harmless.
    func memoryShortage(bySetting name: String, to value: String) -> MemoryShortage? {
        // Nothing is evicted during an import, so the data may have grown beyond the limit.
        if name == "import-mode" { return value == "no" && hasEvictableKeys && isNearlyFull ? wouldEvict : nil }
        let changed = setting(name, to: value)
        let hasLowerLimit = changed.maxMemory ?? .max < maxMemory ?? .max
        if hasLowerLimit, changed.isAtMemoryLimit, !changed.hasEvictableKeys { return changed.wouldRejectWrites }
        let isTighter = hasLowerLimit || changed.evictionPolicy.scope > evictionPolicy.scope
        return isTighter && changed.hasEvictableKeys && changed.isNearlyFull ? changed.wouldEvict : nil
    }

    /// Why the node would soon reject writes if it stopped evicting keys.
    var shortageWithoutEviction: MemoryShortage? { isNearlyFull ? wouldRejectWrites : nil }

    /// Why the node would evict keys once promoted; a replica ignores maxmemory until then.
    ///
    /// The replica of a full cache is slightly above its limit, because of its buffers. That is tolerated unless the
    /// master is known to have more room.
    func evictionAsMaster(replacing master: Server?) -> MemoryShortage? {
        guard hasEvictableKeys, let maxMemory else { return nil }
        let masterHasMoreRoom = master.map { !$0.hasEvictionPolicy || $0.maxMemory ?? .max > maxMemory } ?? false
        return countedMemory > (masterHasMoreRoom ? maxMemory : maxMemory.plus(maxMemory / 10)) ? wouldEvict : nil
    }

    /// Why the node would reject writes once promoted; nil if its master has no more room.
    func rejectionAsMaster(replacing master: Server) -> MemoryShortage? {
        let masterHasMoreRoom = master.hasEvictableKeys || master.maxMemory ?? .max > maxMemory ?? .max
        return isOutOfMemory && masterHasMoreRoom ? wouldRejectWrites : nil
    }

}
