import ClusterModel
import Foundation
import TestSupport
import Testing

/// A running `rcdoctor watch`, with its events and its HTTP endpoints.
private struct RunningWatch {
    private let run: ProcessRun.Running
    private let port: Int

    /// Starts the watch, and waits for its first scan.
    init(_ arguments: [String], in directory: TemporaryDirectory) async throws {
        port = try Ports.claim()
        run = try directory.startDoctor(
            ["watch", "--every", "1s", "--no-host", "--listen", "127.0.0.1:\(port)"] + arguments
        )
        try await waitForScans(1)
    }

    var output: String { run.output }

    func page(_ path: String) -> String { LoopbackHTTP.get(path, port: port)?.body ?? "" }

    func metric(_ name: String) -> Int? {
        let line = page("/metrics").split(separator: "\n").first { $0.hasPrefix(name + "{") }
        return line?.split(separator: " ").last.flatMap { Int($0) }
    }

    func events(_ kind: String, rule: String? = nil) -> [JSON] {
        output.split(separator: "\n").compactMap { try? JSON(parsing: Data($0.utf8)) }.filter { event in
            event["kind"]?.string == kind && (rule == nil || event["rule"]?.string == rule)
        }
    }

    func waitForEvent(_ kind: String, rule: String? = nil) async throws {
        try await wait(for: "the event \(kind) \(rule ?? "")") {
            guard !events(kind, rule: rule).isEmpty else { throw NotYetError(output) }
            return true
        }
    }

    func waitForScans(_ count: Int) async throws {
        let goal = (metric("rcdoctor_scans_total") ?? 0) + count
        try await wait(for: "\(count) more scans") { metric("rcdoctor_scans_total") ?? 0 >= goal }
    }

    func stop() { run.process.signal(SIGKILL) }
}

extension RealClusters {
    /// A watch whose credentials stop working, and a watch beside planned changes.
    struct WatchAccessTests {
        private static let blind = "watch/blind"

        enum PasswordSource: CaseIterable {
            case option, nodePassword, namedCluster, clusterList
        }

        /// The arguments that make a watch of the group read its password from the file `password`.
        private func arguments(for source: PasswordSource, of group: TestCluster) throws -> [String] {
            let (file, list) = (group.directory.file("password"), group.directory.file("clusters.yaml"))
            try group.directory.write(TestCluster.daemonPassword, to: "password")
            let entry = "{name: shop, nodes: ['\(group.names[0])'], password-file: '\(file)'}"
            try group.directory.write("clusters: [\(entry)]", to: "clusters.yaml")
            return switch source {
            case .option: [group.names[0], "--password-file", file]
            case .nodePassword: [group.names[0], "--node-password", group.names.joined(separator: ",") + "=" + file]
            case .namedCluster: ["shop", "--clusters", list]
            case .clusterList: ["--clusters", list]
            }
        }

        private func setPassword(_ password: String, on servers: [TestServer]) throws {
            for server in servers { try server.execute("CONFIG", "SET", "masterauth", password) }
            for server in servers { try server.execute("CONFIG", "SET", "requirepass", password) }
        }

        @Test("a blind watch says so everywhere, reports no outage of a former master, and recovers with its file")
        func blindness() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let watch = try await RunningWatch(arguments(for: .option, of: group), in: group.directory)
                defer { watch.stop() }
                unlink(group.directory.file("password"))
                try setPassword("rotated", on: group.members)
                try await wait(for: "blindness") {
                    watch.events("opened", rule: Self.blind).contains { $0["severity"]?.string == "critical" }
                }
                #expect(watch.output.contains("password-file option"), "the missing file is named")
                #expect(watch.metric("rcdoctor_blind") == 1)
                #expect(watch.metric("rcdoctor_node_memory_bytes") == nil)
                #expect(watch.page("/clusters").contains(#""verdict":"blind""#))

                try group.directory.write("", to: "password")
                try group[1].execute("REPLICAOF", "NO", "ONE", password: "rotated")
                group[0].kill()
                try await watch.waitForScans(3)
                let past = try await group.directory.doctor(["history", "--at", "0s"])
                #expect(past.exit == 2, "\(past.text)")
                #expect(past.text.contains("The watch was blind at"), "\(past.text)")
                let period = try await group.directory.doctor(["history", "--since", "0s"])
                #expect(period.output.contains(Self.blind), "\(period.text)")

