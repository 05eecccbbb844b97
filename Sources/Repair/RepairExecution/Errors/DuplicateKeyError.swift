package import ClusterModel
import Localization
package import RESP
import RepairPlanning

/// A key that both sides of a migration have can't be compared, merged or renamed.
///
/// Some cases keep only the code of an error reply, because the rest may quote the key.
package enum DuplicateKeyError: Error {
    case notMerged(source: NodeName, target: NodeName, reply: RESPServerError)
    case notRenamed(NodeName, errorCode: String?)
    case valueTooLarge
    case unreadableType(String)
    case readRejected(NodeName, command: String, errorCode: String)
    case servedByBoth(KeyConflict)
    /// `--keep-both` can resolve this conflict.
    case renamable(KeyConflict, owner: NodeName, importer: NodeName)
}

extension DuplicateKeyError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .notMerged(let source, let target, let reply):
            "\(source) could not merge a key with its identical copy on \(target): \(reply)"
        case .notRenamed(let node, "NOPERM"):
            "\(node) could not rename a duplicate key. Grant the user +set +rename, then run the command again"
        case .notRenamed(let node, let errorCode):
            "\(node) could not rename a duplicate key: \(errorCode ?? "the name is taken")"
        case .valueTooLarge:
            "a single value is larger than 16 MiB"
        case .unreadableType(let type):
            "rcdoctor can't read values of the type \(type), and their serialized forms differ"
        case .readRejected(let node, let command, let errorCode):
            "\(node) rejected \(command) with \(errorCode)"
        case .servedByBoth(let conflict):
            "\(conflict). Both nodes serve clients. List the keys with CLUSTER GETKEYSINSLOT \(conflict.firstSlot) "
                + "100 on \(conflict.source), delete the unwanted copies with DEL, then run rcdoctor fix again"
        case .renamable(let conflict, let owner, let importer):
            "\(conflict). Clients read from \(owner). To finish without losing data, run rcdoctor fix with "
                + "--keep-both, which renames each duplicate on \(importer)"
        }
    }
}

/// The keys that both sides of a migration have, and that are not known to be equal.
package struct KeyConflict: Sendable, CustomStringConvertible {
    let source: NodeName
    let target: NodeName
    let slots: SlotSet
    /// One element for each key.
    let outcomes: [KeyComparison.Outcome]

    var firstSlot: Int { slots.min() ?? 0 }

    package var description: String {
        let byDetail = Dictionary(grouping: outcomes) { outcome in
            guard case .unknown(let reason) = outcome else { return "with different values" }
            return "that can't be compared (\(reason))"
        }
        let groups = byDetail.map { detail, keys in "\(keys.count.plural("key")) \(detail)" }
        return "\(source) and \(target) both hold \(groups.sorted().joined(separator: " and ")) in \(slots.named)"
    }
}
