package import Facts
package import GRDB

/// Computes one derived table from facts that are already in the store.
package protocol Derivation: Sendable {
    associatedtype Derived: Fact
    static func derive(from db: Database) throws -> [Derived]
}

/// Computes one derived table from each node's INFO replication, which is parsed once for all such derivations.
package protocol ReplicationDerivation: Sendable {
    associatedtype Derived: Fact
    static func derive(from db: Database, reports: ReplicationReports) throws -> [Derived]
}

/// All derivations, in dependency order.
///
/// They read collected tables only, so they run again for each snapshot that is loaded. Missing input gives no rows;
/// only a database error throws.
package enum Derivations {
    /// INFO's list fields, and cluster membership as all nodes see it.
    private static let first: [any Derivation.Type] = [
        KeyspaceDerivation.self, CommandStatDerivation.self, ErrorStatDerivation.self, KeySizeDerivation.self,
        MemberDerivation.self, ShardDerivation.self, MaintenanceDerivation.self, PastFailureDerivation.self,
    ]
    /// Derivations that need the members and INFO replication of all nodes.
    private static let ofReplication: [any ReplicationDerivation.Type] = [
        ReplicaLinkDerivation.self, AttachedReplicaDerivation.self,
    ]
    private static let last: [any Derivation.Type] = [
        SlotDisagreementDerivation.self, UnknownMemberDerivation.self, GhostMemberDerivation.self,
        AbsentMemberDerivation.self, BlindSpotDerivation.self,
        PartitionDerivation.self, TakeoverDerivation.self, ConfigDriftDerivation.self, OutputLimitDerivation.self,
        SavePointDerivation.self, SlotGapDerivation.self, OpenSlotDerivation.self, StrayKeysDerivation.self,
        AddressClaimDerivation.self, SlotConflictDerivation.self, SlotDisownedDerivation.self,
        ConfigDifferenceDerivation.self, AuthenticationDerivation.self, ACLDifferenceDerivation.self,
        PlacementDerivation.self, ConnectionAttemptDerivation.self, BrokenConnectionDerivation.self,
        AnomalyDerivation.self, UpgradeSettingDerivation.self, CopyDerivation.self, TimelineDerivation.self,
        SequenceDerivation.self, ClientImpactDerivation.self,
    ]

    /// Fills all derived tables of a store that holds what was collected.
    package static func run(on store: FactStore) throws {
        try store.derive { db, writer in
            try InfoReports(db).writeViews(to: writer)
            for derivation in first { try add(derivation, in: db, to: writer) }
            let replication = try ReplicationReports(db)
            for derivation in ofReplication { try add(derivation, reports: replication, in: db, to: writer) }
            for derivation in last { try add(derivation, in: db, to: writer) }
        }
    }

    private static func add<Kind: Derivation>(
        _ derivation: Kind.Type,
        in db: Database,
        to writer: borrowing FactWriter
    ) throws {
        try writer.add(derivation.derive(from: db))
    }

    private static func add<Kind: ReplicationDerivation>(
        _ derivation: Kind.Type,
        reports: ReplicationReports,
        in db: Database,
        to writer: borrowing FactWriter
    ) throws {
        try writer.add(derivation.derive(from: db, reports: reports))
    }
}
