import ClusterModel
import Diagnosis
import Examination
import Facts
import Glibc
import Nodes
import RESP
import RuleFormat
import RuleLoading
import TestSupport
import Testing

extension RealClusters {
    @Suite struct InterruptionTests {
        private let password = "interrupted"

        @Test("Ctrl-C during a scan ends it at once with exit 130 and a report of what was seen")
        func scan() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                cluster.members[2].freeze()
                let scan = try cluster.startDoctor(
                    ["scan", cluster.names[0], "--format", "json", "--timeout", "3600"]
                )
                // The scan learns of the frozen node from the replies of the seed.
                try await wait(for: "the scan to connect") { try Ports.connectionCount(to: cluster[2].port) > 0 }
                scan.process.signal(SIGINT)
                let run = try await scan.end()
                #expect(run.exit == 130)
                let report = try ScanReport(run)
                #expect(report.cluster.nodes == 3)
                #expect((1...2).contains(report.cluster.reachable))
                #expect(report.verdict != "healthy")
            }
        }

        @Test("after Ctrl-C before the second scan, unconfirmed findings are listed but not counted")
        func secondScan() async throws {
            try await TestCluster.with(nodes: 3, nodeTimeout: 2_000) { cluster in
                try cluster.members[2].execute("CONFIG", "SET", "cluster-announce-bus-port", "9")
                try await wait(for: "a link that is gone") {
                    try cluster.view(of: cluster.members[0]).nodes.contains { !$0.linkConnected }
                }
                // A link that is being retried counts as connected, so one sample shows either of these.
                let ids = ["network/announce-bus-port-wrong", "network/bus-port-blocked"]
                let examiner = Examiner(rules: RuleBook().rules.filter { ids.contains($0.id) }, toolVersion: "test")
                var sources = Sources(seeds: [cluster[0].endpoint], access: ClusterAccess(timeout: BusyHost.timeout))
                sources.examinesHost = false
                // A slow first scan includes its own second sample, and is not followed by another.
                try await wait(for: "a scan that checks again") {
                    let scan = Task { [sources] in
                        try await examiner.examine(sources) { note in
                            if note.hasPrefix("checking again") { withUnsafeCurrentTask { $0?.cancel() } }
                        }
                    }
                    let diagnosis = try await scan.value.diagnosis
                    guard scan.isCancelled else { return false }
                    let detail = try #require(diagnosis.collection.first { $0.node == "second scan" }?.detail)
                    #expect(ids.contains { detail.contains($0) }, "\(detail)")
                    #expect(diagnosis.findings.isEmpty)
                    #expect(diagnosis.verdict == .incomplete)
                    return true
                }
            }
        }

        @Test("a repair killed half-way can be undone from its journal; meanwhile a second one is refused")
        func killed() async throws {
            try await withSlowRepair { cluster, repair in
                let second = try await cluster.apply(password: password)
                #expect(second.exit == 3)
                #expect(second.errors.contains("another rcdoctor is changing this cluster"), "\(second.text)")
                #expect(repair.process.isRunning, "the first one still waits for the link")
                repair.process.signal(SIGKILL)
                #expect(try await repair.end().exit == -Int(SIGKILL))
                try await expectUndone(cluster)
            }
        }

        @Test("forming killed half-way can be undone, and done again")
        func forming() async throws {
            try await TestCluster.with(formed: false) { cluster in
                let call = ["fix"] + cluster.names + ["--apply", "--yes"]
                let forming = try cluster.startDoctor(call)
                try await wait(for: "the nodes to meet") { try cluster.view(of: cluster.members[0]).nodes.count > 1 }
                forming.process.signal(SIGKILL)
                #expect(try await forming.end().exit == -Int(SIGKILL))

                let undo = try await cluster.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 0, "\(undo.text)")
                let scan = try await cluster.scan(from: cluster.names)
                #expect(scan.report.problems.map(\.rule) == ["topology/cluster-not-formed"])
                let again = try await cluster.doctor(call)
                #expect(again.exit == 0, "\(again.text)")
            }
        }

        @Test(
            "Ctrl-C or SIGTERM during a repair stops it with exit 130, and what it did can be undone",
            arguments: [SIGINT, SIGTERM]
        )
        func stopped(number: CInt) async throws {
            try await withSlowRepair { cluster, repair in
                repair.process.signal(number)
                let run = try await repair.end()
                #expect(run.exit == 130, "\(run.text)")
                #expect(run.output.contains("undo       rcdoctor fix --undo"))
                #expect(try cluster.settings("requirepass", password: password).count { $0.isEmpty } == 3)
                try await expectUndone(cluster)
            }
        }

        /// A repair of the tutorial's fault that waits for its first link.
        private func withSlowRepair(_ body: (TestCluster, ProcessRun.Running) async throws -> Void) async throws {
            let settings = ["repl-diskless-sync-delay 6", "enable-debug-command yes"]
            try await TestCluster.with(settings: settings) { cluster in
                try await cluster.lockMasters(password: password)
                // Without a common replication ID the link needs a full sync, which waits for the delay.
                for master in try cluster.masters(password: password) {
                    try master.execute("DEBUG", "CHANGE-REPL-ID", password: password)
                }
                let repair = try cluster.startDoctor(
                    ["fix", cluster.names[0], "--apply", "--yes"],
                    password: password
                )
                try await wait(for: "a masterauth on a replica") {
                    try cluster.settings("masterauth", password: password).count { $0 == password } > 3
                }
                try await body(cluster, repair)
            }
        }

        private func expectUndone(_ cluster: TestCluster) async throws {
            let undo = try await cluster.doctor("fix", "--undo", "--yes", password: password)
            #expect(undo.exit == 0, "\(undo.text)")
            #expect(try cluster.settings("masterauth", password: password) == Array(repeating: "", count: 6))
        }
    }
}