                try group.directory.write("rotated\n", to: "password")
                try await wait(for: "sight") { watch.metric("rcdoctor_blind") == 0 }
                try await watch.waitForEvent("closed", rule: Self.blind)
                #expect(watch.events("outage").isEmpty, "\(watch.output)")
                #expect(watch.events("opened", rule: "watch/no-answer").isEmpty, "\(watch.output)")
            }
        }

        @Test(
            "a password file may change before the servers do, without any problem",
            arguments: Variants.of([PasswordSource.clusterList, .nodePassword], more: [.option, .namedCluster])
        )
        func rotation(source: PasswordSource) async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let watch = try await RunningWatch(arguments(for: source, of: group), in: group.directory)
                defer { watch.stop() }
                try group.directory.write("rotated", to: "password")
                try await watch.waitForScans(2)
                for server in group.members { try server.execute("ACL", "SETUSER", "default", ">rotated") }
                try setPassword("rotated", on: group.members)
                try await watch.waitForScans(4)
                #expect(watch.metric("rcdoctor_cluster_nodes_answered") == 2)
                #expect(watch.events("opened", rule: Self.blind).isEmpty, "\(watch.output)")
            }
        }

        @Test("a node that disables or restricts the user is named", arguments: ["off", "-@all"])
        func oneNode(restriction: String) async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                for server in group.members {
                    try server.execute("ACL", "SETUSER", "watch", "on", ">\(TestCluster.daemonPassword)", "+@all")
                }
                let options = try arguments(for: .option, of: group) + ["--user", "watch"]
                let watch = try await RunningWatch(options, in: group.directory)
                defer { watch.stop() }
                try group[1].execute("ACL", "SETUSER", "watch", restriction)
                try await watch.waitForEvent("opened", rule: Self.blind)
                let event = try #require(watch.events("opened", rule: Self.blind).first)
                #expect(event["severity"]?.string == "warning")
                #expect(event["text"]?.string?.contains(group.names[1]) == true)
                #expect(watch.metric("rcdoctor_blind") == 0)
                try group[1].execute("ACL", "SETUSER", "watch", "on", "+@all")
                try await watch.waitForEvent("closed", rule: Self.blind)
            }
        }

        @Test("the password of the Sentinels is read again")
        func sentinelPassword() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 1)) { group in
                let sentinel = group.sentinels[0]
                try sentinel.execute("ACL", "SETUSER", "default", "resetpass", ">first")
                try group.directory.write("first", to: "sentinel")
                let options = [sentinel.name, "--sentinel-password-file", group.directory.file("sentinel")]
                let watch = try await RunningWatch(options + arguments(for: .option, of: group), in: group.directory)
                defer { watch.stop() }
                try sentinel.execute("ACL", "SETUSER", "default", "resetpass", ">second", password: "first")
                try await watch.waitForEvent("opened", rule: Self.blind)
                try group.directory.write("second", to: "sentinel")
                try await watch.waitForEvent("closed", rule: Self.blind)
            }
        }

        @Test("a client certificate is read again")
        func certificate() async throws {
            try await TestServer.withTLS(authenticatesClients: true) { endpoint, files in
                let directory = files.directory
                func install(_ name: String) throws {
                    for suffix in ["crt", "key"] {
                        try directory.write(#require(directory.read("\(name).\(suffix)")), to: "client.\(suffix)")
                    }
                }
                try install("other")
                let tls = ["--tls", "--cacert", files.authority]
                let client = ["--cert", directory.file("client.crt"), "--key", directory.file("client.key")]
                let watch = try await RunningWatch([endpoint.description] + tls + client, in: directory)
                defer { watch.stop() }
                try await watch.waitForEvent("opened", rule: Self.blind)
                try install("server")
                try await watch.waitForEvent("closed", rule: Self.blind)
                #expect(watch.metric("rcdoctor_up") == 1)
            }
        }

        @Test("the differences during `set` are no problem, but a difference that remains is one")
        func set() async throws {
            // The delay keeps each server in its first AOF rewrite for several scans.
            let settings = ["appendonly no", "rdb-key-save-delay 30000"]
            try await TestCluster.withDaemons(nodes: 3, settings: { _ in settings }) { group in
                try group[0].writeKeys(count: 100, prefix: "key", replicas: 2)
                let options = try arguments(for: .option, of: group)
                let watch = try await RunningWatch(options, in: group.directory)
                defer { watch.stop() }
                let initialCount = watch.events("opened").count
                let run = try await group.directory.doctor(
                    ["set"] + options + ["appendonly", "yes", "--apply", "--yes"]
                )
                #expect(run.exit == 0, "\(run.text)")
                try await watch.waitForScans(3)
                #expect(watch.events("opened").count == initialCount, "\(watch.output)")
                try group[2].execute("CONFIG", "SET", "appendonly", "no")
                try await watch.waitForEvent("opened", rule: "config/critical-config-drift")
            }
        }

        @Test("inside an outage that no scan shows, the history and the page report the outage")
        func pastOutage() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let watch = try await RunningWatch(arguments(for: .option, of: group), in: group.directory)
                defer { watch.stop() }
                try await watch.waitForScans(3)
                group[0].kill()
                try await watch.waitForEvent("opened", rule: "watch/no-answer")
                let past = try await group.directory.doctor(["history", "--at", "0s"])
                #expect(past.exit == 1, "\(past.text)")
                #expect(past.output.contains("OUTAGE"), "\(past.text)")
                #expect(watch.page("/at?time=\(Date.now.timeIntervalSince1970)").contains("There was an outage at"))

                let time = try #require(past.text.firstMatch(of: /rcdoctor history --at '(.*)'/)).1
                let before = try await group.directory.doctor(["history", "--at", String(time)])
                #expect(before.text.contains("Showing the scan from \(time)"), "\(before.text)")
            }
        }
    }
}
