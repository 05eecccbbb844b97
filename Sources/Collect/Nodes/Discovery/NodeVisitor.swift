import ClusterModel
import Facts
import HostAccess
import Platform
import RESP
import Samples
import ServerConnection

/// Runs the steps of one `Discovery`, and keeps the connections for the follow-up queries.
///
/// Each step needs a permit of the connection pool, which limits how many nodes are queried at once.
struct NodeVisitor: Sendable {
    /// A node's sample, and the connection to the node if one is open.
    private typealias Reply = (sample: NodeSample, connection: ServerConnection?)

    /// After this time, or twenty times the timeout if that is longer, nodes that are still queued are skipped.
    private static let minQueueLimit: Duration = .seconds(30)

    let depth: LiveCollector.Depth
    let started: ContinuousClock.Instant
    let pauses = PauseMonitor()
    let pool: ConnectionPool
    private let collector: LiveCollector
    private let access: ClusterAccess
    private let lines = SharedLines(keepsAllPongTimes: false)
    /// Nil for a subset, whose nodes get no queries with large replies.
    private let quotas: LargeReplyQuotas?
    /// Bounds the scan even with thousands of dead addresses.
    private let queueDeadline: ContinuousClock.Instant

    init(for collector: LiveCollector, depth: LiveCollector.Depth) {
        self.collector = collector
        self.depth = depth
        access = collector.access
        started = access.clock.now
        pool = ConnectionPool(access)
        quotas = collector.subset == nil ? LargeReplyQuotas() : nil
        queueDeadline = started + max(Self.minQueueLimit, access.timeout * 20)
    }

    /// The deadline of a step that starts now; time in the queue doesn't count against a node.
    private func deadline(wasQueued: Bool) -> ContinuousClock.Instant {
        collector.deadline(from: wasQueued ? access.clock.now : started)
    }

    /// Queries a member at the other port that it probably has, or else at its listed address.
    func query(_ address: Endpoint, preferring otherAddress: Endpoint?, isSeed: Bool, listing: ClusterNode?) async
        -> DiscoveryEvent
    {
        if let otherAddress, case .queried(let sample) = await query(otherAddress, isSeed: false) {
            let isSameServer = sample.ports.isPlainOrTLSPort(address.port)
            if isSameServer { return .queried(sample) }
        }
        return await query(address, isSeed: isSeed, listing: listing)
    }

    /// Queries a node, unless it has been queued for too long, and leaves the connection in the pool.
    ///
    /// - Parameter listing: see `NodeCollector.listing`.
    func query(_ address: Endpoint, isSeed: Bool, listing: ClusterNode? = nil) async -> DiscoveryEvent {
        let wasQueued = await pool.acquirePermit()
        if wasQueued, access.clock.now > queueDeadline {
            await pool.releasePermit()
            return .skipped
        }
        let deadline = deadline(wasQueued: wasQueued)
        let nodeCollector = NodeCollector(
            access: access,
            endpoint: address,
            seed: isSeed,
            lines: lines,
            listing: listing
        )
        var reply = await sendFirstBatch(with: nodeCollector, until: deadline)
        // The operator may have given the wrong port, unless it is that of a container, whose alternate port may belong
        // to its Sentinel.
        if isSeed, access.containers?.container(at: address) == nil {
            reply = await tryAlternatePort(after: reply, until: deadline)
        }
        guard let connection = reply.connection else {
            await pool.releasePermit()
            return .queried(reply.sample)
        }
        if reply.sample.state == .answered {
            // The probe of an address that the node no longer has may have used up the first deadline.
            let laterDeadline = max(deadline, collector.deadline(from: started))
            await addDetails(to: &reply.sample, isSeed: isSeed, over: connection, until: laterDeadline)
        }
        await pool.keep(connection, to: reply.sample.endpoint)
        return .queried(reply.sample)
    }

    /// Connects and sends the first queries; a node that timed out in the preceding scan gets less time.
    private func sendFirstBatch(with nodeCollector: NodeCollector, until deadline: ContinuousClock.Instant) async
        -> Reply
    {
        let address = nodeCollector.endpoint
        guard let earlier = collector.timedOutNodes.first(where: { $0.requestedEndpoint == address }) else {
            return await nodeCollector.run(until: deadline)
        }
        var reply = await nodeCollector.run(until: min(deadline, access.clock.now + LiveCollector.recheckDelay))
        // Keep the earlier error, which states the full timeout.
        if reply.sample.state == earlier.state { reply.sample.detail = earlier.detail }
        return reply
    }

    /// Tries the port that the operator may have meant by a target that failed, without sending a password.
    ///
    /// - Returns: the reply from that port if the intended server responds there and this run has no password;
    ///   otherwise the original reply, with a hint if a server was found.
    private func tryAlternatePort(after failed: Reply, until deadline: ContinuousClock.Instant) async -> Reply {
        guard let address = failed.sample.alternateEndpoint else { return failed }
        let nodeCollector = NodeCollector(access: access.anonymous, endpoint: address, seed: true, lines: lines)
        var alternate = await nodeCollector.run(until: deadline)
        // A refused port 6379 leads to the port of a Sentinel. Any other failure suggests that a bus port was given,
        // which requires that the server 10000 below is a cluster node.
        let mayMeanSentinel = failed.sample.state == .refused
        let isClusterNode = alternate.sample.nodes != nil
        let isIntendedServer = alternate.sample.state == .answered && (mayMeanSentinel || isClusterNode)
        if isIntendedServer, !access.hasPasswords {
            await failed.connection?.close()
            alternate.sample.isGuessed = true
            return alternate
        }
        await alternate.connection?.close()
        var reply = failed
        if isIntendedServer || alternate.sample.state == .noPassword {
            reply.sample.detail = failed.sample.failure + " " + Self.hint(naming: address)
        }
        return reply
    }

