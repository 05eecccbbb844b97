import ClusterModel
import Deployment
import Examination
import Gate
import HostAccess
import Platform
import RESP
import RepairPlanning
import Samples

/// Finds the replicas that wait for a stopped master, which nothing lists without a cluster or Sentinel.
///
/// A stand-in listens at the master's address: the same binary and config file, in a temporary directory. It only
/// pretends to load data, so clients and replicas get LOADING and try again, while its SLOWLOG records the handshakes.
/// It exits by itself, and so leaves nothing to undo if rcdoctor is killed.
struct ReplicaSearch: Sendable {
    /// A replica connects once a second.
    private static let listeningTime: Duration = .milliseconds(2500)
    private static let startupTimeout: Duration = .seconds(10)
    private static let logLength = 20_000

    let connections: RepairConnections
    let examination: Examination

    /// Throws if a replica that the scan has not examined is waiting for this server, or if that can't be checked.
    func requireOnlyKnownReplicas(of node: NodeName, startedBy server: StartCommand) async throws(RepairError) {
        guard examination.deployment.mayHaveUnlistedReplicas(node) else { return }
        var unknown: [Endpoint] = []
        for address in Set(try await waitingReplicas(of: node, startedBy: server)).sorted() {
            if await !isExamined(address) { unknown.append(address) }
        }
        guard unknown.isEmpty else { throw .step(.unlistedReplicas(unknown)) }
    }

    private func isExamined(_ address: Endpoint) async -> Bool {
        let name = examination.deployment.copies.node(at: address)
        let isNamed = examination.targets.contains(address.description) || examination.lost?.contains(name) == true
        if isNamed || examination.deployment.copies.contains(name) { return true }
        // The scan may know the server under another address.
        guard let runID = try? await connections.info("server", of: name, lane: .gate)["run_id"] else { return false }
        return examination.sample.nodes.contains { $0.info?["run_id"] == runID }
    }

    private func waitingReplicas(of node: NodeName, startedBy server: StartCommand) async throws(RepairError)
        -> [Endpoint]
    {
        let shell = try await connections.shell(at: node)
        let options = Self.options + examination.absolutePathOptions(of: node)
        let log: RESPValue?
        let end: ShellReply
        do throws(ShellError) {
            let transport = try shell.access.command(for: shell.node, routes: shell.routes)
            (log, end) = try await ShellSession.with(transport, within: .seconds(120), silence: .seconds(120)) {
                session throws(ShellError) in
                let start = ShellCommand.startStandIn(for: server, options: options)
                _ = try await session.ask([start], functions: ShellCommand.functions)
                let log = try await listen(at: node, session: session)
                return (log, try await session.ask([ShellCommand.stopStandIn])[0])
            }
        } catch {
            throw .step(.replicasNotSought(reason: error.description))
        }
        if Task.isCancelled { throw .interrupted }
        guard end.status == 0 else {
            let reason = RepairConnections.reasonForExit(in: end.text).map { ": " + $0 } ?? ""
            throw .step(.replicasNotSought(reason: "a stand-in with the server's config file has exited" + reason))
        }
        guard let entries = log?.array else {
            throw .step(.replicasNotSought(reason: log?.error?.description ?? "the stand-in did not respond"))
        }
        return Self.replicas(in: entries).map { $0.advertised(by: shell.node) }
    }

    /// The stand-in's reply to SLOWLOG GET after the listening time; nil if it does not respond.
    private func listen(at node: NodeName, session: ShellSession) async throws(ShellError) -> RESPValue? {
        let clock = connections.clock
        let query = RESPCommand("SLOWLOG", "GET", .number(Self.logLength))
        let deadline = clock.now + Self.startupTimeout
        while (try? await connections.send(query, to: node, lane: .standIn)) == nil {
            let isRunning = try await session.ask([ShellCommand.checkStandIn])[0].status == 0
            guard isRunning, clock.now < deadline, await clock.wait(for: .milliseconds(100)) else { return nil }
        }
        await clock.wait(for: Self.listeningTime)
        return try? await connections.send(query, to: node, lane: .standIn)
    }

    /// The addresses that replicas have announced with REPLCONF.
    private static func replicas(in entries: [RESPValue]) -> [Endpoint] {
        var ports: [String: Int] = [:]
        var hosts: [String: String] = [:]
        for entry in entries.compactMap(\.array) where entry.count > 4 {
            let words = (entry[3].array ?? []).compactMap(\.string)
            guard words.count >= 3, words[0].uppercased() == "REPLCONF", let client = entry[4].string else { continue }
            if words[1] == "listening-port" { ports[client] = Int(words[2]) }
            if words[1] == "ip-address" { hosts[client] = words[2] }
        }
        return ports.compactMap { client, port in
            guard Endpoint.validPorts.contains(port), let host = hosts[client] ?? Endpoint(client)?.host else {
                return nil
            }
            return Endpoint(host: host, port: port)
        }
    }

    /// Measured on Redis 6.2.6, 7.0.15 and 8.8.0, and on Valkey 9.1.0.
    private static let options = [
        ["--daemonize", "no"], ["--supervised", "no"], ["--logfile", ""], ["--syslog-enabled", "no"],
        ["--pidfile", ""],
        ["--unixsocket", ""], ["--save", ""], ["--appendonly", "yes"], ["--appendfilename", "appendonly.aof"],
        ["--replicaof", "127.0.0.1", "0"], ["--key-load-delay", "100"], ["--slowlog-log-slower-than", "0"],
        ["--slowlog-max-len", "\(logLength)"],
        // A replica gives up before it announces its port if the reply to PING is LOADING.
        ["--rename-command", "PING", ""], ["--rename-command", "UNWATCH", "PING"],
    ].flatMap(\.self)
}
