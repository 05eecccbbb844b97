import ClusterModel
import Diagnosis
import Facts
import Nodes
import Platform
import RuleFormat
import Rules
import SampleCluster
import Samples
import TestSupport
import Testing

@testable import Examination

@Suite struct NextPassTests {
    private let sources = Sources(seeds: [Endpoint(host: "127.0.0.1", port: 9001)], access: ClusterAccess())
    private let failedNode = CollectionFact(node: "h:1", collector: .connect, status: .timedOut, detail: "timeout")

    private func rule(_ id: String, needsConfirmation: Bool = true) -> Rule {
        var rule = SampleRule.rule(id)
        rule.confirmMilliseconds = needsConfirmation ? 2000 : nil
        return rule
    }

    /// The result of a pass in which each rule finds node 9001, and of which only `reported` counts.
    private func result(found: [Rule], reported: [Rule]? = nil, collection: [CollectionFact] = []) throws -> PassResult
    {
        func diagnosis(of rules: [Rule]) throws -> Diagnosis {
            try Diagnosing.diagnosis(rules.map { ($0, ["127.0.0.1:9001"]) }, collection: collection)
        }
        return PassResult(
            outcomes: [],
            fullDiagnosis: try diagnosis(of: found),
            diagnosis: try diagnosis(of: reported ?? found),
            hasReachedNode: true
        )
    }

    private func scan(nodeCount: Int = 6) throws -> Scan {
        let members = try (9001..<9001 + nodeCount).map { try SampleCluster.member($0) }
        return Scan(store: try FactStore(), sample: LiveSample(nodes: SampleCluster(members).samples))
    }

    private func pass(after result: PassResult, of scan: Scan, _ earlierReasons: NextPass.Reason...) -> NextPass? {
        NextPass(after: result, of: scan, from: sources, earlierReasons: earlierReasons)
    }

    @Test func `a certain finding needs no other pass`() throws {
        #expect(try pass(after: result(found: [rule("a/certain", needsConfirmation: false)]), of: scan()) == nil)
    }

    @Test func `a finding that may be transient needs a pass of all nodes after its delay`() throws {
        let before = sources.access.clock.now
        let pass = try #require(try pass(after: result(found: [rule("a/b")]), of: scan()))
        #expect(pass.reason == .confirm)
        #expect(pass.due >= before + .seconds(2))
        #expect(pass.progressLabel(wait: .milliseconds(1800)) == "checking again in 2 s: a/b")
    }

    @Test func `files and watches have no second pass`() throws {
        var watched = sources
        watched.watch = WatchContext(state: WatchState())
        let result = try result(found: [rule("a/b")])
        for sources in [Sources(), watched] {
            #expect(NextPass(after: result, of: try scan(), from: sources, earlierReasons: []) == nil)
        }
    }

    @Test func `a large cluster is queried in full only if a subset does not confirm the findings`() throws {
        let scan = try scan(nodeCount: 64)
        var result = try result(found: [rule("a/b")])
        let subsetPass = try #require(pass(after: result, of: scan))
        #expect(subsetPass.nodes?.count == 16)
        #expect(pass(after: result, of: scan, subsetPass.reason)?.reason == .confirm)
        result.isConfirmedBySubset = true
        #expect(pass(after: result, of: scan, subsetPass.reason) == nil)
    }

    @Test func `an error that only the second pass finds gets a third pass only if a failure is unexplained`() throws {
        let scan = try scan()
        let new = rule("a/new")
        let cause = rule("a/cause", needsConfirmation: false)
        let withoutFailure = try result(found: [new], reported: [])
        let explained = try result(found: [new, cause], reported: [cause], collection: [failedNode])
        let unexplained = try result(found: [new], reported: [], collection: [failedNode])
        #expect(pass(after: withoutFailure, of: scan, .confirm) == nil)
        #expect(pass(after: explained, of: scan, .confirm) == nil)
        #expect(pass(after: unexplained, of: scan, .confirm)?.reason == .confirmNewFault)
        #expect(pass(after: unexplained, of: scan, .confirm, .confirmNewFault) == nil)
    }

    @Test func `an examination whose seeds have stopped starts over once, if it has a fallback`() throws {
        let stoppedSeeds = sources.seeds.map { NodeSample(endpoint: $0, seed: true, state: .refused) }
        let scan = Scan(store: try FactStore(), sample: LiveSample(nodes: stoppedSeeds))
        var result = try result(found: [])
        #expect(pass(after: result, of: scan, .confirm) == nil)

        var withFallback = sources
        withFallback.history.fallback = .watchedNodes { _ in [] }
        func reason(after earlierReasons: NextPass.Reason...) -> NextPass.Reason? {
            NextPass(after: result, of: scan, from: withFallback, earlierReasons: earlierReasons)?.reason
        }
        #expect(reason(after: .confirm) == .startOver)
        #expect(reason(after: .confirm, .startOver, .confirm) == nil)
        result.hasReachedNode = false
        #expect(reason(after: .confirm) == nil)
    }
}
