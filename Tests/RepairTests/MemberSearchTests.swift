import ClusterModel
import Examination
import Nodes
import SampleCluster
import Synchronization
import TestSupport
import Testing

@testable import RepairPlanning

@Suite struct MemberSearchTests {
    private static func endpoint(_ port: Int) -> Endpoint { Endpoint(host: "127.0.0.1", port: port) }

    @Test(
        "the search widens until a node responds",
        arguments: [
            (9001, [9001...9001]), (9003, [9001...9001, 9002...9004]), (9006, [9001...9001, 9002...9004, 9001...9006]),
        ]
    )
    func widens(runningPort: Int, expected: [ClosedRange<Int>]) async throws {
        let scans = Mutex<[[Int]]>([])
        let search = MemberSearch { _ in
            (9002...9006).map(Self.endpoint)
        } scan: { sources in
            let ports = sources.seeds.map(\.port)
            scans.withLock { $0.append(ports) }
            let states = ports.map { ($0, $0 == runningPort ? NodeState.answered : .refused) }
            let cluster = SampleCluster(try ports.map { try SampleCluster.member($0) })
            return try Examining(cluster, states: Dictionary(uniqueKeysWithValues: states)).examination
        }
        let sources = Sources(seeds: [Self.endpoint(9001)], access: ClusterAccess())
        _ = try await search.examine(sources, keepsSeeds: false) { _, _ in }
        #expect(scans.withLock { $0 } == expected.map(Array.init))
    }

    @Test func `a lost node is not a seed of later scans`() throws {
        var examination = try Examining(SampleCluster()).examination
        examination.lost = ["127.0.0.1:9003"]
        #expect(examination.seedsForRescans(from: [9003, 9004].map(Self.endpoint)).map(\.port) == [9004])
        #expect(examination.seedsForRescans(from: [Self.endpoint(9003)]).map(\.port) == [9001])
    }
}