    /// Sends the queries for a Sentinel, and as much of the second batch as `depth` requires.
    private func addDetails(
        to sample: inout NodeSample,
        isSeed: Bool,
        over connection: ServerConnection,
        until deadline: ContinuousClock.Instant
    ) async {
        await SentinelCollector().run(&sample, over: connection, until: deadline)
        let detailCollector = DetailCollector(access: access, quotas: quotas, lines: lines)
        switch depth {
        case .basic:
            break
        case .detailed:
            await detailCollector.run(&sample, over: connection, until: deadline)
        case .overview:
            // Only the client list of a server reveals its Sentinels, which remember the replicas that are down.
            let hasSubscribers = sample.info?.isPositive("pubsub_channels") == true
            let mayHaveSentinels = sample.nodes == nil && hasSubscribers
            if isSeed, mayHaveSentinels {
                await detailCollector.run(&sample, over: connection, until: deadline)
            } else if !sample.isSentinel {
                sample.details = await detailCollector.commandStats(over: connection, until: deadline)
            }
        }
    }

    /// Queries a guessed address without credentials.
    func guess(_ address: Endpoint, for sought: SoughtServer) async -> GuessedServer {
        let wasQueued = await pool.acquirePermit()
        let deadline = deadline(wasQueued: wasQueued)
        let server = await GuessedServer.query(address, for: sought, access: access, until: deadline)
        await pool.releasePermit()
        return server
    }

    /// Tries the likely other port of a member that is listed by the kind of port that this scan does not use.
    ///
    /// The guess is reported only if it requires a password, or if the member does not respond at its listed port.
    func guess(_ address: Endpoint, asOtherPortOf listed: Endpoint) async -> DiscoveryEvent {
        let server = await guess(address, for: .otherPort)
        if server.requiresPassword {
            // The listed port would fail in the TLS handshake, although the member is healthy.
            let hint = Self.hint(naming: address)
            return .guessed(server, listed: NodeSample(endpoint: listed, seed: false, state: .noPassword, detail: hint))
        }
        let event = await query(listed, isSeed: false)
        if case .queried(let member) = event, member.state != .answered { return .guessed(server, listed: member) }
        return event
    }

    private static func hint(naming guess: Endpoint) -> String {
        "A server responds at \(guess), but rcdoctor sends no password to a guessed address. To examine that server, "
            + "name it as a target: rcdoctor scan \(guess)"
    }

    /// Waits for the hello message of a Sentinel at an unknown address; nil if none arrives in time.
    ///
    /// - Parameter sentinels: the ID prefixes to wait for, each with the addresses that are already known.
    func listen(on server: NodeSample, for sentinels: [String: Set<Endpoint>]) async -> SentinelHello? {
        let deadline = access.clock.now + SentinelHello.timeout
        guard let connection = try? await access.connect(to: server.endpoint, deadline: deadline) else { return nil }
        for command in access.authentication(for: server.endpoint) {
            _ = try? await connection.send([command], deadline: deadline)
        }
        let message = await connection.firstMessage(on: SentinelHello.channel, deadline: deadline) { message in
            guard let hello = SentinelHello(message, publishedOn: server.endpoint),
                let knownAddresses = sentinels[hello.idPrefix]
            else { return false }
            return !knownAddresses.contains(hello.address)
        }
        await connection.close()
        guard let message else { return nil }
        return SentinelHello(message, publishedOn: server.endpoint)
    }

    /// Repeats the first queries over the pooled connection; returns the earlier sample if that is not possible.
    func queryAgain(_ earlier: NodeSample) async -> NodeSample {
        // The pooled connection is closed, so a query would fail without reaching the node.
        guard !earlier.hasMissingReplies else { return earlier }
        let deadline = collector.deadline(from: started)
        let nodeCollector = NodeCollector(
            access: access,
            endpoint: earlier.endpoint,
            seed: earlier.isSeed,
            lines: lines
        )
        let reply = await pool.withConnection(to: earlier.endpoint, until: deadline) { connection in
            var sample = await nodeCollector.ask(connection, authenticate: false, until: deadline)
            sample.details = earlier.details
            // Rates of errors and of failed commands must cover the same time.
            let statistics = try? await connection.send([RESPCommand("INFO", "commandstats")], deadline: deadline)
            if let text = statistics?.first?.string {
                sample.details?.commandStats = InfoText(text).entries
                sample.details?.commandStatsReadAt = access.clock.now
            }
            return sample
        }
        guard var sample = reply else { return earlier }
        // Keep what is known only from the discovery, the connection setup and the Sentinel queries.
        sample.authRequired = earlier.authRequired
        sample.sentinel = earlier.sentinel
        sample.isGuessed = earlier.isGuessed
        sample.isLockedSentinel = earlier.isLockedSentinel
        sample.connectMilliseconds = earlier.connectMilliseconds
        sample.usesServerName = earlier.usesServerName
        return sample
    }

    /// Connects to the bus port of a node; nil if the port can't be tried from here.
    func probeBus(of node: NodeSample, at target: Endpoint) async -> ProbeFact? {
        // Where only the client port is forwarded, the bus port of the node is out of reach and yet may be open.
        let forwardsOnlyClientPort = access.routes.isRemapped(node.endpoint) && !access.routes.isRemapped(target)
        if forwardsOnlyClientPort || access.isTunnelled(node.endpoint) { return nil }
        let wasQueued = await pool.acquirePermit()
        let limit = min(deadline(wasQueued: wasQueued), access.clock.now + AddressProbe.timeout)
        let probe = await access.probe(target, deadline: limit)
        await pool.releasePermit()
        return ProbeFact(bus: probe, node: node.name, target: target)
    }
}
