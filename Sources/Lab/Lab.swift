package import ClusterModel
import Foundation
import Platform
package import RESP

/// A practice cluster: six servers on this host, each run from within its own directory.
///
/// Its state is in its ``LabDirectory``, so any later process can open it. ``LabError`` says why it can't be started,
/// opened or stopped.
package struct Lab: Sendable {
    package let directory: LabDirectory
    package let record: LabRecord
    package let ports: LabPorts

    init(directory: LabDirectory, record: LabRecord) throws(LabError) {
        self.directory = directory
        self.record = record
        ports = try record.ports
    }

    /// The lab in a directory, running or not.
    package static func open(_ directory: LabDirectory) throws(LabError) -> Lab {
        try Lab(directory: directory, record: .read(directory))
    }

    package var endpoints: [Endpoint] { ports.all.map(endpoint) }

    /// Where the server of a lab port listens.
    package func endpoint(_ port: Int) -> Endpoint {
        guard let network = record.network, let first = ports.all.first else {
            return Endpoint(host: "127.0.0.1", port: port)
        }
        return Endpoint(host: "\(network).\(port - first + 1)", port: first)
    }

    package var kind: LabKind { record.kind ?? .cluster }

    /// Whether any node's config file sets `requirepass`.
    package var requiresPassword: Bool { ports.all.contains { directory.password($0) != nil } }

    /// The server of a port; nil when it does not run.
    package func process(_ port: Int) -> ServerProcess? { processes(port).first }

    /// The server on a port and its child processes.
    func processes(_ port: Int) -> [ServerProcess] {
        ServerProcess.find(in: directory.node(port), executable: executable)
    }

    /// Signals a server and its children; false when there is none.
    @discardableResult
    package func signal(_ number: Int32, port: Int) -> Bool {
        let sent = processes(port).map { $0.signal(number, directory: directory.node(port), executable: executable) }
        return sent.contains(true)
    }

    private var executable: String { ServerBinary.resolved(record.server) }
}

extension Lab {
    /// The result of starting a lab.
    package struct Start: Sendable {
        package let lab: Lab
        /// The ports whose servers were started now; empty when all ran already.
        package let started: [Int]
        /// The ports whose servers were frozen and have been resumed.
        package let resumed: [Int]
    }

    /// Creates the directories, starts stopped servers, resumes frozen ones, and waits until all six respond.
    ///
    /// No cluster is formed. If a server fails to start, the servers that this call started are stopped again.
    package static func start(
        in directory: LabDirectory,
        ports: LabPorts? = nil,
        server: String? = nil,
        kind: LabKind? = nil
    ) async throws -> Start {
        let lab = try prepare(directory, ports: ports, server: server, kind: kind)
        let resumed = lab.ports.all.filter { lab.process($0)?.isFrozen == true }
        for port in resumed { lab.signal(SIGCONT, port: port) }
        let missing = lab.ports.all.filter { lab.process($0) == nil }
        try PortCheck.requireFree(missing)
        do {
            for port in missing { try await lab.launch(port) }
            try await lab.waitForAnswers(lab.ports.all)
        } catch {
            do {
                try await lab.stop(missing)
            } catch {
                Warnings.report("the lab's servers may still be running", error: error)
            }
            throw error
        }
        var record = lab.record
        record.nodes = lab.ports.all.map { LabRecord.Node(port: $0, pid: lab.process($0)?.pid) }
        try record.write(directory)
        return Start(lab: try Lab(directory: directory, record: record), started: missing, resumed: resumed)
    }

    /// Creates the directories, the config files and the record, without starting a server.
    package static func prepare(_ directory: LabDirectory, ports: LabPorts?, server: String?, kind: LabKind?)
        throws(LabError) -> Lab
    {
        let lab: Lab
        if directory.hasRecord {
            lab = try open(directory)
            if let kind, kind != lab.kind { throw LabError.otherKind(running: lab.kind, asked: kind) }
            if let ports, ports.first(lab.kind.servers) != lab.ports {
                throw LabError.otherPorts(running: lab.ports.description, asked: ports.description)
            }
        } else {
            let kind = kind ?? .cluster
            let ports = (ports ?? .tutorial).first(kind.servers)
            let nodes = ports.all.map { LabRecord.Node(port: $0, pid: nil) }
            let record = LabRecord(server: try ServerBinary.locate(server), kind: kind, started: Date(), nodes: nodes)
            lab = try Lab(directory: directory, record: record)
            try directory.checkUnclaimed(ports)
            try PortCheck.requireFree(ports.all)
        }
        try directory.prepare(lab.ports, kind: lab.kind, server: lab.record.server)
        // Before the first server runs, so that `lab down` finds it whatever happens next.
        try lab.record.write(directory)
        return lab
    }

    package func launch(_ port: Int, prelude: String = "") async throws {
        let errorOutput = try await ServerLauncher.start(
            record.server,
            directory: directory.node(port),
            prelude: prelude
        )
        if process(port) == nil, !errorOutput.isEmpty { throw didNotStart(port, said: errorOutput) }
    }

