import ClusterModel
import Facts
import SampleCluster
import Testing

@testable import RepairPlanning

@Suite struct MeetNodeTests {
    private let row: [(String, FactValue)] = [("node", .text("127.0.0.1:9004"))]

    @Test("a member that one node has forgotten is introduced to that node")
    func forgotten() throws {
        var cluster = try SampleCluster()
        cluster[9002].forgotten = [try SampleCluster.id(9004)]
        let result = try Examining(cluster, row: row).plan(MeetNode())
        #expect(result.steps.lines == ["9002: CLUSTER MEET 127.0.0.1 9004"])
    }

    @Test("two clusters are not merged, even if rcdoctor reaches only a replica of one of them")
    func otherCluster() throws {
        var remote = [try SampleCluster.member(9001, slots: "0-16383")]
        remote.append(try SampleCluster.member(9004, master: remote[0].id))
        remote[0].answers = false
        var local = [try SampleCluster.member(9002, slots: "0-99"), try SampleCluster.member(9003, slots: "100-16383")]
        for index in 0...1 {
            remote[index].forgotten = .init(local.map(\.id))
            local[index].forgotten = .init(remote.map(\.id))
        }
        let result = try Examining(SampleCluster(remote + local), row: row).plan(MeetNode())
        #expect(result.steps.isEmpty)
        #expect(result.advice.first?.contains("belong to different clusters") == true)
    }
}
