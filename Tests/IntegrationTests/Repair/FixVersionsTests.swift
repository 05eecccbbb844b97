import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Key and slot migrations on other server versions.
    @Suite struct FixVersionsTests {
        @Test(
            "an interrupted slot migration is finished and undone on other versions",
            arguments: ServerExecutable.sample
        )
        func move(server: ServerExecutable) async throws {
            try await TestCluster.with(nodes: 3, executable: server.path) { cluster in
                let (source, target) = (cluster.members[0], cluster.members[1])
                let tag = TestCluster.key(inSlot: 100)
                for number in 0..<50 { try source.execute("SET", "\(tag)\(number)", "v") }
                try target.execute("CLUSTER", "SETSLOT", "100", "IMPORTING", try cluster.id(of: source))
                try source.execute("CLUSTER", "SETSLOT", "100", "MIGRATING", try cluster.id(of: target))
                let fix = try await cluster.apply("--only", "slots/slot-migration-interrupted")
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try target.ask("CLUSTER", "COUNTKEYSINSLOT", "100").integer == 50)
                let undo = try await cluster.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 0, "\(undo.text)")
                #expect(try source.ask("CLUSTER", "COUNTKEYSINSLOT", "100").integer == 50)
            }
        }
    }
}
