import ClusterModel
import Diagnosis
import Examination
import Facts
import Nodes
import RESP
import TestSupport
import Testing

@Suite(.scheduled) struct InterruptedRatesTests {
    @Test("a scan that is interrupted while it measures rates does not claim that all is well")
    func interrupted() async throws {
        try await TestCluster.with(nodes: 3) { cluster in
            var sources = Sources(seeds: [cluster.members[0].endpoint], access: ClusterAccess())
            (sources.measuresRates, sources.examinesHost) = (true, false)
            try await wait(for: "errors and traffic to show") {
                _ = try cluster.members[0].askAll(Array(repeating: ["NOSUCHCOMMAND"], count: 500))
                let info = InfoText(try cluster.members[0].ask("INFO").string ?? "")
                return info["instantaneous_input_kbps"].flatMap(Double.init) ?? 0 > 1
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
