import ClusterModel
import Glibc

/// Real servers in cluster mode on loopback, and the built `rcdoctor` beside them with a state folder of its own.
///
///     try await TestCluster.with(6) { cluster in … try await cluster.doctor("scan", cluster.names[0]) … }
package struct TestCluster: Sendable {
    /// Ports of these servers; their bus ports are 10000 higher.
    private static let ports = 12_000...14_999

    /// Six clusters at once: most of the time they wait for each other's pings, and some of them retry without a pause.
    private static let concurrencyLimit = ConcurrencyLimit(6)

    package let folder: TemporaryFolder
    package let members: [ClusterMember]

    package var names: [String] { members.map(\.name) }
    package var stateFolder: String { folder.file("state") }

    /// Starts the servers as members of a cluster that is well, and ends them whatever happens.
    ///
    /// - Parameters:
    ///   - server: the program that runs as each of them.
    ///   - settings: further lines of every redis.conf, with `{port}` for its port.
    ///   - password: what `settings` make the servers ask for.
    ///   - formed: false leaves them unknown to each other.
    package static func with<Result>(
        _ count: Int = 6,
        server: String = RealServer.executable,
        nodeTimeout: Int = 2_000,
        settings: [String] = [],
        password: String? = nil,
        formed: Bool = true,
        _ body: (TestCluster) async throws -> Result
    ) async throws -> Result {
        let folder = try TemporaryFolder("cluster")
        await concurrencyLimit.enter()
        var members: [ClusterMember] = []
        do {
            let ports = try (0..<count).map { _ in try Ports.claim(in: Self.ports) }.sorted()
            let settings = ["cluster-node-timeout \(nodeTimeout)"] + settings
            let nodes = formed ? FormedNodes(ports: ports) : nil
            for (index, port) in ports.enumerated() {
                let file = nodes?.file(of: index)
                members.append(try ClusterMember.start(server, port: port, in: folder, settings, nodes: file))
            }
            for member in members { try await member.waitUntilItListens() }
            let cluster = TestCluster(folder: folder, members: members)
            let throttle = Task { try await cluster.lowerPriorityOfBusyServers() }
            defer { throttle.cancel() }
            if formed { try await cluster.waitUntilFormed(password) }
            let result = try await body(cluster)
            await end(members, folder)
            return result
        } catch {
            await end(members, folder)
            throw error
        }
    }

    private static func end(_ members: [ClusterMember], _ folder: TemporaryFolder) async {
        for member in members { kill(member.processID, SIGKILL) }
        for member in members { await member.end() }
        folder.remove()
        await concurrencyLimit.leave()
    }

    /// Replicas that retry without a pause would starve all other tests.
    ///
    /// Idle servers keep their priority: at a low one, they answer so late on a busy machine that scans run out of time.
    private func lowerPriorityOfBusyServers() async throws {
        var before = members.map(\.ticks)
        while true {
            try await Task.sleep(for: .milliseconds(500))
            let after = members.map(\.ticks)
            for (member, (old, new)) in zip(members, zip(before, after)) {
                if let old, let new, new - old >= 4 {
                    setpriority(__priority_which_t(PRIO_PROCESS.rawValue), id_t(member.processID), 10)
                }
            }
            before = after
        }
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
