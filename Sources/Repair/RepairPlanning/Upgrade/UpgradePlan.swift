package import ClusterModel

/// The order in which servers are restarted with another version.
///
/// Replicas come first, since a server reads the data of older ones and not the other way round. Then one shard after
/// the other gets an upgraded master by a failover, and its former master is restarted at once, so that no more than
/// one shard is without its replica. Servers that have the version already are left out: for a half-done upgrade, the
/// plan covers the rest. A rollback is a plan whose target is the old version.
package struct UpgradePlan: Sendable {
    /// How to roll back to the old version.
    package enum Rollback: String, Sendable {
        /// The old version reads the new data, so the same procedure works in reverse.
        case sameOrder = "same-order"
        /// The old version can't read the new files, but can sync from a new master, or load an AOF of commands.
        case byReplication = "by-replication"
        /// After the first failover only a backup helps.
        case backupOnly = "backup-only"
    }

    package let target: UpgradeTarget
    /// Versions being upgraded from, oldest first.
    package let from: [ServerVersion]
    /// False if the new version can't read the data: then there is no order of restarts.
    package let isPossible: Bool
    package let rollback: Rollback
    /// The command that prints the steps of the rollback; nil if only a backup helps.
    package var rollbackCommand: String?
    /// What a person has to know before the first step, a sentence each.
    package var notes: [String] = []
    /// Something must be done first: a step is withheld, or slots are moving.
    package var isBlocked = false
    /// What to do on each host before the first step.
    package var preparation: [UpgradeInstruction] = []
    package var steps: [UpgradeStep] = []

    /// A plan without steps yet.
    ///
    /// - Parameters:
    ///   - versions: those that the servers run.
    ///   - hasHashFieldTTLs: whether the data uses a feature that RDB version 11 can't represent.
    package init(to target: UpgradeTarget, from versions: [ServerVersion], hasHashFieldTTLs: Bool = false) {
        self.target = target
        from = Set(versions.filter { !target.isReached(by: $0) }).sorted()
        isPossible = from.allSatisfy { old in
            old.rdbVersion.flatMap(target.version.reads) != false
                || old.adaptsRDB(for: target.version) && !hasHashFieldTTLs
        }
        rollback = Self.rollback(to: from, from: target.version)
    }

    private static func rollback(to old: [ServerVersion], from new: ServerVersion) -> Rollback {
        guard new.isKnown, let rdb = new.rdbVersion else { return .backupOnly }
        if old.allSatisfy({ $0.reads(rdb: rdb) ?? false }) { return .sameOrder }
        return old.allSatisfy { $0.reads(rdb: rdb) == true || new.adaptsRDB(for: $0) } ? .byReplication : .backupOnly
    }
}
