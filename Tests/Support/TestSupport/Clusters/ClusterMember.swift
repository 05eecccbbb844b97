package import ClusterModel
import Foundation
package import RESP

/// One server of a ``TestCluster``, with a config file in a folder of its own, as the tutorial has it.
package struct ClusterMember: Sendable, Hashable {
    package let port: Int
    package let path: String
    package let processID: Int32

    package var endpoint: Endpoint { Endpoint(host: "127.0.0.1", port: port) }
    package var name: String { endpoint.description }
    package var configFile: String { "\(path)/redis.conf" }

    /// Starts a server, and does not wait for it.
    ///
    /// - Parameter nodes: the text of its `nodes.conf`; nil: it knows nobody.
    static func start(
        _ server: String,
        port: Int,
        in folder: TemporaryFolder,
        _ settings: [String],
        nodes: String?
    ) throws -> (member: ClusterMember, log: ServerLog) {
        let path = folder.file("\(port)")
        mkdir(path, 0o700)
        let lines =
            [
                "port \(port)", "bind 127.0.0.1", "dir \(path)", "cluster-enabled yes",
                "cluster-config-file nodes.conf",
                "save \"\"", "loglevel warning", "logfile \"\"", "repl-diskless-sync-delay 0",
                "slowlog-log-slower-than \(RealServer.slowlogThreshold)",
            ] + settings.map { $0.replacing("{port}", with: "\(port)") }
        try folder.write(lines.joined(separator: "\n") + "\n", to: "\(port)/redis.conf")
        if let nodes { try folder.write(nodes, to: "\(port)/nodes.conf") }
        let pipe = "\(path)/output"
        mkfifo(pipe, 0o600)
        defer { unlink(pipe) }
        let reader = open(pipe, O_RDONLY | O_NONBLOCK | O_CLOEXEC)
        // A storming server that this process could not end, because it was killed, ends itself after so much work.
        let process = try SpawnedProcess(
            "/bin/sh",
            ["-c", "ulimit -t 200; exec \"$(command -v \"$0\")\" \"$1\"", server, "\(path)/redis.conf"],
            output: pipe
        )
        return (ClusterMember(port: port, path: path, processID: process.processID), ServerLog(reading: reader))
    }

    func waitUntilItListens() async throws {
        let deadline = ContinuousClock.now + .seconds(60)
        while !LoopbackSocket.isServed(port) {
            guard ContinuousClock.now < deadline else {
                throw TestFailure("the server on port \(port) does not listen")
            }
            try await Task.sleep(for: .milliseconds(10))
        }
    }

    /// One command over a connection of its own.
    @discardableResult
    package func ask(_ words: String..., password: String? = nil) throws -> RESPValue {
        try askAll([words], password: password)[0]
    }

    /// Several commands, one after the other, over one connection.
    @discardableResult
    package func askAll(_ commands: [[String]], password: String? = nil) throws -> [RESPValue] {
        var client = try NodeClient(port: port, password: password)
        return try client.send(commands)
    }

    /// As `ask`, and throws unless the answer is OK.
    package func order(_ words: String..., password: String? = nil) throws {
        let reply = try askAll([words], password: password)[0]
        guard reply.isOK else { throw TestFailure("\(name) answers \(words[0]) with \(reply)") }
    }

    package func freeze() { kill(processID, SIGSTOP) }
    package func thaw() { kill(processID, SIGCONT) }

    /// Returns when it is dead: on a busy machine its port goes on accepting connections for a while after the signal.
    package func killAtOnce() {
        kill(processID, SIGKILL)
        var info = siginfo_t()
        while waitid(P_PID, id_t(processID), &info, WEXITED | WNOWAIT) != 0, errno == EINTR {}
    }

}
