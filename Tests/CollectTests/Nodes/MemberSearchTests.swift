import ClusterModel
import Facts
import Testing

@testable import Nodes
@testable import Samples

@Suite struct MemberSearchTests {
    private static func endpoint(_ port: Int) -> Endpoint { Endpoint(host: "127.0.0.1", port: port) }

    private static func lastScan(ports: [Int], keepsTargets: Bool = false) -> MemberSearch.Fallback {
        .lastScan(neighbors: { _ in ports.map(endpoint) }, keepsTargets: keepsTargets, announce: { _, _ in })
    }

    /// Searches from port 9001, and returns the ports of the seeds of each pass.
    private func passes(
        runningPort: Int?,
        fallback: MemberSearch.Fallback?,
        portsInNodesConf: [Int] = []
    ) async -> [[Int]] {
        var search = await MemberSearch(
            targets: [Self.endpoint(9001)],
            access: ClusterAccess(),
            lostNodes: LostNodeLocator(),
            fallback: fallback
        )
        var clues = MemberSearch.Clues()
        clues.membersOfStoppedNodes = Set(portsInNodesConf.map(Self.endpoint))
        var passes: [[Int]] = []
        var sample = LiveSample()
        repeat {
            passes.append(search.seeds.map(\.port))
            sample.nodes = search.seeds.map { seed in
                NodeSample(endpoint: seed, seed: true, state: seed.port == runningPort ? .answered : .refused)
            }
        } while await search.widen(after: sample, clues: clues)
        return passes
    }

    @Test(
        "the search widens until a node responds",
        arguments: [
            (9001, [9001...9001]), (9003, [9001...9001, 9002...9004]), (9006, [9001...9001, 9002...9004, 9001...9006]),
        ]
    )
    func widens(runningPort: Int, expected: [ClosedRange<Int>]) async {
        let passes = await passes(runningPort: runningPort, fallback: Self.lastScan(ports: Array(9002...9006)))
        #expect(passes == expected.map(Array.init))
    }

    @Test func `without a fallback, only the targets are examined`() async {
        #expect(await passes(runningPort: 9002, fallback: nil, portsInNodesConf: [9002]) == [[9001]])
    }

    @Test func `the targets remain seeds on request`() async {
        let passes = await passes(runningPort: 9002, fallback: Self.lastScan(ports: [9002], keepsTargets: true))
        #expect(passes == [[9001], [9001, 9002]])
    }

    @Test func `a cluster that is down is examined with all members that the nodes.conf of the target lists`() async {
        let passes = await passes(
            runningPort: nil,
            fallback: Self.lastScan(ports: [9002]),
            portsInNodesConf: [9002, 9003]
        )
        #expect(passes == [[9001], [9001, 9002, 9003]])
    }

    @Test func `the nodes that a watch needs are added once`() async {
        let passes = await passes(runningPort: nil, fallback: .watchedNodes { _ in [9001, 9002].map(Self.endpoint) })
        #expect(passes == [[9001], [9001, 9002]])
    }

    @Test func `a peer in the config file of a stopped server causes one more pass`() async {
        let target = Self.endpoint(9001)
        var search = await MemberSearch(
            targets: [target],
            access: ClusterAccess(),
            lostNodes: LostNodeLocator(),
            fallback: nil
        )
        var clues = MemberSearch.Clues()
        clues.listedPeers = [target, Self.endpoint(9002)]
        let sample = LiveSample(nodes: [NodeSample(endpoint: target, seed: true, state: .refused)])
        #expect(await search.widen(after: sample, clues: clues))
        #expect(search.lostNodes.knownMembers == [Self.endpoint(9002)])
        #expect(await !search.widen(after: sample, clues: clues))
    }
}
