import Foundation
import TestSupport
import Testing

extension RealClusters {
    /// Scans during which rcdoctor itself is stopped for longer than its timeout.
    @Suite struct OwnPauseTests {
        private static let points = Variants.of([0, 3, 6], more: [1, 2, 4, 5] + (7..<24))
        private let timeout = "\(BusyHost.shortTimeout.components.seconds)"

        @Test("a healthy cluster is healthy, wherever the scan is stopped", arguments: points)
        func healthy(point: Int) async throws {
            try await TestCluster.withShared { cluster in
                // Most points are early, while the nodes are queried.
                let run = try await scan(cluster, stoppedAfter: .microseconds(point * 500 + point * point * point * 8))
                let report = try ScanReport(run)
                #expect(report.verdict == "healthy", "\(run.text)")
                #expect(report.cluster.reachable == 6, "\(run.text)")
            }
        }

        @Test("a reply that is still on its way when the pause ends is waited for")
        func replyOnItsWay() async throws {
            try await TestServer.with { server in
                server.freeze()
                defer { server.thaw() }
                let scan = try server.directory.startDoctor([
                    "scan", "\(server.endpoint)", "--format", "json", "--no-host", "--timeout", timeout,
                ])
                try await pause(scan, after: .milliseconds(100))
                // The delay of the reply is the fault under test.
                try await Task.sleep(for: .milliseconds(100))
                server.thaw()
                let run = try await scan.end()
                #expect(try ScanReport(run).verdict == "healthy", "\(run.text)")
            }
        }

        @Test("a frozen server is still found, and no other")
        func frozen() async throws {
            try await TestCluster.with(nodeTimeout: 120_000) { cluster in
                let replica = try #require(try cluster.replicas().last)
                replica.freeze()
                defer { replica.thaw() }
                let run = try await scan(cluster, stoppedAfter: .zero)
                #expect(try ScanReport(run).subjects(of: "topology/node-unresponsive") == [replica.name], "\(run.text)")
            }
        }

        private func scan(_ cluster: TestCluster, stoppedAfter delay: Duration) async throws -> ProcessRun {
            let scan = try cluster.startDoctor(["scan", cluster.names[0], "--format", "json", "--timeout", timeout])
            try await pause(scan, after: delay)
            return try await scan.end()
        }

        /// - Parameter delay: counts from the first socket that the scan opens.
        private func pause(_ scan: ProcessRun.Running, after delay: Duration) async throws {
            let files = FileManager.default
            let directory = "/proc/\(scan.process.processID)/fd"
            func hasSocket() -> Bool {
                ((try? files.contentsOfDirectory(atPath: directory)) ?? []).contains {
                    (try? files.destinationOfSymbolicLink(atPath: "\(directory)/\($0)"))?.hasPrefix("socket:") == true
                }
            }
            try await wait(for: "a socket", every: .microseconds(200)) { !scan.process.isRunning || hasSocket() }
            try await Task.sleep(for: delay)
            scan.process.signal(SIGSTOP)
            try? await Task.sleep(for: BusyHost.shortTimeout + .milliseconds(500))
            scan.process.signal(SIGCONT)
        }
    }
}
