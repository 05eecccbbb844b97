package import Deployment
package import Facts
package import GRDB
package import Samples

/// Computes one derived table from facts that are already in the store.
package protocol Derivation: Sendable {
    associatedtype Derived: Fact
    static func derive(from db: Database) throws -> [Derived]
}

/// All derivations, in dependency order.
///
/// They depend on collected facts only, so they run again for each snapshot that is loaded. Missing input gives no rows;
/// only a database error throws.
package enum Derivations {
    /// Cluster membership as all nodes see it.
    private static let first: [any Derivation.Type] = [
        MemberDerivation.self, ShardDerivation.self, MaintenanceDerivation.self, PastFailureDerivation.self,
        ServerStatusDerivation.self,
    ]
    private static let second: [any Derivation.Type] = [
        UnknownMemberDerivation.self, GhostMemberDerivation.self, AbsentMemberDerivation.self,
        PartitionDerivation.self, ConfigDriftDerivation.self, OutputLimitDerivation.self,
        SavePointDerivation.self, SlotGapDerivation.self, OpenSlotDerivation.self, StrayKeysDerivation.self,
        AddressClaimDerivation.self,
        ConfigDifferenceDerivation.self,
    ]

    /// These follow the table `authentication`.
    private static let last: [any Derivation.Type] = [
        ACLDifferenceDerivation.self,
        PlacementDerivation.self, ConnectionAttemptDerivation.self, BrokenConnectionDerivation.self,
        AnomalyDerivation.self, UpgradeSettingDerivation.self,
    ]

    /// Fills all derived tables of a store that holds what was collected.
    ///
    /// - Parameter samples: the nodes whose replies were written to the store; they save time, and a plan needs them.
    /// - Returns: the model whose answers are in the last tables.
    @discardableResult
    package static func run(on store: FactStore, samples: [NodeSample] = []) throws -> Deployment {
        try store.derive { db, writer in
            try CapturedRecoveries.mark(in: db)
            try addInfoTables(in: db, samples: samples, to: writer)
            for derivation in first { try add(derivation, in: db, to: writer) }

            let replication = try ReplicationReports(db, samples: samples)
            try writer.add(ReplicaLinkDerivation.derive(from: db, reports: replication))
            try writer.add(AttachedReplicaDerivation.derive(from: db, reports: replication))
            try addViewDifferences(in: db, to: writer)
            for derivation in second { try add(derivation, in: db, to: writer) }
            let authentication = try AuthenticationModel(db)
            try writer.add(AuthenticationDerivation.answers(of: authentication, in: db))
            for derivation in last { try add(derivation, in: db, to: writer) }

            try writer.add(LossyStartDerivation.derive(from: db, authentication: authentication))
            let copies = try Copies(db, samples: samples)
            try writer.add(CopyDerivation.derive(from: copies))
            let timeline = try TimelineDerivation.derive(from: db)
            try writer.add(timeline)
            try writer.add(SequenceDerivation.derive(from: timeline))
            let deployment = try Deployment(db, samples: samples, copies: copies, authentication: authentication)
            try deployment.writeAnswers(to: writer)
            return deployment
        }
    }

    private static func addInfoTables(in db: Database, samples: [NodeSample], to writer: borrowing FactWriter) throws {
        let replies = try InfoReplies(db, samples: samples)
        try InfoReports(db, replies: replies).writeViews(to: writer)
        try writer.add(KeyspaceDerivation.derive(from: replies))
        try writer.add(CommandStatDerivation.derive(from: replies))
        try writer.add(ErrorStatDerivation.derive(from: replies))
        try writer.add(KeySizeDerivation.derive(from: replies))
        try writer.add(CounterDerivation.derive(from: db, replies: replies))
    }

    private static func addViewDifferences(in db: Database, to writer: borrowing FactWriter) throws {
        let views = try Views(db)
        let claims = SlotClaims(views)
        try writer.add(BlindSpotDerivation.derive(from: views))
        try writer.add(SlotDisagreementDerivation.derive(from: views, claims: claims))
        try writer.add(SlotConflictDerivation.derive(from: db, views: views, claims: claims))
        try writer.add(SlotDisownedDerivation.derive(from: db, views: views, claims: claims))
    }

    private static func add<Kind: Derivation>(
        _ derivation: Kind.Type,
        in db: Database,
        to writer: borrowing FactWriter
    ) throws {
        try writer.add(derivation.derive(from: db))
    }
}
