import ClusterModel
import Glibc
import RESP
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
                try await cluster.waitUntilAsked(cluster.members[1])
                scan.process.signal(SIGINT)
                let run = try await scan.end()
                #expect(run.exit == 130)
                let report = try ScanReport(run)
                #expect(report.cluster.nodes == 3)
                #expect(report.cluster.reachable == 2)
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
                let scan = try cluster.startDoctor(["scan", cluster.names[0], "--no-host"])
                // Between its two samples a scan asks nothing for two seconds.
                try await cluster.waitUntilAsked(cluster.members[1])
                scan.process.signal(SIGINT)
                let run = try await scan.end()
                #expect(run.exit == 130)
                #expect(run.text.contains("the second check was interrupted"), "\(run.text)")
                // A link that is being retried counts as connected, so one sample shows either of these.
                let isNamed = ["network/announce-bus-port-wrong", "network/bus-port-blocked"].contains {
                    run.text.contains($0)
                }
                #expect(isNamed && !run.text.contains("ERROR") && !run.text.contains("CRITICAL"), "\(run.text)")
            }
        }

        @Test("a repair killed half-way can be undone from its journal; meanwhile a second one is refused")
        func killed() async throws {
            try await withSlowRepair { cluster, repair in
                let second = try await cluster.apply(password: password)
                #expect(second.exit == 3)
                #expect(second.errors.contains("another rcdoctor fix is running on this cluster"), "\(second.text)")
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

extension TestCluster {
    /// Waits until a scan has queried this member and then sent it nothing for half a second.
    ///
    /// For clusters without replicas, which send commands of their own.
    fileprivate func waitUntilAsked(_ member: TestServer) async throws {
        func commands() throws -> Int {
            let info = try member.ask("INFO", "stats").string ?? ""
            let line = info.split(whereSeparator: \.isNewline).first { $0.hasPrefix("total_commands_processed:") }
            return line.flatMap { Int($0.split(separator: ":")[1]) } ?? 0
        }
        var (last, quietSince) = (try commands(), ContinuousClock.now)
        var hasBegun = false
        try await wait(for: "a scan to have asked \(member.name)") {
            let now = try commands()
            // This query is one of them.
            if now != last + 1 { (hasBegun, quietSince) = (true, .now) }
            last = now
            return hasBegun && ContinuousClock.now - quietSince > .milliseconds(500)
        }
    }
}
