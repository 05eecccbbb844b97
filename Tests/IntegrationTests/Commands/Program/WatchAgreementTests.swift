import Foundation
import TestSupport
import Testing

extension RealClusters {
    /// A watch that runs while a fault begins names the causes that a scan names.
    @Suite struct WatchAgreementTests {
        /// `make watched` goes through all faults of the lab.
        private static let faults = SlowRun.selectedCases

        /// A watch reads logs and files once a minute if nothing else changes.
        private static let patience = Duration.seconds(100)

        @Test("for the faults of the lab", .only(in: .watched), arguments: faults)
        func lab(fault: String) async throws {
            try await TestCluster.withLab { lab in
                let port = try Ports.claim()
                let options = [lab[1].name, "--timeout", "2", "--format", "json"]
                let password = ["REDISCLI_AUTH": "tutorial"]
                let watch = try lab.directory.startDoctor(
                    ["watch", "--every", "3s", "--listen", "127.0.0.1:\(port)"] + options,
                    environment: password
                )
                defer { watch.process.signal(SIGKILL) }
                try await wait(for: "the first scan") { LoopbackHTTP.get("/healthz", port: port)?.status == 200 }
                // Like the watch, the scan has seen the cluster before.
                _ = try await lab.directory.doctor(["scan"] + options, environment: password)
                try await lab.inject(fault)

                var (scanned, watched): ([String], Set<String>) = ([], [])
                let end = ContinuousClock.now + Self.patience
                try await wait(for: "agreement", every: .seconds(3)) {
                    scanned = try causes(await lab.directory.doctor(["scan"] + options, environment: password))
                    watched = open(in: watch.output)
                    return agree(scanned: scanned, watched: watched) || ContinuousClock.now >= end
                }
                // Some faults of the lab do not show in a scan of one node.
                let isHidden = scanned.isEmpty && watched.isEmpty && Self.faults.count > 3
                #expect(
                    agree(scanned: scanned, watched: watched) || isHidden,
                    "scan: \(scanned), watch: \(watched)\n\(watch.output)"
                )
                print("watched \(fault): scan \(scanned), watch \(watched.sorted())")
                watch.process.signal(SIGTERM)
                _ = try await watch.end()
                try await PrintedAdviceTests().followAdvice(in: lab)
            }
        }

        private func agree(scanned: [String], watched: Set<String>) -> Bool {
            // If no node responds, a watch says so beside the reason, and looks at more former members than a scan
            // does.
            let watched = Set(watched.map { $0 == Self.blindness && scanned == [Self.silence] ? Self.silence : $0 })
                .subtracting([Self.blindness])
            return !scanned.isEmpty
                && (watched.contains(Self.silence) ? watched.isSuperset(of: scanned) : watched == Set(scanned))
        }

        private static let silence = "watch/no-answer"
        /// A scan exits with an error if all nodes deny access, and has its own findings if only some do.
        private static let blindness = "watch/blind"

        /// The rules of the problems of a scan.
        private func causes(_ scan: ProcessRun) throws -> [String] {
            [69, 77].contains(scan.exit) ? [Self.silence] : try ScanReport(scan).problems.map(\.rule)
        }

        /// The rules of the problems that a watch has reported and that are still open root causes.
        private func open(in output: String) -> Set<String> {
            var open: [String: String] = [:]
            for line in output.split(separator: "\n") {
                guard let event = try? JSON(parsing: Data(line.utf8)), let id = event["finding"]?.string else {
                    continue
                }
                open[id] = ["opened", "flapping"].contains(event["kind"]?.string) ? event["rule"]?.string : nil
            }
            return Set(open.values)
        }
    }
}
