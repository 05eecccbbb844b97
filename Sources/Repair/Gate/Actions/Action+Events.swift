import ClusterModel
import Deployment

extension Action {
    /// What becomes of a deployment once the action has run on a node.
    func events(on node: NodeName, in deployment: Deployment) -> [Deployment.Event] {
        let copies = deployment.copies
        switch self {
        case .set(let name, let word):
            guard let value = word.literal else { return [] }
            let change = SettingChange(of: name, on: node, server: deployment[node], to: value)
            return [.setting(node, name: change.name, value: change.new)]
        case .failover: return [.failover(to: node)]
        case .switchOver(let address): return [.failover(to: copies.node(at: address), isSynced: true)]
        case .sentinelFailover(let group):
            return deployment.sentinel(node, of: group)?.candidate.map { [.failover(to: $0)] } ?? []
        case .promote: return [.promotion(node)]
        case .replicaOf(let address): return [.follow(node, master: copies.node(at: address), isSynced: true)]
        case .replicate(let id): return [.follow(node, master: deployment.name(of: id), isSynced: false)]
        case .onHost(.start): return [.start(node)]
        case .onHost(.edit): return address.map { [.savedMaster(node, master: copies.node(at: $0))] } ?? []
        case .erase: return [.erasure(node)]
        case .move(let move):
            return [.slotsLost(move.source.node, move.slots)]
                + (move.kind == .slots ? [.slotsGained(move.target.node, move.slots)] : [])
        case .addSlots(let slots): return [.slotsGained(node, slots)]
        case .addSlotRange(let slots): return [.slotsGained(node, SlotSet(range: slots))]
        case .openSlots(let slots, let isImporting, _): return isImporting ? [] : [.migrationOpened(node, slots)]
        case .loadLibrary(.libraryCode(let source, let name)): return [.libraryCopied(name, from: source, to: node)]
        case .flushSlots: return [.slotsLost(node, .all)]
        // A server that is stopped may be restarted at once, so it keeps its role.
        case .shutDown: return []
        case .rewriteConfig, .setUser, .deleteUser, .saveUsers, .sentinelSet, .sentinelReset, .sentinelRemove,
            .sentinelMonitor, .meet, .forget, .reset, .deleteSlots, .assignSlot, .closeSlots, .setEpoch, .bumpEpoch,
            .saveNodesConf, .unpause, .killScript, .flushScripts, .loadLibrary, .deleteLibrary, .onHost(.restore),
            .onHost(.putBackEdits), .saveCopy, .saveKeys, .clearFile, .disconnectSubscribers, .unknown:
            return []
        }
    }
}
