import ClusterModel
import Deployment
import Examination
import Gate
import Hosts
import Nodes
import Platform
import RESP
import RepairPlanning
import Samples
import ServerConnection

/// What a repair needs of a `ServerConnection`; tests replace it with a simulated server.
protocol RepairConnection: Sendable {
    func send(_ commands: [RESPCommand], deadline: ContinuousClock.Instant, permission: Permission)
        async throws(ConnectionError) -> [RESPValue]
    func close() async
}

extension ServerConnection: RepairConnection {}

/// A repair's connections: authenticated and allowed to write.
///
/// Each node has several connections (lanes), so that a long command blocks only its own lane. Replies are awaited even
/// if the task is cancelled, so a step is never abandoned halfway.
///
/// A connection that the server has closed is reopened. Only read-only commands are ever sent a second time.
actor RepairConnections {
    typealias Connector =
        @Sendable (ClusterAccess, Endpoint, _ deadline: ContinuousClock.Instant) async throws -> any RepairConnection

    /// What a connection of a node is for.
    enum Lane: Hashable {
        case main, survey, handOver, lock, vitalSigns, login, gate, backup, standIn, replicas, clients
    }

    private struct ConnectionKey: Hashable {
        let node: NodeName
        let lane: Lane
        let database: Int
    }

    static let network: Connector = { access, endpoint, deadline in
        try await access.connect(to: endpoint, deadline: deadline)
    }
    static let defaultTimeout: Duration = .seconds(10)
    private static let keyCountTimeout: Duration = .seconds(20)
    private static let importedKeysTimeout: Duration = .seconds(60)
    /// Below the shortest `timeout` that a server can have, which is one second.
    private static let safeIdleTime: Duration = .milliseconds(500)

    let access: ClusterAccess
    /// Nodes by name, with the address at which they were reached.
    let endpoints: [NodeName: Endpoint]
    /// The nodes that have responded to the scan, by their IDs.
    let names: [NodeID: NodeName]
    /// Nodes whose files and processes are on this host.
    let nodesOnThisHost: Set<NodeName>
    /// The versions of the nodes that have responded to the scan.
    let versions: [NodeName: ServerVersion]
    /// The shortest cluster-node-timeout; a master that is blocked for that long may be failed over.
    let nodeTimeout: Duration
    /// How long a replica keeps trying after CLUSTER FAILOVER: 5 s, or cluster-manual-failover-timeout in Valkey 8.1.
    let manualFailoverTimeout: Duration
    private let connect: Connector
    private var credentials: RepairCredentials
    /// Connections that are open or still connecting.
    private var connections: [ConnectionKey: Task<any RepairConnection, any Error>] = [:]
    private var lastReplyTimes: [ConnectionKey: ContinuousClock.Instant] = [:]
    private var lastMove: SlotMove?
    private var evictsByNode: [NodeName: Bool] = [:]
    private var serverClocks: [NodeName: ServerClock] = [:]

    nonisolated var clock: any MonotonicClock { access.clock }
    nonisolated var conditions: ConditionChecker { ConditionChecker(connections: self) }
    nonisolated var resolver: CommandResolver { CommandResolver(connections: self) }

    init(access: ClusterAccess, examination: Examination, connect: @escaping Connector = network) {
        let endpoints = Dictionary(examination.sample.nodes.map { ($0.name, $0.endpoint) }) { first, _ in first }
        self.access = access
        self.endpoints = endpoints
        self.connect = connect
        nodesOnThisHost = examination.hosts.localNodes
        let nodes = examination.sample.nodes
        func numbers(_ setting: String) -> [Int] { nodes.compactMap { $0.config?[setting]?.text.flatMap { Int($0) } } }
        names = nodes.reduce(into: [:]) { names, node in if let id = node.id { names[id] = node.name } }
        versions = nodes.reduce(into: [:]) { $0[$1.name] = $1.info.flatMap(ServerVersion.init(info:)) }
        nodeTimeout = .milliseconds(numbers("cluster-node-timeout").min() ?? 15_000)
        manualFailoverTimeout = .milliseconds(numbers("cluster-manual-failover-timeout").max() ?? 5_000)
        credentials = RepairCredentials(access: access, examination: examination, endpoints: endpoints)
    }

    func close() async {
        let openings = connections.values
        connections = [:]
        lastReplyTimes = [:]
        for opening in openings {
            opening.cancel()
            try? await opening.value.close()
        }
    }

    // MARK: - Passwords

    /// The passwords that the latest scan has read from the nodes.
    var vault: SecretVault { credentials.vault }

    /// Replaces the known passwords, which a step may have changed.
    func use(_ vault: SecretVault) { credentials.vault = vault }

    /// The arguments of MIGRATE with which another server authenticates to this node; empty if it needs none.
    func migrateCredentials(for node: NodeName) -> [RESPCommand.Argument] { credentials.migrateArguments(for: node) }

    /// The sources for examining one node and its files, with the node's current password.
    func sources(for node: NodeName) -> Sources? {
        guard let endpoint = endpoints[node] else { return nil }
        var sources = Sources(seeds: [endpoint], access: access)
        if let password = credentials.currentPasswords[node], !password.isEmpty {
            sources.access.nodePasswords[endpoint] = password
        }
        sources.examinesHost = !nodesOnThisHost.isEmpty
        return sources
    }

    /// Returns the reply to AUTH on a connection that is closed afterwards, because AUTH changes its user.
    func testLogin(as user: String, password: RESPCommand.Argument, at node: NodeName) async throws(RepairError)
        -> RESPValue
    {
        let reply = try await send(RESPCommand("AUTH", arguments: [.text(user), password]), to: node, lane: .login)
        let key = ConnectionKey(node: node, lane: .login, database: 0)
        if let opening = connections.removeValue(forKey: key) { try? await opening.value.close() }
        return reply
    }

    // MARK: - Sending commands

    /// Sends one command and returns its reply; error replies are returned, not thrown.
    func send(_ command: RESPCommand, to node: NodeName, lane: Lane = .main, within timeout: Duration = defaultTimeout)
        async throws(RepairError) -> RESPValue
    {
        let replies = try await sendAll([command], to: node, lane: lane, within: timeout)
        guard let reply = replies.first else { throw .node(.noReply(node, command: command)) }
        return reply
    }

    /// Sends commands as a transaction and returns the last reply, or the first error.
    ///
    /// Above maxmemory, Redis 6.2 and 7.2 refuse to queue any command, even one that needs no memory (`processCommand`).
    /// The commands then go out in one write, which a server runs without serving other clients in between, unless the
    /// commands exceed its read buffer of 16 kB.
    func sendTransaction(_ commands: [RESPCommand], to node: NodeName) async throws(RepairError) -> RESPValue {
        guard commands.count > 1 else { return try await send(commands[0], to: node) }
        let replies = try await sendAll([RESPCommand("MULTI")] + commands + [RESPCommand("EXEC")], to: node)
        if replies.contains(where: { $0.error?.code == "OOM" }), replies.last?.array == nil {
            let results = try await sendAll(commands, to: node)
            return results.first { $0.error != nil } ?? results.last ?? .null
        }
        guard let results = replies.last?.array, let lastResult = results.last else {
            // EXEC only reports that a command was rejected; that command's own reply has the reason.
            return replies.first { $0.error != nil } ?? .null
        }
        return results.first { $0.error != nil } ?? lastResult
    }

    /// Sends each command after ASKING, as a node that is importing the slot requires, and returns their replies.
    func sendAsking(_ commands: [RESPCommand], to node: NodeName, database: Int) async throws(RepairError)
        -> [RESPValue]
    {
        let batch = commands.flatMap { command in [RESPCommand("ASKING"), command] }
        let replies = try await sendAll(batch, to: node, database: database, within: Self.importedKeysTimeout)
        // Every other reply is that to ASKING.
        return stride(from: 1, to: replies.count, by: 2).map { index in replies[index] }
    }

    /// Pipelines commands and returns their replies.
    func sendAll(
        _ commands: [RESPCommand],
        to node: NodeName,
        lane: Lane = .main,
        database: Int = 0,
        within timeout: Duration = defaultTimeout
    ) async throws(RepairError) -> [RESPValue] {
        let key = ConnectionKey(node: node, lane: lane, database: database)
        // An unstructured task is not cancelled with its parent.
        let delivery = Task { try await deliver(commands, on: key, within: timeout) }
        do {
            return try await delivery.value
        } catch {
            throw Self.repairError(for: error, on: node)
        }
    }

    /// Sends commands on a connection that the server may have closed, without ever sending a write twice.
    private func deliver(_ commands: [RESPCommand], on key: ConnectionKey, within timeout: Duration) async throws
        -> [RESPValue]
    {
        let isReadOnly = commands.allSatisfy(Permission.observe.allows)
        if !isReadOnly, let lock = ClusterLock.current { try await lock.confirm() }
        let deadline = clock.now + timeout
        guard let lastReplyTime = lastReplyTimes[key] else {
            // The connection is new, so it can't have been idle.
            return try await exchange(commands, on: key, until: deadline)
        }
        if isReadOnly { return try await exchangeWithRetry(commands, on: key, until: deadline) }
        if clock.now - lastReplyTime > Self.safeIdleTime {
            // PING reopens the connection if the server has closed it, and restarts the server's idle timer.
            _ = try await exchangeWithRetry([RESPCommand("PING")], on: key, until: deadline)
        }
        return try await exchange(commands, on: key, until: deadline)
    }

    /// Sends read-only commands, and repeats them on a new connection if the server has closed the old one.
    private func exchangeWithRetry(
        _ commands: [RESPCommand],
        on key: ConnectionKey,
        until deadline: ContinuousClock.Instant
    ) async throws -> [RESPValue] {
        do {
            return try await exchange(commands, on: key, until: deadline)
        } catch let error as ConnectionError where error.kind == .closedByPeer {
            return try await exchange(commands, on: key, until: deadline)
        }
    }

    /// Sends commands once, and records any password that they set.
    ///
    /// The connection is opened if necessary, and is discarded after an error.
    private func exchange(_ commands: [RESPCommand], on key: ConnectionKey, until deadline: ContinuousClock.Instant)
        async throws -> [RESPValue]
    {
        if key.lane == .backup, key.database != 0, connections[key] == nil { closeOtherDatabases(than: key) }
        let opening = connections[key] ?? Task { try await openConnection(for: key, until: deadline) }
        connections[key] = opening
        do {
            let replies = try await opening.value.send(commands, deadline: deadline, permission: .repair)
            lastReplyTimes[key] = clock.now
            TestKill.answered(commands)
            for (command, reply) in zip(commands, replies) where reply.isOK {
                credentials.recordPassword(setBy: command, at: key.node)
            }
            return replies
        } catch {
            // Another task may have opened a new connection in the meantime.
            if connections[key] == opening {
                connections[key] = nil
                lastReplyTimes[key] = nil
            }
            throw error
        }
    }

    /// The backup lane goes through the databases in turn, and a connection for each could exhaust `maxclients`.
    private func closeOtherDatabases(than key: ConnectionKey) {
        for (other, opening) in connections
        where other.node == key.node && other.lane == key.lane && other.database != 0 {
            connections[other] = nil
            lastReplyTimes[other] = nil
            Task { try? await opening.value.close() }
        }
    }

    private static func repairError(for error: any Error, on node: NodeName) -> RepairError {
        if let error = error as? RepairError { return error }
        guard let error = error as? ConnectionError else { return .node(.unexpected(node, error: error)) }
        // The usual hints, such as --tls or another port, don't apply to a node that has responded to the scan.
        return switch error.kind {
        case .closedByPeer where error.serverError == nil: .node(.closedConnection(node))
        case .tooMuchData, .protocolViolation: .node(.oversizedReply(node))
        default: .node(.connection(error))
        }
    }

    // MARK: - Connecting

    /// Connects, authenticates and selects the database; a node that the scan lacks is reached by its name.
    private func openConnection(for key: ConnectionKey, until deadline: ContinuousClock.Instant) async throws
        -> any RepairConnection
    {
        let node = key.node
        guard let endpoint = endpoints[node] ?? node.endpoint else { throw RepairError.node(.notAnAddress(node)) }
        var access = access
        // A backup reads entire values, and CLIENT LIST is huge during a connection leak.
        let mayGetHugeReplies = [.backup, .lock, .clients].contains(key.lane)
        if mayGetHugeReplies { access.options.limits = .server }
        let connection = try await connect(access, endpoint, deadline)
        do {
            try await authenticate(connection, at: node, until: deadline)
            if key.lane == .backup, versions[node]?.number ?? 0 >= 70_200 {
                // Otherwise DUMP counts as a use of the key, which changes what is evicted. A refusal does no other harm.
                let noTouch = RESPCommand("CLIENT", "NO-TOUCH", "ON")
                _ = try await connection.send([noTouch], deadline: deadline, permission: .observe)
            }
            if key.database != 0 {
                let select = RESPCommand("SELECT", .number(key.database))
                let replies = try await connection.send([select], deadline: deadline, permission: .observe)
                if let error = replies.first?.error {
                    throw RepairError.node(.rejected(node, command: select.description, reply: error))
                }
            }
        } catch {
            await connection.close()
            throw error
        }
        return connection
    }

    /// Lends an authenticated connection that no lane shares, and closes it afterwards.
    nonisolated func withOwnConnection(to node: NodeName, do work: (ServerConnection) async throws -> Void) async throws
    {
        guard let endpoint = endpoints[node] else { throw RepairError.node(.notAnAddress(node)) }
        let deadline = clock.now + Self.defaultTimeout
        let connection = try await access.connect(to: endpoint, deadline: deadline)
        do {
            try await authenticate(connection, at: node, until: deadline)
            try await work(connection)
        } catch {
            await connection.close()
            throw error is ConnectionError ? Self.repairError(for: error, on: node) : error
        }
        await connection.close()
    }

    /// Tries each possible password, and records the one that works; sends nothing if none is known.
    ///
    /// - Throws: if the node rejects all passwords.
    private func authenticate(
        _ connection: any RepairConnection,
        at node: NodeName,
        until deadline: ContinuousClock.Instant
    ) async throws {
        var userArguments: [RESPCommand.Argument] = []
        if let username = credentials.username(for: node) { userArguments = [.text(username)] }
        var lastRejection: RESPServerError?
        for password in credentials.candidatePasswords(for: node) {
            let command = RESPCommand("AUTH", arguments: userArguments + [.secret(password, named: "password")])
            let replies = try await connection.send([command], deadline: deadline, permission: .observe)
            guard let rejection = replies.first?.error else {
                credentials.record(password, for: node)
                return
            }
            if rejection.kind == .noPasswordSet {
                credentials.record(Secret(""), for: node)
                return
            }
            lastRejection = rejection
        }
        if let lastRejection { throw RepairError.node(.rejectedPassword(node, reply: lastRejection)) }
    }

    // MARK: - Queries

    /// One section of the INFO of a node; it has no fields if the node replies with an error.
    func info(_ section: String, of node: NodeName, lane: Lane = .main, within timeout: Duration = defaultTimeout)
        async throws(RepairError) -> InfoText
    {
        let reply = try await send(RESPCommand("INFO", .text(section)), to: node, lane: lane, within: timeout)
        return InfoText(reply.string ?? "")
    }

    /// The clock of a node; the result is cached.
    func serverClock(of node: NodeName) async throws(RepairError) -> ServerClock {
        if let known = serverClocks[node] { return known }
        let clock = ServerClock(try await info("server", of: node, lane: .backup))
        serverClocks[node] = clock
        return clock
    }

    /// The replication state of a node; nil if the node can't be queried.
    func replication(of node: NodeName) async -> ReplicationInfo? {
        guard let info = try? await info("replication", of: node) else { return nil }
        return ReplicationInfo(info)
    }

    /// The address that a node replicates from; nil if the node is a master.
    func master(of node: NodeName) async throws(RepairError) -> Endpoint? {
        let info = try await info("replication", of: node)
        if info.role == .master { return nil }
        guard let host = info["master_host"], let port = info.integer("master_port") else {
            throw .node(.roleNotReported(node))
        }
        return Endpoint(host: host, port: port)
    }

    /// The CLUSTER NODES of a node.
    func view(of node: NodeName) async throws(RepairError) -> ClusterNodes {
        let reply = try await send(RESPCommand("CLUSTER", "NODES"), to: node)
        guard let text = reply.string else {
            throw .node(.queryFailed(node, command: "CLUSTER NODES", reply: reply.error))
        }
        return ClusterNodes.parse(text)
    }

    /// The databases in which a node holds keys.
    func databases(of node: NodeName, lane: Lane = .main) async throws(RepairError) -> [Int] {
        let reply = try await send(RESPCommand("INFO", "keyspace"), to: node, lane: lane)
        guard let text = reply.string else {
            throw .node(.queryFailed(node, command: "INFO keyspace", reply: reply.error))
        }
        return InfoText(text).databases.keys.sorted()
    }

    /// How many keys a node holds in each of the slots, in all databases together.
    func keyCounts(in slots: [Int], at node: NodeName, lane: Lane = .main) async throws(RepairError) -> [Int] {
        let queries = slots.map { slot in RESPCommand("CLUSTER", "COUNTKEYSINSLOT", .number(slot)) }
        var totals = Array(repeating: 0, count: slots.count)
        for database in try await databases(of: node, lane: lane) {
            let replies = try await sendAll(
                queries,
                to: node,
                lane: lane,
                database: database,
                within: Self.keyCountTimeout
            )
            for (index, reply) in replies.enumerated() {
                guard let count = reply.integer else { throw .node(.keysNotCounted(node, reply: reply)) }
                totals[index] = totals[index].plus(Int(count))
            }
        }
        return totals
    }

    /// The number of keys that DBSIZE counts but CLUSTER COUNTKEYSINSLOT does not, across all databases.
    func hiddenKeyCount(at node: NodeName, lane: Lane = .main) async throws(RepairError) -> Int {
        var total = 0
        for database in try await databases(of: node, lane: lane) {
            let replies = try await sendAll(
                HiddenKeys.commands,
                to: node,
                lane: lane,
                database: database,
                within: Self.keyCountTimeout
            )
            guard let count = replies.last.flatMap(HiddenKeys.count) else { throw .node(.hiddenKeysNotCounted(node)) }
            total = total.plus(count)
        }
        return total
    }

    // MARK: - Migrations

    /// Records a slot migration, and returns whether the previous migration was between different nodes.
    func begin(_ move: SlotMove) -> Bool {
        defer { lastMove = move }
        guard let previous = lastMove else { return true }
        return previous.source.node != move.source.node || previous.target.node != move.target.node
    }

    /// Whether the node evicts keys at its maxmemory; the result is cached.
    func evicts(_ node: NodeName) async throws(RepairError) -> Bool {
        if let known = evictsByNode[node] { return known }
        let memory = try await info("memory", of: node, lane: .gate)
        let evicts = memory["maxmemory"] != "0" && memory["maxmemory_policy"] != "noeviction"
        evictsByNode[node] = evicts
        return evicts
    }

    /// Throws if that many more bytes do not fit below the node's maxmemory; a node that rejects INFO passes.
    func requireRoom(for bytes: Int, at node: NodeName) async throws(RepairError) {
        guard bytes > 0 else { return }
        let reply = try await send(RESPCommand("INFO", "memory"), to: node, lane: .gate)
        guard let text = reply.string else { return }
        if let shortage = Server(name: node, info: InfoText(text)).memoryShortage(for: bytes) {
            throw .step(.memoryShortage(shortage))
        }
    }
}
