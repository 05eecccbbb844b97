import ClusterModel
import RESP

/// Real servers on loopback, and the built `rcdoctor` beside them with a state directory of its own.
///
///     try await TestCluster.with(nodes: 6) { cluster in … try await cluster.doctor("scan", cluster[0].name) … }
///
/// After the body all servers are killed and their files removed. If the test has failed, their logs are kept.
package struct TestCluster: Sendable {
    package enum Topology: Equatable, Sendable {
        /// Servers that don't know each other.
        case unconnected
        /// A formed cluster: masters first, then their replicas.
        case cluster
        /// The first server is the master of the others; the Sentinels monitor it as `main`, with a quorum of 2.
        case replication(sentinels: Int = 0)
    }

    /// Milliseconds: the servers' own default, which no busy host exceeds.
    package static let nodeTimeout = 15_000
    /// The password of the servers of `withDaemons`.
    package static let daemonPassword = "right-pass"

    /// Left running until ``Watchdog`` kills it.
    private static let shared = Task.detached {
        var cluster = try TestCluster(inMemory: true)
        try await cluster.start(nodes: 6, topology: .cluster, launch: .foreground) { _ in
            ["unixsocket redis.sock", "bind 127.0.0.1 ::1"]
        }
        try await cluster.waitUntilFormed(password: nil)
        return cluster
    }

    package let directory: TemporaryDirectory
    package private(set) var members: [TestServer] = []
    package private(set) var sentinels: [TestServer] = []
    /// Whether commands examine this host, too, which makes their results depend on it.
    package private(set) var examinesHost = true
    /// The default for processes and commands.
    private(set) var defaultPassword: String?

    private init(inMemory: Bool) throws {
        directory = try TemporaryDirectory(Watchdog.serverDirectoryName, inMemory: inMemory)
    }

    package subscript(index: Int) -> TestServer { members[index] }
    package var names: [String] { members.map(\.name) }
    package var ports: [Int] { members.map(\.port) }
    package var stateDirectory: String { directory.file("state") }
    package var labDirectory: TemporaryDirectory { directory.subdirectory("lab") }

    /// Runs the body against a healthy cluster.
    ///
    /// - Parameters:
    ///   - nodeTimeout: a short one only for a test that waits for nodes to notice a failure.
    ///   - settings: further lines of every redis.conf, with `{port}` for its port.
    ///   - password: what `settings` make the servers ask for.
    ///   - formed: false leaves them unknown to each other.
    ///   - examinesHost: for a test that needs the files, logs or processes of the servers.
    package static func with(
        nodes: Int = 6,
        executable: String = TestServer.executable,
        nodeTimeout: Int = nodeTimeout,
        settings: [String] = [],
        password: String? = nil,
        formed: Bool = true,
        examinesHost: Bool = false,
        body: (TestCluster) async throws -> Void
    ) async throws {
        try await run { cluster in
            cluster.examinesHost = examinesHost
            let topology: Topology = formed ? .cluster : .unconnected
            try await cluster.start(nodes: nodes, topology: topology, executables: [executable], launch: .foreground) {
                _ in
                (formed ? [] : ["cluster-enabled yes"]) + [
                    "cluster-config-file nodes.conf", "cluster-node-timeout \(nodeTimeout)",
                ] + settings
            }
            if formed { try await cluster.waitUntilFormed(password: password) }
        } body: {
            try await body($0)
        }
    }

    /// Six healthy nodes, also on ::1 and a Unix socket, for all tests that change nothing; the directory is the test's
    /// own.
    package static func withShared(body: (TestCluster) async throws -> Void) async throws {
        try await run(setUp: { ($0.members, $0.examinesHost) = (try await shared.value.members, false) }, body: body)
    }

    /// Runs the body against daemons with ``daemonPassword``, which the test or rcdoctor can stop and restart.
    ///
    /// - Parameters:
    ///   - executables: by index; the last one also runs as the remaining nodes and the Sentinels.
    ///   - settings: further lines of each redis.conf, by index.
    package static func withDaemons(
        nodes: Int,
        topology: Topology = .replication(),
        executables: [String] = ["redis-server"],
        settings: (Int) -> [String] = { _ in [] },
        body: (TestCluster) async throws -> Void
    ) async throws {
        try await run { cluster in
            cluster.defaultPassword = daemonPassword
            try await cluster.start(nodes: nodes, topology: topology, executables: executables, launch: .daemon) {
                ["requirepass \(daemonPassword)", "masterauth \(daemonPassword)"] + settings($0)
            }
            if topology == .cluster {
                try await cluster.waitUntilSettled()
                try cluster.recordSlotAssignment(password: nil)
            }
            try await cluster.waitForReplicas(password: nil)
            if case .replication(let count) = topology, count > 0, let executable = executables.last {
                try await cluster.startSentinels(count: count, executable: executable)
            }
        } body: {
            try await body($0)
        }
    }

    /// Runs the body against the practice cluster of `rcdoctor lab up`.
    package static func withLab(body: (TestCluster) async throws -> Void) async throws {
        try await run(inMemory: false) { cluster in
            cluster.members = try Ports.claim(6).map { TestServer(port: $0, in: cluster.labDirectory) }
            try await cluster.runLab("up", "--ports", cluster.ports.map(String.init).joined(separator: ","))
        } body: {
            try await body($0)
        }
    }

    static func run(
        inMemory: Bool = true,
        setUp: (inout TestCluster) async throws -> Void,
        body: (TestCluster) async throws -> Void
    ) async throws {
        var cluster = try TestCluster(inMemory: inMemory)
        defer {
            cluster.directory.killProcesses()
            cluster.directory.remove()
        }
        try await ServerLog.keepingOnFailure(of: cluster.members + cluster.sentinels) {
            try await setUp(&cluster)
            try await body(cluster)
        }
    }

    /// Starts the members, and waits until they listen.
    mutating func start(
        nodes: Int,
        topology: Topology = .unconnected,
        executables: [String] = [TestServer.executable],
        launch: TestServer.Launch,
        waitsForPing: Bool = true,
        settings: (Int) -> [String]
    ) async throws {
        let ports = try Ports.claim(nodes)
        let layout = FormedNodes(ports: ports)
        for (index, port) in ports.enumerated() {
            var role = topology == .cluster ? ["cluster-enabled yes"] : []
            if case .replication = topology, index > 0 { role = ["replicaof 127.0.0.1 \(ports[0])"] }
            var server = TestServer(port: port, in: directory)
            server.password = defaultPassword
            let executable = executables[min(index, executables.count - 1)]
            try server.configure(executable: executable, launch: launch, settings: role + settings(index))
            if topology == .cluster { try server.directory.write(layout.file(of: index), to: "nodes.conf") }
            members.append(server)
            // A replica that finds no master would log a failure, and scans read the logs of daemons.
            if launch == .daemon, waitsForPing { try await server.start() } else { try await server.spawn() }
        }
        for server in members {
            try await wait(for: "\(server.name) to listen") { LoopbackSocket.isServed(server.port) }
        }
    }

    /// Starts Sentinels, and waits until they could fail over.
    private mutating func startSentinels(count: Int, executable: String) async throws {
        let settings =
            ["monitor main 127.0.0.1 \(ports[0]) 2", "auth-pass main \(Self.daemonPassword)"]
            + ["down-after-milliseconds main 5000"] + ports.dropFirst().map { "known-replica main 127.0.0.1 \($0)" }
        for port in try Ports.claim(count) {
            var sentinel = TestServer(port: port, in: directory)
            try sentinel.configure(executable: executable, launch: .daemon, settings: settings.map { "sentinel \($0)" })
            sentinels.append(sentinel)
            try await sentinel.start()
        }
        try await wait(for: "the Sentinels to meet") {
            try sentinels.allSatisfy { try $0.ask("SENTINEL", "SENTINELS", "main").array?.count == count - 1 }
        }
    }

    /// Waits until all members report that every slot is served.
    package func waitUntilSettled(password: String? = nil) async throws {
        try await wait(for: "cluster_state:ok everywhere") {
            try members.allSatisfy { member in
                let info = try member.ask("CLUSTER", "INFO", password: password).string ?? ""
                return info.contains("cluster_state:ok") && info.contains("cluster_slots_ok:16384")
            }
        }
    }

    /// Leaves the trace of a cluster's creation in the masters' command statistics; the command itself changes nothing.
    ///
    /// Without it, empty masters that have their slots from a nodes.conf look like masters that have restarted empty.
    private func recordSlotAssignment(password: String?) throws {
        for master in members.prefix(FormedNodes.masterCount(among: members.count)) {
            try master.ask("CLUSTER", "ADDSLOTS", "0", password: password)
        }
    }

    private func waitForReplicas(password: String?) async throws {
        try await wait(for: "all replicas to sync") {
            try members.allSatisfy { try linkStatus(of: $0, password: password) != "down" }
        }
    }

    /// A server that has just started takes two seconds before it serves its slots.
    private func waitUntilFormed(password: String?) async throws {
        try await waitUntilSettled(password: password)
        try recordSlotAssignment(password: password)
        try await waitForReplicas(password: password)
        try await wait(for: "all links of the cluster bus") {
            try members.allSatisfy { try view(of: $0, password: password).nodes.allSatisfy(\.linkConnected) }
        }
    }
}
