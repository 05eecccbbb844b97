import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// `rcdoctor keys --hot` against real servers.
    @Suite struct HotKeysTests {
        private static let servers = [ServerExecutable.redis86, .redis88]

        /// Reads a large value, so that the key dominates the traffic.
        private func startReading(_ key: String, on server: TestServer, authenticates: Bool = false) async throws
            -> RepeatingClient
        {
            try server.execute("SET", key, String(repeating: "v", count: 1000))
            let authentication = authenticates ? [["AUTH", TestCluster.daemonPassword]] : []
            return try await RepeatingClient(of: server, host: 1, pause: 0.01) { number in
                authentication + Array(repeating: ["GET", key], count: 50) + [["GET", "{\(key)}\(number)"]]
            }
        }

        private func hotKeys(_ server: TestServer, _ options: String..., exit: Int) async throws -> JSON {
            let arguments = ["keys", server.name, "--hot", "--duration", "1s", "--json"] + options
            let run = try await server.directory.doctor(arguments)
            try #require(run.exit == exit, "\(run.text)")
            return try JSON(parsing: Data(run.output.utf8))
        }

        private func isTracking(_ server: TestServer) throws -> Bool {
            try server.ask("HOTKEYS", "GET").array?.first?["tracking-active"]?.integer == 1
        }

        @Test(
            "HOTKEYS names the key, no tracking remains, and only --hot starts one",
            .requires(.server(.redis86), .server(.redis88)),
            arguments: servers
        )
        func tracking(executable: ServerExecutable) async throws {
            try await TestServer.with(executable: executable.path) { server in
                let client = try await startReading("secret\u{1B}\n", on: server)
                defer { client.stop() }
                _ = try await server.directory.doctor(["scan", server.name])
                let plain = try await server.directory.doctor(["keys", server.name])
                #expect(plain.output.contains("    rcdoctor keys \(server.name) --hot\n"), "\(plain.text)")
                #expect(try server.calls(of: "hotkeys|start") == 0)

                let report = try await hotKeys(server, exit: 0)
                #expect(report.first("by_network")?["name"]?.string == #"secret\x1b\x0a"#)
                #expect(report.first("nodes")?["method"]?.string == "hotkeys")
                #expect(try server.calls(of: "hotkeys|start") == 1)
                #expect(try server.ask("HOTKEYS", "GET").isNull)

                for format in ["terminal", "json"] {
                    let options = ["--hot", "--duration", "1s", "--no-names", "--format", format]
                    let hidden = try await server.directory.doctor(["keys", server.name] + options)
                    #expect(hidden.output.contains("\(HashSlot.of(key: "secret\u{1B}\n"))"), "\(hidden.text)")
                    #expect(!hidden.text.contains("secret"))
                }
            }
        }

        @Test(
            "another client's tracking is left alone, while it runs and after it has ended",
            .requires(.server(.redis86), .server(.redis88)),
            arguments: servers
        )
        func otherClient(executable: ServerExecutable) async throws {
            try await TestServer.with(executable: executable.path) { server in
                try server.execute("HOTKEYS", "START", "METRICS", "1", "NET")
                try server.execute("SET", "theirs", "v")
                let running = try await hotKeys(server, exit: 2)
                #expect(running.first("nodes")?.first("obstacles")?.string == "other_tracking_runs")
                #expect(try isTracking(server))

                try server.execute("HOTKEYS", "STOP")
                let results = try server.ask("HOTKEYS", "GET")
                let ended = try await hotKeys(server, exit: 2)
                #expect(ended.first("nodes")?.first("obstacles")?.string == "other_results_kept")
                #expect(try server.ask("HOTKEYS", "GET") == results)
            }
        }

        @Test(
            "a tracking that replaces rcdoctor's is left alone, and Ctrl-C ends rcdoctor's",
            .requires(.server(.redis88))
        )
        func interrupted() async throws {
            try await TestServer.with(executable: ServerExecutable.redis88.path) { server in
                let arguments = ["keys", server.name, "--hot", "--duration", "1h", "--json"]
                let first = try server.directory.startDoctor(arguments)
                try await wait(for: "the tracking") { try isTracking(server) }
                first.process.signal(SIGINT)
                #expect(try await first.end().exit == 130)
                #expect(try server.ask("HOTKEYS", "GET").isNull)

                let second = try server.directory.startDoctor(arguments)
                try await wait(for: "the tracking") { try isTracking(server) }
                // A tracking is identified by the millisecond of its start.
                try await wait(for: "the tracking to age") {
                    try server.ask("HOTKEYS", "GET").array?.first?["collection-duration-ms"]?.integer ?? 0 > 10
                }
                try server.askAll([["HOTKEYS", "STOP"], ["HOTKEYS", "START", "METRICS", "1", "CPU"]])
                second.process.signal(SIGINT)
                #expect(try await second.end().output.contains("tracking_lost"))
                #expect(try isTracking(server))
            }
        }

        @Test(
            "the server ends the tracking of a killed run, and the next run replaces it",
            .requires(.server(.redis88))
        )
        func killed() async throws {
            try await TestCluster.with(nodes: 3, executable: ServerExecutable.redis88.path) { cluster in
                let arguments = ["keys", cluster.names[0], "--hot", "--duration"]
                let run = try cluster.startDoctor(arguments + ["5s"])
                let records = cluster.stateDirectory + "/rcdoctor/hotkeys"
                try await wait(for: "the records of the trackings") {
                    (try? FileManager.default.contentsOfDirectory(atPath: records))?.count { $0.count == 40 } == 3
                }
                run.process.signal(SIGKILL)
                _ = try await run.end()
                try await wait(for: "the servers to end the trackings") {
                    try !cluster.members.contains(where: isTracking)
                }
                let next = try await cluster.doctor(arguments + ["1s"])
                #expect(next.exit == 0, "\(next.text)")
            }
        }

        @Test(
            "each node of a mixed cluster has its method, or the reasons for having none",
            .requires(.server(.redis88))
        )
        func mixedCluster() async throws {
            let lfu = ["maxmemory-policy allkeys-lfu", "lfu-log-factor 0"]
            let settings = [[], lfu + ["rename-command HOTKEYS \"\""], []]
            try await TestCluster.withDaemons(
                nodes: 3,
                topology: .cluster,
                executables: [ServerExecutable.redis88.path],
                settings: { settings[$0] }
            ) { cluster in
                try cluster[2].execute("ACL", "SETUSER", "default", "-hotkeys")
                // These keys are in the slots 3300 and 7365.
                let clients = [
                    try await startReading("b", on: cluster[0], authenticates: true),
                    try await startReading("c", on: cluster[1], authenticates: true),
                ]
                defer { for client in clients { client.stop() } }
                let run = try await cluster.doctor("keys", cluster.names[0], "--hot", "--duration", "1s", "--json")
                let report = try JSON(parsing: Data(run.output.utf8))
                let outcomes = cluster.names.map { name in
                    let node = report["nodes"]?.array?.first { $0["name"]?.string == name }
                    return [node?["method"]?.string ?? "none"] + (node?["obstacles"]?.array ?? []).compactMap(\.string)
                }
                #expect(run.exit == 2)
                #expect(
                    outcomes == [
                        ["hotkeys"], ["lfu", "hotkeys_disabled"], ["none", "hotkeys_denied", "no_lfu_policy"],
                    ]
                )
                #expect(report.first("by_network")?["name"]?.string == "b")
                #expect(report.first("by_lfu_counter")?["name"]?.string == "c")
            }
        }

        @Test(
            "without HOTKEYS and LFU, the printed capture command names the key",
            .server(before: 80_600, because: "newer ones have HOTKEYS"),
            .requires(.root)
        )
        func capture() async throws {
            try await TestCluster.withDaemons(nodes: 2) { cluster in
                let client = try await startReading("popular:key", on: cluster[0], authenticates: true)
                defer { client.stop() }
                let run = try await cluster.doctor("keys", cluster.names[0], "--hot")
                let command = try #require(run.output.split(separator: "\n").first { $0.contains("rcdoctor pcap") })
                let capture = try await cluster.shell(String(command))
                #expect(capture.output.contains("popular:key"), "\(capture.text)")
            }
        }

        @Test(
            "no capture is suggested for a server that accepts only TLS",
            .server(before: 80_600, because: "newer ones have HOTKEYS")
        )
        func tls() async throws {
            try await TestServer.withTLS { endpoint, files in
                let options = ["--hot", "--json", "--tls", "--cacert", files.authority]
                let run = try await files.directory.doctor(["keys", endpoint.description] + options)
                let node = try JSON(parsing: Data(run.output.utf8)).first("nodes")
                #expect(node?["capture_command"] == .null, "\(run.text)")
                #expect(node?["text"]?.string?.contains("clients that use TLS") == true)
            }
        }

        @Test("scan and why slow point to the command if one master has most of the load")
        func pointers() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let client = try await startReading("b", on: cluster[0])
                defer { client.stop() }
                for command in [["scan"], ["why", "slow", "--for", "2s"]] {
                    // A busy host may slow the client down for a while.
                    try await wait(for: "\(command[0]) to suggest keys --hot", every: .seconds(1)) {
                        let run = try await cluster.doctor(command + [cluster.names[0]])
                        return run.output.contains("rcdoctor keys \(cluster.names[0]) --hot")
                    }
                }
            }
        }
    }
}

extension JSON {
    fileprivate func first(_ key: String) -> JSON? { self[key]?.array?.first }
}
