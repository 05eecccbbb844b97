import ClusterModel
import Diagnosis
import Examination
import Facts
import Nodes
import TestSupport
import Testing

@Suite(.scheduled) struct InterruptedRatesTests {
    @Test("a scan that is interrupted while it measures rates does not claim that all is well")
    func interrupted() async throws {
        try await TestCluster.with(nodes: 3) { cluster in
            var sources = Sources(
                seeds: [cluster.members[0].endpoint],
                access: ClusterAccess(timeout: BusyHost.currentTimeout)
            )
            (sources.awaitedRates, sources.examinesHost) = (.errorsAndCommands, false)
            // Rates are measured only while a client is active, so it runs until the scan is over.
            let client = try await RepeatingClient(of: cluster.members[0], host: 1, pause: 0.02, expectsErrors: true) {
                _ in
                Array(repeating: ["NOSUCHCOMMAND"], count: 20)
            }
            defer { client.stop() }
            try await wait(for: "errors to show") {
                try cluster.members[0].info("total_error_replies").flatMap { Int($0) } ?? 0 >= 100
            }
            let scan = Task { [sources] in
                try await Examiner(rules: [], toolVersion: "test").examine(sources) { _ in
                    withUnsafeCurrentTask { $0?.cancel() }
                }
            }
            let diagnosis = try await scan.value.diagnosis
            #expect(diagnosis.verdict == .incomplete)
            #expect(diagnosis.collection.contains { $0.node == "follow-up queries" })
        }
    }
}
