import ClusterModel
import Deployment
import Gate
import Localization

/// The steps that put migrated keys on the disk of their new master.
///
/// The source deletes each key that it has sent, and soon saves that. A receiver with an AOF has the keys on disk at
/// once. With only an RDB file, a crash before its next save point would lose keys that have been saved for years.
extension RepairPlan {
    /// Adds a save for each master that gets keys and needs one.
    mutating func addSaves(in deployment: Deployment, language: Language) {
        let receivers = steps.compactMap(\.move).filter { deployment.needsSave(after: $0) }.map(\.target.node)
        add(saves: receivers.map { .saveKeys(on: $0, origin: .request(.save), in: language) })
    }

    /// Inserts saves after the last migration; they run one after the other, so no two servers fork at once.
    mutating func add(saves: [RepairStep]) {
        let missing = saves.grouped(by: \.node).compactMap(\.first).filter { step(like: $0) == nil }
        // A step of another origin would put a rescan between the steps of a finding.
        guard maintenance != nil else { return steps += missing }
        steps.insert(contentsOf: missing, at: steps.lastIndex { $0.move != nil }.map { $0 + 1 } ?? 0)
    }

    /// Removes the saves whose migrations are no longer in the plan.
    mutating func removeNeedlessSaves() {
        let receivers = Set(steps.compactMap(\.move?.target.node))
        steps.removeAll { $0.origin == .request(.save) && !receivers.contains($0.node) }
    }
}

extension RepairStep {
    /// A save has its own label, so that it also runs for the keys that have moved before a migration failed.
    static func saveKeys(on node: NodeName, origin: StepOrigin, in language: Language) -> RepairStep {
        let title = language.localized("save the migrated keys with BGSAVE, so that a crash does not lose them")
        var step = RepairStep(request: origin, on: node, title: title, action: .saveKeys)
        step.ordering.isBestEffort = true
        return step
    }
}

extension Deployment {
    /// Whether only a save puts the keys of a migration on disk; without CONFIG, either server's past saves count.
    fileprivate func needsSave(after move: SlotMove) -> Bool {
        guard let receiver = self[move.target.node], !receiver.writesAOF else { return false }
        if receiver.hasAllSettings { return receiver.savesRDB }
        return copies[move.target.node].hasOwnRDB || copies[move.source.node].hasOwnRDB
            || self[move.source.node]?.savesRDB == true
    }
}
