import Foundation
import TestSupport
import Testing

extension RealClusters {
    /// A watch of a real cluster, from the first scan until it exits.
    struct WatchTests {
        @Test("the start and end of a fault are one line each, with the cause, and are served and survive kill -9")
        func life() async throws {
            try await TestCluster.with { cluster in
                let port = try Ports.claim()
                // The packets must reach back to before the kill, however late a busy host notices it.
                let canCapture = geteuid() == 0
                let call =
                    ["watch", cluster.names[0], "--every", "1s", "--no-host", "--listen", "127.0.0.1:\(port)"]
                    // The watch starts before the replica is frozen.
                    + ["--timeout", "5"] + (canCapture ? ["--capture", "60s"] : [])
                var watch = try cluster.startDoctor(call)
                try await wait(for: "the first scan") {
                    LoopbackHTTP.get("/healthz", port: port)?.status == 200
                }

                let replica = try #require(try cluster.replicas().first)
                replica.freeze()
                let fault = "topology/node-unresponsive"
                try await wait(for: "the frozen replica to be told") {
                    has("opened", rule: fault, in: watch)
                }
                let metrics = LoopbackHTTP.get("/metrics", port: port)?.body ?? ""
                #expect(metrics.contains("rcdoctor_open_problems{cluster=\"\(cluster.names[0])\",rule=\"\(fault)\""))

                // After a kill the next watch continues, and reports nothing twice.
                watch.process.signal(SIGKILL)
                _ = try await watch.end()
                watch = try cluster.startDoctor(call)
                try await wait(for: "the first scan") {
                    LoopbackHTTP.get("/healthz", port: port)?.status == 200
                }
                replica.thaw()
                try await wait(for: "the end of the fault") {
                    has("closed", rule: fault, in: watch)
                }

                // The failure of the entire cluster, with the preceding packets.
                for member in cluster.members { member.kill() }
                try await wait(for: "the silence to be told") {
                    has("opened", rule: "watch/no-answer", in: watch)
                }
                if canCapture {
                    let traffic = try await cluster.doctor("pcap", packets(watch))
                    #expect([0, 1].contains(traffic.exit), "\(traffic.text)")
                    #expect(traffic.output.contains("bus"), "\(traffic.text)")
                }

                watch.process.signal(SIGTERM)
                let run = try await watch.end()
                #expect(run.exit == 0, "\(run.text)")

                let history = try await cluster.doctor("history", "--format", "json")
                let reported = history.output.split(separator: "\n").filter { $0.contains(fault) }
                #expect(reported.count == 2, "\(history.text)")
                let beginning = try #require(reported.first)
                let faultTime = try #require(try JSON(parsing: Data(beginning.utf8))["time"]?.string)
                let then = try await cluster.doctor("history", "--at", faultTime, "--brief")
                #expect([0, 1, 2].contains(then.exit), "\(then.text)")
                #expect(then.output.contains("of 6 nodes responded"), "\(then.text)")
            }
        }

        @Test("a broken link is reported when it begins and when it ends, and is remembered")
        func brokenLink() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let watch = try group.directory.startDoctor(
                    ["watch", group.names[1], "--every", "1s", "--no-host"],
                    environment: ["REDISCLI_AUTH": TestCluster.daemonPassword]
                )
                let fault = "replication/masterauth-wrong"
                try await group[1].lockOut()
                try await wait(for: "the fault to be reported") { has("opened", rule: fault, in: watch) }
                try group[1].ask("CONFIG", "SET", "masterauth", TestCluster.daemonPassword)
                try await wait(for: "the end of the fault") { has("closed", rule: fault, in: watch) }
                watch.process.signal(SIGTERM)
                #expect(try await watch.end().exit == 0)

                let history = try await group.directory.doctor(["history", "--format", "json"])
                #expect(history.output.split(separator: "\n").count { $0.contains(fault) } == 2, "\(history.text)")
            }
        }

        /// The file that the last event about packets names.
        private func packets(_ watch: ProcessRun.Running) -> String {
            let line = watch.output.split(separator: "\n").last { $0.contains("rcdoctor pcap") } ?? ""
            let text = (try? JSON(parsing: Data(line.utf8)))?["text"]?.string ?? ""
            return text.split(separator: " ").last.map(String.init) ?? "none"
        }

        private func has(_ kind: String, rule: String, in watch: ProcessRun.Running) -> Bool {
            for line in watch.output.split(separator: "\n") {
                guard let event = try? JSON(parsing: Data(line.utf8)) else { continue }
                if event["kind"]?.string == kind, event["rule"]?.string == rule { return true }
            }
            return false
        }
    }
}
