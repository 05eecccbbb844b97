package import ClusterModel

/// A server-managed slot migration (Valkey 9.0+ and Redis 8.4+), as one of its two ends records it.
package struct SlotMigrationFact: Fact {
    static let filledBy: [CollectorName] = [.slotMigrations]

    /// Address of the reporting node.
    package var node: NodeName
    /// Name of the migration, the same at both ends.
    package var name: String
    /// export or import.
    package var direction: PublicText
    /// Slots as ranges.
    package var slots: PublicText
    /// Node ID of the other end.
    package var peerID: AddressText?
    /// running, done or failed.
    package var result: PublicText
    /// Its state as the server reports it.
    package var state: PublicText
    /// Why it failed: \(MigrationFailure.glossary).
    package var cause: PublicText?
    /// The server's error message.
    package var text: MessageText?
    /// How long ago it last changed.
    package var ageSeconds: Int?
}
