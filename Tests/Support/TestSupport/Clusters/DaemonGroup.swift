import ClusterModel
import Foundation
package import RESP

/// Daemonized servers with a password, config files and logs, so that a test, or rcdoctor, can stop and restart them.
package struct DaemonGroup: Sendable {
    package static let password = "right-pass"

    package let folder: TemporaryFolder
    package let ports: [Int]
    private let programs: [String]

    package var names: [String] { ports.map { "127.0.0.1:\($0)" } }

    /// Starts one server for each program, and ends them whatever happens.
    ///
    /// - Parameters:
    ///   - cluster: as a formed cluster; else the first is the master of the others.
    ///   - settings: further lines of each config file, by index.
    package static func with(
        _ programs: [String],
        cluster: Bool = false,
        settings: (Int) -> [String] = { _ in [] },
        _ body: (DaemonGroup) async throws -> Void
    ) async throws {
        let ports = try Ports.claim(programs.count)
        let group = DaemonGroup(
            folder: try TemporaryFolder("daemons", forServers: true),
            ports: ports,
            programs: programs
        )
        defer {
            for index in ports.indices { group.signal(index, SIGKILL) }
            group.folder.remove()
        }
        let nodes = cluster ? FormedNodes(ports: ports) : nil
        for (index, port) in ports.enumerated() {
            try FileManager.default.createDirectory(atPath: group.path(index), withIntermediateDirectories: true)
            let role =
                cluster
                ? ["cluster-enabled yes", "cluster-node-timeout \(TestCluster.nodeTimeout)"]
                : index > 0 ? ["replicaof 127.0.0.1 \(ports[0])"] : []
            let lines = [
                "port \(port)", "bind 127.0.0.1", "dir \(group.path(index))", "daemonize yes", "logfile redis.log",
                "pidfile \(group.path(index))/pid", "save \"\"", "repl-diskless-sync-delay 0",
                "requirepass \(password)",
                "masterauth \(password)",
                "slowlog-log-slower-than \(RealServer.slowlogThreshold)",
            ]
            try group.folder.write(
                (lines + role + settings(index)).joined(separator: "\n") + "\n",
                to: "\(port)/redis.conf"
            )
            if let nodes { try group.folder.write(nodes.file(of: index), to: "\(port)/nodes.conf") }
            try await group.start(index)
        }
        try await group.wait("all servers to be ready") {
            try ports.indices.allSatisfy { index in
                try group.info(index, "master_link_status") != "down"
                    && (!cluster || group.ask(index, "CLUSTER", "INFO").string?.contains("cluster_state:ok") == true)
            }
        }
        try await ServerLog.keepingOnFailure {
            Dictionary(uniqueKeysWithValues: ports.map { ($0, group.folder.read("\($0)/redis.log") ?? "") })
        } during: {
            try await body(group)
        }
    }

    /// That many of the system's server.
    package static func servers(_ count: Int) -> [String] { Array(repeating: "redis-server", count: count) }

    package func path(_ index: Int) -> String { folder.file("\(ports[index])") }

    package func start(_ index: Int) async throws {
        _ = try await shell("'\(programs[index])' '\(path(index))/redis.conf'")
        try await wait("\(names[index]) to answer") { (try? ask(index, "PING"))?.string == "PONG" }
    }

    package func signal(_ index: Int, _ signal: Int32) {
        let text = folder.read("\(ports[index])/pid")?.trimmingCharacters(in: .whitespacesAndNewlines)
        if let process = text.flatMap({ Int32($0) }) { Foundation.kill(process, signal) }
    }

    package func kill(_ index: Int) async throws {
        signal(index, SIGKILL)
        unlink(path(index) + "/pid")
        try await wait("\(names[index]) to end") { !LoopbackSocket.isServed(ports[index]) }
    }

    @discardableResult
    package func ask(_ index: Int, _ words: String...) throws -> RESPValue { try askAll(index, [words])[0] }

    @discardableResult
    package func askAll(_ index: Int, _ commands: [[String]]) throws -> [RESPValue] {
        var client = try NodeClient(port: ports[index], password: Self.password)
        return try client.send(commands)
    }

    package func info(_ index: Int, _ field: String) throws -> String? {
        InfoText(try ask(index, "INFO").string ?? "")[field]
    }
    package func keys(_ index: Int) throws -> Int { Int(try ask(index, "DBSIZE").integer ?? -1) }

    /// Writes the keys `PREFIX0`, `PREFIX1` and so on, and waits for that many replicas.
    package func write(_ count: Int, _ prefix: String, to index: Int, size: Int = 10, replicas: Int = 0) throws {
        let value = String(repeating: "v", count: size)
        let waitMilliseconds = (NodeClient.timeoutSeconds - 1) * 1000
        let replies = try askAll(
            index,
            (0..<count).map { ["SET", "\(prefix)\($0)", value] } + [["WAIT", "\(replicas)", "\(waitMilliseconds)"]]
        )
        guard replies.dropLast().allSatisfy(\.isOK) else {
            throw TestFailure("\(names[index]) refuses keys: \(replies[0])")
        }
    }

    /// Gives a replica a wrong masterauth, and ends its link.
    package func lockOut(_ replica: Int) async throws {
        try ask(replica, "CONFIG", "SET", "masterauth", "mistyped")
        try ask(replica, "CLIENT", "KILL", "TYPE", "master")
        try await wait("the link to break") { try info(replica, "master_link_status") == "down" }
    }

    package func wait(_ what: String, until holds: () throws -> Bool) async throws {
        let deadline = ContinuousClock.now + .seconds(60)
        while try !holds() {
            guard ContinuousClock.now < deadline else { throw TestFailure("waited 60 s without success for \(what)") }
            try await Task.sleep(for: .milliseconds(50))
        }
    }

    /// Runs the built `rcdoctor` with the password, and with all servers as its targets.
    package func doctor(_ arguments: String...) async throws -> ProgramRun {
        try await folder.doctor(arguments + names, environment: ["REDISCLI_AUTH": Self.password])
    }

    /// Runs a command as a person would paste it.
    package func shell(_ command: String) async throws -> ProgramRun {
        var environment = folder.environment
        let program = URL(fileURLWithPath: try BuiltBinary.path()).deletingLastPathComponent().path
        environment["PATH"] = "\(program):\(environment["PATH"] ?? "")"
        environment["REDISCLI_AUTH"] = Self.password
        return try await ProgramRun.start("/bin/sh", ["-c", command], environment: environment).end()
    }
}