    package func waitForAnswers(_ ports: [Int], timeout: Int = 15) async throws {
        let deadline = ContinuousClock.now + .seconds(timeout)
        for port in ports {
            while await !LabSession.answers(endpoint(port)) {
                guard ContinuousClock.now < deadline, process(port) != nil else {
                    throw didNotStart(port, said: LabFile.lastLine(directory.log(port)))
                }
                try await Task.sleep(for: .milliseconds(20))
            }
            if let process = process(port) { try await ServerLauncher.lowerPriority(ofSession: process.pid) }
        }
    }

    private func didNotStart(_ port: Int, said: String) -> LabError {
        .didNotStart(port: port, log: directory.log(port), said: said)
    }
}

extension Lab {
    /// Stops all servers and, unless the directory is kept, removes what the lab made; returns how many it stopped.
    @discardableResult
    package func down(keepDirectory: Bool = false) async throws -> Int {
        let extras = extraPorts
        let running = (ports.all + extras).filter { process($0) != nil }
        try await stop(ports.all + extras)
        try removeExtras()
        if !keepDirectory { try directory.remove(ports) }
        return running.count
    }

    /// Stops the servers of these ports: SIGTERM, once more each second, SIGKILL after four.
    ///
    /// A server that writes its first AOF drops SIGTERM, and one that is frozen gets it only when it resumes.
    func stop(_ ports: [Int]) async throws {
        let started = ContinuousClock.now
        var left = ports.filter { process($0) != nil }
        var round = 0
        while !left.isEmpty, ContinuousClock.now - started < .seconds(4) {
            if round.isMultiple(of: 20) {
                for port in left {
                    signal(SIGTERM, port: port)
                    signal(SIGCONT, port: port)
                }
            }
            round += 1
            try await Task.sleep(for: .milliseconds(50))
            left = left.filter { process($0) != nil }
        }
        try await forceKill(left)
    }

    private func forceKill(_ ports: [Int]) async throws {
        for port in ports { signal(SIGKILL, port: port) }
        for _ in 0..<40 where ports.contains(where: { process($0) != nil }) {
            try await Task.sleep(for: .milliseconds(50))
        }
        if let port = ports.first(where: { process($0) != nil }), let pid = process(port)?.pid {
            throw LabError.didNotEnd(pid: pid)
        }
    }
}

extension Lab {
    /// Waits until the cluster serves and every replica has synced; false when that takes more than 20 s.
    package func waitUntilHealthy() async throws -> Bool {
        let deadline = ContinuousClock.now + .seconds(20)
        while ContinuousClock.now < deadline {
            let status = await status()
            // Replicas not yet configured still report as masters.
            let masters = kind == .cluster ? status.count / 2 : 1
            if status.isHealthy, status.count(where: { $0.role == .master }) == masters { return true }
            try await Task.sleep(for: .milliseconds(100))
        }
        return false
    }
}

extension Lab {
    /// Sends commands to one node over a connection of their own; the replies come in order, errors among them.
    package func send(_ commands: [RESPCommand], to port: Int) async throws(LabError) -> [RESPValue] {
        let session = try await LabSession.open(endpoint(port), configured: directory.password(port))
        do throws(LabError) {
            let replies = try await session.send(commands)
            await session.close()
            return replies
        } catch {
            await session.close()
            throw error
        }
    }

    /// Queries all nodes concurrently; the results are in port order, with nil for a node that did not reply.
    func askAll<Answer: Sendable>(
        _ query: @escaping @Sendable (Int) async throws -> Answer?
    ) async -> [Answer?] {
        await ports.all.concurrentMap { port -> Answer? in try? await query(port) }
    }
}

extension Lab {
    /// The ports of the servers that the development tool has added to the six.
    package var extraPorts: [Int] { (try? LabRecord.read(directory))?.extras ?? [] }

    /// Removes the directories and records of the extra servers, which must be stopped already.
    func removeExtras() throws {
        guard directory.hasRecord else { return }
        var record = try LabRecord.read(directory)
        guard let extras = record.extras else { return }
        for port in extras { try LabFile.remove(directory.node(port)) }
        record.extras = nil
        try record.write(directory)
    }
}

// MARK: - Status

extension Lab {
    /// The status of all nodes, queried concurrently.
    package func status() async -> [LabNodeStatus] {
        let answers = await askAll { port in await nodeStatus(port) }
        return zip(ports.all, answers).map { port, answer in
            answer ?? LabNodeStatus(port: port, condition: .silent)
        }
    }

    private func nodeStatus(_ port: Int) async -> LabNodeStatus {
        let process = process(port)
        var status = LabNodeStatus(port: port, pid: process?.pid, condition: .silent)
        if process == nil { status.condition = .stopped }
        if process?.isFrozen == true { status.condition = .frozen }
        guard let process, !process.isFrozen else { return status }
        let queries = [RESPCommand("INFO", "replication"), RESPCommand("CLUSTER", "INFO")]
        guard let replies = try? await send(queries, to: port), replies.count == 2 else {
            // A process stops shortly after the signal; on a busy host that may be mid-query.
            if self.process(port)?.isFrozen == true { status.condition = .frozen }
            return status
        }
        status.condition = .answers
        let replication = replies[0].string.flatMap { ReplicationInfo(InfoText($0)) }
        status.role = replication?.role
        status.linkIsUp = replication?.linkStatus.map { $0 == .up }
        let cluster = replies[1].string.map { ClusterInfo.parse($0) }
        status.clusterState = cluster?.state
        status.knownNodes = cluster?.knownNodes
        return status
    }
}
