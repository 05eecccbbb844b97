import ClusterModel
import Collectors
import Examination
import Facts
import SampleCluster
import Testing

@testable import Repair

@Suite struct FollowOwnerTests {
    @Test("a replica with keys gets no other master while slots are unserved")
    func onlyCopy() throws {
        let made = try Examining(SampleCluster(), row: [("node", .text("127.0.0.1:9004"))])
        var sample = made.examination.sample
        sample.nodes[3].info = InfoText("# Keyspace\ndb0:keys=5,expires=0,avg_ttl=0\n")
        #expect(FollowOwner().plan(made.finding, made.with(sample)).steps.count == 1)
        sample.nodes.removeFirst()
        let result = FollowOwner().plan(made.finding, made.with(sample))
        #expect(result.steps.isEmpty && result.advice.first?.contains("only copy") == true)
    }
}
