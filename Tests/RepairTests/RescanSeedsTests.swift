import ClusterModel
import Examination
import SampleCluster
import TestSupport
import Testing

@testable import RepairPlanning

@Suite struct RescanSeedsTests {
    private static func endpoint(_ port: Int) -> Endpoint { Endpoint(host: "127.0.0.1", port: port) }

    @Test func `a lost node is not a seed of later scans`() throws {
        var examination = try Examining(SampleCluster()).examination
        examination.lost = ["127.0.0.1:9003"]
        #expect(examination.seedsForRescans(from: [9003, 9004].map(Self.endpoint)).map(\.port) == [9004])
        #expect(examination.seedsForRescans(from: [Self.endpoint(9003)]).map(\.port) == [9001])
    }
}
