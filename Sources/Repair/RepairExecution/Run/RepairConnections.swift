import ClusterModel
import Examination
import HostAccess
import Hosts
import Nodes
import Platform
import RESP
import RepairPlanning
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

    static let network: Connector = { try await $0.connect(to: $1, deadline: $2) }
    /// Below the shortest `timeout` that a server can have, which is one second.
    private static let safeIdleTime: Duration = .milliseconds(500)

    /// What a connection of a node is for.
    enum Lane: Hashable { case main, survey, handOver, lock, vitalSigns, login, gate, backup }

    private struct ConnectionKey: Hashable {
        let node: NodeName
        let lane: Lane
        let database: Int
    }

    let access: ClusterAccess
    nonisolated var clock: any MonotonicClock { access.clock }
    /// Nodes by name, with the address at which they were reached.
    let endpoints: [NodeName: Endpoint]
    /// Nodes whose files and processes are on this host.
    let nodesOnThisHost: Set<NodeName>
    private var vault: SecretVault
    /// Connections that are open or still connecting.
    private var connections: [ConnectionKey: Task<any RepairConnection, any Error>] = [:]
    private var lastReplies: [ConnectionKey: ContinuousClock.Instant] = [:]
    private let connect: Connector
    /// The password that each node last accepted, or that this repair has set since; empty if the node requires none.
    private var passwords: [NodeName: Secret] = [:]
    private var lastMove: SlotMove?
    private var evicting: [NodeName: Bool] = [:]

    init(access: ClusterAccess, examination: Examination, connect: @escaping Connector = network) {
        self.connect = connect
        let nodes = examination.sample.nodes
        self.access = access
        endpoints = Dictionary(nodes.map { ($0.name, $0.endpoint) }) { first, _ in first }
        nodesOnThisHost = examination.hosts.localNodes
        vault = examination.vault
        for node in nodes {
            let user = access.user(for: node.endpoint) ?? "default"
            let known = [access.password(for: node.endpoint), examination.vault[node.name, "requirepass"]]
            let valid = (known.compactMap(\.self) + access.fallbackPasswords).first { node.hasPassword($0, for: user) }
            passwords[node.name] = access.username == nil && node.isOpen(to: user) ? Secret("") : valid
        }
    }

    /// Replaces the known passwords, which a step may have changed.
    func use(_ vault: SecretVault) { self.vault = vault }

    /// Sends one command and returns its reply; error replies are returned, not thrown.
    func send(
        _ command: RESPCommand,
        to node: NodeName,
        lane: Lane = .main,
        within: Duration = .seconds(10)
    ) async throws(RepairError) -> RESPValue {
        let replies = try await sendAll([command], to: node, lane: lane, within: within)
        guard let reply = replies.first else { throw .node(.noReply(node, command: command)) }
        return reply
    }

    /// The CLUSTER NODES of a node.
    func view(of node: NodeName) async throws(RepairError) -> ClusterNodes {
        let reply = try await send(RESPCommand("CLUSTER", "NODES"), to: node)
        guard let text = reply.string else {
            throw .node(.queryFailed(node, command: "CLUSTER NODES", reply: reply.error))
        }
        return ClusterNodes.parse(text)
    }

    /// Records a slot migration, and returns whether the previous migration was between different nodes.
    func begin(_ move: SlotMove) -> Bool {
        defer { lastMove = move }
        return lastMove?.source.node != move.source.node || lastMove?.target.node != move.target.node
    }

    /// Sends commands as a transaction and returns the last reply, or the first error.
    func sendTransaction(_ commands: [RESPCommand], to node: NodeName) async throws(RepairError) -> RESPValue {
        guard commands.count > 1 else { return try await send(commands[0], to: node) }
        let replies = try await sendAll([RESPCommand("MULTI")] + commands + [RESPCommand("EXEC")], to: node)
        let results = replies.last?.array ?? []
        guard let last = results.last else {
            // EXEC only reports that a command was rejected; that command's own reply has the reason.
            return replies.first { $0.error != nil } ?? .null
        }
        return results.first { $0.error != nil } ?? last
    }

    /// Sends each command after ASKING, as a node that is importing the slot requires, and returns their replies.
    func sendAsking(_ commands: [RESPCommand], to node: NodeName, database: Int) async throws(RepairError)
        -> [RESPValue]
    {
        let batch = commands.flatMap { [RESPCommand("ASKING"), $0] }
        let replies = try await sendAll(batch, to: node, database: database, within: .seconds(60))
        return stride(from: 1, to: replies.count, by: 2).map { replies[$0] }
    }

    /// Pipelines commands and returns their replies.
    func sendAll(
        _ commands: [RESPCommand],
        to node: NodeName,
        lane: Lane = .main,
        database: Int = 0,
        within: Duration = .seconds(10)
    ) async throws(RepairError) -> [RESPValue] {
        let line = ConnectionKey(node: node, lane: lane, database: database)
        // An unstructured task is not cancelled with its parent.
        let work = Task {
            let isReadOnly = commands.allSatisfy(Permission.observe.allows)
            if !isReadOnly { try await ClusterLock.current?.confirm() }
            let deadline = clock.now + within
            guard let lastReply = lastReplies[line] else {
                return try await exchange(commands, on: line, until: deadline)
            }
            if isReadOnly {
                return try await query(commands, on: line, until: deadline)
            }
            // This finds out whether the server has closed the connection, and restarts its idle timer.
            if clock.now - lastReply > Self.safeIdleTime {
                _ = try await query([RESPCommand("PING")], on: line, until: deadline)
            }
            return try await exchange(commands, on: line, until: deadline)
        }
        do {
            return try await work.value
        } catch {
            throw failure(error, on: node)
        }
    }

    /// Sends read-only commands, and repeats them on a new connection if the server has closed the old one.
    private func query(_ commands: [RESPCommand], on line: ConnectionKey, until deadline: ContinuousClock.Instant)
        async throws -> [RESPValue]
    {
        do {
            return try await exchange(commands, on: line, until: deadline)
        } catch let error as ConnectionError where error.kind == .closedByPeer {
            return try await exchange(commands, on: line, until: deadline)
        }
    }

    private func exchange(_ commands: [RESPCommand], on line: ConnectionKey, until deadline: ContinuousClock.Instant)
        async throws -> [RESPValue]
    {
        let opening = connections[line] ?? Task { try await connection(for: line, until: deadline) }
        connections[line] = opening
        do {
            let replies = try await opening.value.send(commands, deadline: deadline, permission: .repair)
            lastReplies[line] = clock.now
            TestKill.answered(commands)
            for (command, reply) in zip(commands, replies) where reply.isOK {
                notePassword(setBy: command, at: line.node)
            }
            return replies
        } catch {
            // Another task may have opened a new connection in the meantime.
            if connections[line] == opening {
                connections[line] = nil
                lastReplies[line] = nil
            }
            throw error
        }
    }

    /// Keeps later connections from trying the old password, which the server would log as an authentication failure.
    private func notePassword(setBy command: RESPCommand, at node: NodeName) {
        guard command.argv.count == 4, (0..<3).map(command.keyword) == ["CONFIG", "SET", "REQUIREPASS"],
            let endpoint = endpoints[node], access.username == nil
        else { return }
        let password = Secret(String(decoding: command.argv[3].bytes, as: UTF8.self))
        passwords[node] = password
        access.containers?.setPassword(password, at: endpoint)
    }

    /// The sources for examining one node and its files, with the node's current password.
    func sources(for node: NodeName) -> Sources? {
        guard let endpoint = endpoints[node] else { return nil }
        var sources = Sources(seeds: [endpoint], access: access)
        if let password = passwords[node], !password.isEmpty { sources.access.nodePasswords[endpoint] = password }
        sources.examinesHost = !nodesOnThisHost.isEmpty
        return sources
    }

    func close() async {
        let all = connections.values
        connections = [:]
        lastReplies = [:]
        for opening in all {
            opening.cancel()
            try? await opening.value.close()
        }
    }

    private func failure(_ error: any Error, on node: NodeName) -> RepairError {
        guard let error = error as? ConnectionError else {
            return error as? RepairError ?? .node(.unexpected(node, error: error))
        }
        // The usual hints, such as --tls or another port, don't apply to a node that has responded to the scan.
        return switch error.kind {
        case .closedByPeer where error.serverError == nil: .node(.closedConnection(node))
        case .tooMuchData, .protocolViolation:
            .node(.oversizedReply(node))
        default: .node(.connection(error))
        }
    }

    // MARK: - Queries

    /// Whether a replica reaches the offset that its master has now.
    func catchesUp(_ replica: NodeName, with master: NodeName, until deadline: ContinuousClock.Instant)
        async throws(RepairError) -> Bool
    {
        let query = RESPCommand("INFO", "replication")
        let goal = InfoText(try await send(query, to: master).string ?? "")
        guard let offset = goal.integer("master_repl_offset") else { return false }
        repeat {
            let info = InfoText(try await send(query, to: replica, within: .seconds(2)).string ?? "")
            guard info["master_replid"] == goal["master_replid"] else { return false }
            if let replicaOffset = info.integer("slave_repl_offset"), replicaOffset >= offset { return true }
            await clock.wait(for: .milliseconds(10))
        } while clock.now < deadline
        return false
    }

    func holds(_ condition: Condition) async throws(RepairError) -> Bool {
        if case .caughtUp(let master) = condition.kind,
            try await !catchesUp(condition.node, with: master, until: clock.now + .seconds(1))
        {
            return false
        }
        let reply: RESPValue
        if case .acceptsLogin(let user, let password) = condition.kind {
            guard let password = password.argument(vault) else { return false }
            // Use a separate connection: AUTH changes its user.
            let login = RESPCommand("AUTH", arguments: [.text(user), password])
            reply = try await send(login, to: condition.node, lane: .login)
            let line = ConnectionKey(node: condition.node, lane: .login, database: 0)
            if let opening = connections.removeValue(forKey: line) { try? await opening.value.close() }
        } else if case .keysInSlot(let slot, _) = condition.kind {
            reply = .integer(Int64(try await keyCounts(in: Array(slot), at: condition.node).reduce(0) { $0.plus($1) }))
        } else {
            reply = try await send(condition.query, to: condition.node)
        }
        return condition.holds(reply, vault: vault)
    }

    /// Waits until the condition holds, and returns nil; gives up after the timeout, or once a node has exited.
    ///
    /// Failed queries count as "not yet". The time of an AOF rewrite, which depends on the dataset, does not count.
    ///
    /// - Parameter others: the nodes that must be running besides that of the condition.
    func failure(waitingFor condition: Condition, within timeout: Duration, needing others: [NodeName] = []) async
        -> CheckError?
    {
        let nodes = ([condition.node] + others).withoutDuplicates.filter { endpoints[$0] != nil }
        var deadline = clock.now + timeout
        var refusingSince: [NodeName: ContinuousClock.Instant] = [:]
        while (try? await holds(condition)) != true {
            if Task.isCancelled { return .interrupted(condition) }
            if await isProgressing(towards: condition) { deadline = clock.now + timeout }
            for node in nodes {
                refusingSince[node] = await refusesConnections(node) ? refusingSince[node] ?? clock.now : nil
                if let since = refusingSince[node], clock.now - since > Self.noReplyTimeout { return .nodeExited(node) }
            }
            guard clock.now < deadline else { return .timedOut(condition, timeout: timeout) }
            await clock.wait(for: .milliseconds(100))
        }
        return nil
    }

    private func refusesConnections(_ node: NodeName) async -> Bool {
        do throws(RepairError) {
            _ = try await send(RESPCommand("PING"), to: node, lane: .vitalSigns, within: .seconds(1))
            return false
        } catch {
            guard case .node(.connection(let cause)) = error else { return false }
            return cause.kind == .refused
        }
    }

    private func isProgressing(towards condition: Condition) async -> Bool {
        guard condition.kind == .aofWritten, let text = try? await send(condition.query, to: condition.node).string
        else { return false }
        let info = InfoText(text)
        // A server retries a failed first rewrite forever.
        return info.isRewritingAOF && info["aof_last_bgrewrite_status"] == "ok"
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
        let queries = slots.map { RESPCommand("CLUSTER", "COUNTKEYSINSLOT", .number($0)) }
        var sums = slots.map { _ in 0 }
        for database in try await databases(of: node, lane: lane) {
            let replies = try await sendAll(queries, to: node, lane: lane, database: database, within: .seconds(20))
            for (index, reply) in replies.enumerated() {
                guard let count = reply.integer else {
                    throw .node(.keysNotCounted(node, reply: reply))
                }
                sums[index] = sums[index].plus(Int(count))
            }
        }
        return sums
    }

    /// The number of keys that DBSIZE counts but CLUSTER COUNTKEYSINSLOT does not, across all databases.
    func hiddenKeyCount(at node: NodeName, lane: Lane = .main) async throws(RepairError) -> Int {
        var sum = 0
        for database in try await databases(of: node, lane: lane) {
            let replies = try await sendAll(
                HiddenKeys.commands,
                to: node,
                lane: lane,
                database: database,
                within: .seconds(20)
            )
            guard let count = replies.last.flatMap(HiddenKeys.count) else {
                throw .node(.hiddenKeysNotCounted(node))
            }
            sum = sum.plus(count)
        }
        return sum
    }

    /// Whether the node evicts keys at its maxmemory; the result is cached.
    func evicts(_ node: NodeName) async throws(RepairError) -> Bool {
        if let known = evicting[node] { return known }
        let info = InfoText(try await send(RESPCommand("INFO", "memory"), to: node, lane: .gate).string ?? "")
        let evicts = info["maxmemory"] != "0" && info["maxmemory_policy"] != "noeviction"
        evicting[node] = evicts
        return evicts
    }

    /// Throws unless that many more bytes fit below the node's maxmemory.
    func requireRoom(for bytes: Int, at node: NodeName) async throws(RepairError) {
        guard bytes > 0, let text = try await send(RESPCommand("INFO", "memory"), to: node, lane: .gate).string else {
            return
        }
        if let reason = ServerState(InfoText(text), view: nil).memoryShortage(for: bytes, name: node) {
            throw .step(.memoryShortage(reason))
        }
    }

    // MARK: - Resolving placeholders

    /// Builds a step's command, filling in passwords, ACL rules and library code.
    func command(_ arguments: [CommandWord]) async throws(RepairError) -> RESPCommand {
        // A scan reads settings as text, in which U+FFFD replaces the bytes that are not UTF-8.
        let values = arguments.compactMap { $0.argument(vault)?.bytes }
        if values.contains(where: { $0.contains("\u{FFFD}".utf8) }) {
            throw .step(.valueNotUTF8(arguments))
        }
        if let command = arguments.command(vault) { return command }
        guard case .text(let name)? = arguments.first else { throw .step(.notACommand(arguments)) }
        var resolved: [RESPCommand.Argument] = []
        for word in arguments.dropFirst() {
            switch word {
            case .libraryCode(let node, let library): resolved.append(.bytes(try await code(of: library, at: node)))
            case .aclRules(let node, let user): resolved += try await aclRules(of: user, at: node)
            case .passwordHashes(let node, let user):
                resolved += try await aclRules(of: user, at: node).filter { $0.bytes.first == UInt8(ascii: "#") }
            case .text, .secret, .marked:
                guard let argument = word.argument(vault) else {
                    throw .step(.unknownPassword(arguments))
                }
                resolved.append(argument)
            }
        }
        return RESPCommand(name, arguments: resolved)
    }

    private func code(of library: String, at node: NodeName) async throws(RepairError) -> [UInt8] {
        let query = RESPCommand("FUNCTION", "LIST", "LIBRARYNAME", .text(library), "WITHCODE")
        let reply = try await send(query, to: node)
        guard let code = reply.array?.first?["library_code"]?.bytes else {
            throw .node(.unreadableLibrary(node, library: library, reply: reply.error))
        }
        return code
    }

    /// The rules after `user NAME` in ACL LIST; they hold hashes of passwords, so all of them are secret.
    private func aclRules(of user: String, at node: NodeName) async throws(RepairError) -> [RESPCommand.Argument] {
        let reply = try await send(RESPCommand("ACL", "LIST"), to: node)
        guard let lines = reply.array?.compactMap(\.string) else {
            throw .node(.queryFailed(node, command: "ACL LIST", reply: reply.error))
        }
        let start = "user \(user) "
        guard let line = lines.first(where: { $0.hasPrefix(start) }) else {
            throw .node(.missingUser(node, user: user))
        }
        // Selectors are in parentheses and may contain spaces.
        var rules: [String] = []
        var depth = 0
        for part in line.dropFirst(start.count).split(separator: " ") {
            if depth > 0 { rules[rules.count - 1] += " " + part } else { rules.append(String(part)) }
            depth += part.count { $0 == "(" } - part.count { $0 == ")" }
        }
        return rules.map { .secret($0, named: "rule") }
    }

    /// How another server would authenticate to this node; empty if it requires no password.
    func credentials(for node: NodeName) -> [RESPCommand.Argument] {
        if let username = access.username, let password = password(ofUserAt: node) {
            return ["AUTH2", .text(username), .secret(password.reveal(), named: "password")]
        }
        if let own = passwords[node] { return own.isEmpty ? [] : ["AUTH", .secret(own.reveal(), named: "password")] }
        return password(ofUserAt: node).map { ["AUTH", .secret($0.reveal(), named: "password")] } ?? []
    }

    private func password(ofUserAt node: NodeName) -> Secret? {
        access.password(for: endpoints[node] ?? node.endpoint ?? Endpoint(host: node.text, port: 0))
    }

    // MARK: - Connecting

    private func connection(for line: ConnectionKey, until deadline: ContinuousClock.Instant) async throws
        -> any RepairConnection
    {
        let node = line.node
        guard let endpoint = endpoints[node] ?? node.endpoint else {
            throw RepairError.node(.notAnAddress(node))
        }
        var access = access
        // A value may be huge, and so is CLIENT LIST during a connection leak.
        if line.lane == .backup || line.lane == .lock { access.options.limits = .server }
        let connection = try await connect(access, endpoint, deadline)
        do {
            try await authenticate(connection, at: node, until: deadline)
            if line.database != 0 {
                let select = RESPCommand("SELECT", .number(line.database))
                let reply = try await connection.send([select], deadline: deadline, permission: .observe).first
                if let error = reply?.error {
                    throw RepairError.node(.rejected(node, command: select.description, reply: error))
                }
            }
        } catch {
            await connection.close()
            throw error
        }
        return connection
    }

    /// Tries each possible password: the default user's may differ from requirepass, and a repair changes both.
    private func authenticate(
        _ connection: any RepairConnection,
        at node: NodeName,
        until deadline: ContinuousClock.Instant
    )
        async throws
    {
        let username = (endpoints[node] ?? node.endpoint).flatMap(access.user(for:))
        let requirepass = username == nil ? vault[node, "requirepass"] : nil
        let candidates =
            [passwords[node], password(ofUserAt: node), requirepass].compactMap(\.self) + access.fallbackPasswords
        let user = username.map { [RESPCommand.Argument.text($0)] } ?? []
        var tried: Set<Secret> = []
        var refusal: RESPServerError?
        for password in candidates where (!password.isEmpty || !user.isEmpty) && tried.insert(password).inserted {
            let command = RESPCommand("AUTH", arguments: user + [.secret(password, named: "password")])
            refusal = try await connection.send([command], deadline: deadline, permission: .observe).first?.error
            guard let refusal else {
                passwords[node] = password
                return
            }
            if refusal.kind == .noPasswordSet {
                passwords[node] = Secret("")
                return
            }
        }
        if let refusal { throw RepairError.node(.rejectedPassword(node, reply: refusal)) }
    }
}
