import ClusterModel
import Glibc
import Synchronization

/// Real servers in cluster mode on loopback, and the built `rcdoctor` beside them with a state folder of its own.
///
///     try await TestCluster.with(6) { cluster in … try await cluster.doctor("scan", cluster.names[0]) … }
package struct TestCluster: Sendable {
    /// Milliseconds: the servers' own default, which no busy machine exceeds.
    package static let nodeTimeout = 15_000

    private static let shared = Task.detached {
        let cluster = try await start(6, settings: ["unixsocket redis.sock", "bind 127.0.0.1 ::1"])
        toEndAtExit.withLock { $0 = cluster }
        atexit { TestCluster.toEndAtExit.withLock { $0?.end() } }
        try await cluster.waitUntilFormed(nil)
        return cluster
    }
    private static let toEndAtExit = Mutex<TestCluster?>(nil)

    package let folder: TemporaryFolder
    package private(set) var members: [ClusterMember] = []
    /// Whether commands examine this machine, too, which makes their results depend on it.
    private(set) var examinesHost = false
    private var logs: [Int: ServerLog] = [:]

    private init() throws { folder = try TemporaryFolder("cluster", forServers: true) }

    package var names: [String] { members.map(\.name) }
    package var stateFolder: String { folder.file("state") }

    /// Starts the servers as members of a cluster that is well, and ends them whatever happens.
    ///
    /// - Parameters:
    ///   - server: the program that runs as each of them.
    ///   - nodeTimeout: a short one only for a test that waits for nodes to notice a failure.
    ///   - settings: further lines of every redis.conf, with `{port}` for its port.
    ///   - password: what `settings` make the servers ask for.
    ///   - formed: false leaves them unknown to each other.
    ///   - examinesHost: for a test that needs the files, logs or processes of the servers.
    package static func with(
        _ count: Int = 6,
        server: String = RealServer.executable,
        nodeTimeout: Int = nodeTimeout,
        settings: [String] = [],
        password: String? = nil,
        formed: Bool = true,
        examinesHost: Bool = false,
        _ body: (TestCluster) async throws -> Void
    ) async throws {
        var cluster = try await start(
            count,
            server: server,
            settings: ["cluster-node-timeout \(nodeTimeout)"] + settings,
            formed: formed
        )
        defer { cluster.end() }
        cluster.examinesHost = examinesHost
        try await ServerLog.keepingOnFailure {
            cluster.logs.mapValues(\.text)
        } during: {
            if formed { try await cluster.waitUntilFormed(password) }
            try await body(cluster)
        }
    }

    /// Six healthy nodes, also on ::1 and a Unix socket, for all tests that change nothing; the folder is the test's own.
    package static func withShared(_ body: (TestCluster) async throws -> Void) async throws {
        var cluster = try TestCluster()
        defer { cluster.folder.remove() }
        cluster.members = try await shared.value.members
        try await body(cluster)
    }

    private static func start(
        _ count: Int,
        server: String = RealServer.executable,
        settings: [String],
        formed: Bool = true
    ) async throws -> TestCluster {
        var cluster = try TestCluster()
        do {
            let ports = try Ports.claim(count)
            let nodes = formed ? FormedNodes(ports: ports) : nil
            for (index, port) in ports.enumerated() {
                let (member, log) = try ClusterMember.start(
                    server,
                    port: port,
                    in: cluster.folder,
                    settings,
                    nodes: nodes?.file(of: index)
                )
                cluster.members.append(member)
                cluster.logs[port] = log
            }
            for member in cluster.members { try await member.waitUntilItListens() }
        } catch {
            cluster.end()
            throw TestFailure("\(error)\n\(cluster.logs.values.map(\.text).joined())")
        }
        return cluster
    }

    private func end() {
        for member in members { kill(member.processID, SIGKILL) }
        for member in members { waitpid(member.processID, nil, 0) }
        folder.remove()
    }

    /// A server that has just started takes two seconds before it serves its slots.
    private func waitUntilFormed(_ password: String?) async throws {
        try await waitUntilSettled(password: password)
        try await wait("all nodes to be in touch") {
            try members.allSatisfy { member in
                try view(of: member, password: password).nodes.allSatisfy(\.linkConnected)
                    && linkStatus(of: member, password) != "down"
            }
        }
    }
}
