package import ClusterModel
package import Localization

/// Why slots must not be migrated, reassigned or closed.
package enum SlotRefusal: Refusal, Equatable {
    case keysOutsideDatabase0
    case mayDropImportedSlot(NodeName, version: ServerVersion)
    case reassignmentDeletesKeys(NodeName, keys: Int, slots: SlotSet)
    case unassignmentHidesKeys(NodeName, slots: SlotSet)
    case closingHidesKeys(NodeName, keys: Int, slot: Int)
    case differentClusters(source: NodeName, target: NodeName)
    case hiddenKeys(NodeName, keys: Int)
    case keysHiddenFromClusterTool(NodeName)
    case oversizedKey(OversizedKey)

    package func text(in language: Language) -> String {
        switch self {
        case .keysOutsideDatabase0:
            language.localized(
                """
                This cluster has keys outside database 0. When redis-cli migrates a slot, it leaves these keys behind, \
                and the server then deletes them. Use rcdoctor fix, or valkey-cli --cluster of version 9.1 or later.
                """
            )
        case .mayDropImportedSlot(let node, let version):
            language.localized(
                """
                \(node) runs \(version), which can delete the keys of a newly imported slot (redis/redis#12564). \
                Upgrade to 7.2.4 or later first. Migrations by rcdoctor fix are not affected.
                """
            )
        case .reassignmentDeletesKeys(let node, let keys, let slots):
            "\(node) would delete \(keys.plural("key")) if slots \(slots) were reassigned."
        case .unassignmentHidesKeys(let node, let slots):
            language.localized("The keys that \(node) holds in slots \(slots.shortened) would become unreachable.")
        case .closingHidesKeys(let node, let keys, let slot):
            "Closing slot \(slot) would make \(keys.plural("key")) on \(node) unreachable."
        case .differentClusters(let source, let target):
            "Slots can't migrate from \(source) to \(target), which is not in the same cluster."
        case .hiddenKeys(let node, let keys):
            "\(node) has \(keys.plural("key")) that may belong to this slot (counted by DBSIZE, but not listed "
                + "in any slot)."
        case .keysHiddenFromClusterTool(let node):
            "\(node) has hidden keys in slots that it does not own, and redis-cli would miss them."
        case .oversizedKey(let key):
            key.text(in: language)
        }
    }
}
