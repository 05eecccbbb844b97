import ClusterModel
import Diagnosis
import Facts
import Nodes
import Platform
import RuleFormat
import Rules
import SampleCluster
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
            diagnosis: try diagnosis(of: reported ?? found)
        )
    }

    private func scan(nodeCount: Int = 6) throws -> Scan {
        let members = try (9001..<9001 + nodeCount).map { try SampleCluster.member($0) }
        return Scan(store: try FactStore(), sample: LiveSample(nodes: SampleCluster(members).samples))
    }

    @Test func `a certain finding needs no other pass`() throws {
        let result = try result(found: [rule("a/certain", needsConfirmation: false)])
        #expect(NextPass(after: result, of: try scan(), from: sources) == nil)
    }

    @Test func `a finding that may be transient needs a pass of all nodes after its delay`() throws {
        var scan = try scan()
        scan.startedAt = sources.startInstant
        let before = sources.access.clock.now
        let pass = try #require(NextPass(after: try result(found: [rule("a/b")]), of: scan, from: sources))
        #expect(pass.reason == .confirm)
        #expect(pass.due >= before + .seconds(2))
        #expect(pass.progressLabel(wait: .milliseconds(1800)) == "checking again in 2 s: a/b")
    }

    @Test func `files and watches have no second pass`() throws {
        var watched = sources
        watched.watch = WatchContext(state: WatchState())
        for sources in [Sources(), watched] {
            #expect(NextPass(after: try result(found: [rule("a/b")]), of: try scan(), from: sources) == nil)
        }
    }

    @Test func `a large cluster is queried in full only if a subset does not confirm the findings`() throws {
        let scan = try scan(nodeCount: 64)
        var result = try result(found: [rule("a/b")])
        result.lastPass = NextPass(after: result, of: scan, from: sources)
        #expect(result.lastPass?.nodes?.count == 16)
        #expect(NextPass(after: result, of: scan, from: sources)?.reason == .confirm)
        result.isConfirmedBySubset = true
        #expect(NextPass(after: result, of: scan, from: sources) == nil)
    }

    @Test func `an error that only the second pass finds gets a third pass only if a failure is unexplained`() throws {
        let scan = try scan()
        func pass(after second: PassResult) throws -> NextPass? {
            var second = second
            second.lastPass = NextPass(after: try result(found: [rule("a/gone")]), of: scan, from: sources)
            return NextPass(after: second, of: scan, from: sources)
        }
        let new = rule("a/new")
        let cause = rule("a/cause", needsConfirmation: false)
        #expect(try pass(after: result(found: [new], reported: [])) == nil)
        #expect(try pass(after: result(found: [new, cause], reported: [cause], collection: [failedNode])) == nil)

        var unexplained = try result(found: [new], reported: [], collection: [failedNode])
        unexplained.lastPass = try pass(after: unexplained)
        #expect(unexplained.lastPass?.reason == .confirmNewFault)
        #expect(NextPass(after: unexplained, of: scan, from: sources) == nil)
    }
}
