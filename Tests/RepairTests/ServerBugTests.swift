import ClusterModel
import Testing

@Suite struct ServerBugTests {
    @Test(
        "atomic migration is used only from the releases that have all of its fixes",
        arguments: [
            ("8.1.4", false), ("9.0.3", false), ("9.0.8", false), ("9.0.9", true), ("9.1.0", false), ("9.1.4", false),
            ("9.1.5", true), ("9.2.1", false), ("9.2.2", true), ("10.0.0", true), ("255.255.255", false),
        ]
    )
    func atomicMigration(valkey: String, isSound: Bool) throws {
        #expect(try #require(ServerVersion(.valkey, text: valkey)).hasSoundAtomicMigration == isSound)
        #expect(try !#require(ServerVersion(.redis, text: valkey)).hasSoundAtomicMigration)
    }

    @Test(arguments: [("7.0.12", false), ("7.0.13", true), ("7.2.3", true), ("7.2.4", false)])
    func droppedSlots(redis: String, isAffected: Bool) throws {
        #expect(ServerBug.dropsImportedSlot.affects(try #require(ServerVersion(.redis, text: redis))) == isAffected)
    }
}
