package import ClusterModel
import Facts
import HostAccess
import Platform
import RESP
import ServerConnection

/// Finds every node of a cluster from any of its nodes and queries them concurrently.
///
/// An unresponsive node costs one timeout. Meanwhile the other nodes are sampled again, so that ruling out transient
/// problems needs no extra wait.
///
/// Nothing throws: a node that fails is a sample with a ``NodeState`` and the error text. Measured times are
/// milliseconds.
package struct LiveCollector: Sendable {
    package let access: ClusterAccess
    /// Where to look for members whose address the cluster has lost.
    package var lostNodes = LostNodeLocator()
    /// The result of a recent search of the keyspace, to be used instead of a new one.
    package var keys: KeySample?
    /// The nodes that timed out in the preceding scan; they get at most `recheckDelay` to respond.
    package var timedOutNodes: [NodeSample] = []
    /// If set, only the seeds and these members are queried, without CLUSTER SLOTS, SHARDS and LINKS.
    package var subset: Set<Endpoint>?
    private var asksForDetails = true
    private var isThorough = true
    /// How many nodes besides the seeds an overview asks for CLUSTER NODES, whose total size is quadratic.
    private static let maxOverviewViews = 5
    /// Delay before rechecking possibly transient problems.
    package static let recheckDelay: Duration = .milliseconds(2050)
    /// The share of a node's timeout for the first batch; the rest is reserved for follow-up queries.
    private static let firstBatchShare = 0.85
    /// Minimum time for follow-ups: the nodes are responsive, but replies from a thousand nodes are being stored
    /// meanwhile.
    static let minFollowUpTime: Duration = .seconds(2)
    /// After this, or twenty times the timeout, nodes still queued are skipped.
    private static let queueLimit: Duration = .seconds(30)

    package init(access: ClusterAccess) {
        self.access = access
    }

    /// Discovers and queries all nodes, including the follow-up queries.
    ///
    /// - Returns: the sample, and a second one if a slow node left time to query the others again.
    package func collect(from seeds: [Endpoint]) async -> (first: LiveSample, second: LiveSample?) {
        await PauseMonitor.repeatingIfPaused { await complete(await visit(seeds)) }
    }

    /// Discovers the nodes and sends the common queries; pass the result to `complete`, which closes the connections.
    package func visit(_ seeds: [Endpoint]) async -> LiveVisit {
        let visit = CollectionContext(access, quotas: subset == nil ? LargeReplyQuotas() : nil)
        var discovery = Discovery(seeds: seeds, parallel: access.maxConnections, lostNodes: lostNodes)
        discovery.subset = subset
        discovery.isThorough = isThorough
        discovery.hasPasswords = access.hasPasswords
        discovery.givenAddresses = Set(access.nodePasswords.keys)
        var viewsLeft = isThorough ? Int.max : Self.maxOverviewViews
        // Bounds the scan even with thousands of dead addresses.
        let queueLimit = visit.started + max(Self.queueLimit, access.timeout * 20)
        await withTaskGroup(of: DiscoveryEvent.self) { group in
            for seed in Set(seeds) {
                group.addTask { await query(seed, seed: true, visit: visit, queueLimit: queueLimit) }
            }
            for name in discovery.names { group.addTask { .resolved(name, await access.addresses(behind: name)) } }
            group.addTask {
                await access.clock.wait(until: visit.started + Self.recheckDelay)
                return .timeForSecondScan
            }
            while !discovery.isFinished, let report = await group.next() {
                for step in discovery.handle(report) {
                    switch step {
                    case .query(let endpoint):
                        let isNamed = discovery.isNamed(endpoint)
                        let other = discovery.likelyOtherAddress(of: endpoint)
                        if let other, !discovery.trusts(guess: other) {
                            group.addTask {
                                await guess(other, asPortOf: endpoint, visit: visit, queueLimit: queueLimit)
                            }
                            continue
                        }
                        viewsLeft -= 1
                        let listing = viewsLeft < 0 ? discovery.listing(at: endpoint) : nil
                        group.addTask {
                            if let other,
                                case .queried(let sample) = await query(
                                    other,
                                    seed: false,
                                    visit: visit,
                                    queueLimit: queueLimit
                                ),
                                sample.ports.isPlainOrTLSPort(endpoint.port)
                            {
                                return .queried(sample)
                            }
                            return await query(
                                endpoint,
                                seed: isNamed,
                                listing: listing,
                                visit: visit,
                                queueLimit: queueLimit
                            )
                        }
                    case .guess(let address, let sought):
                        group.addTask { .guessed(await guess(address, for: sought, visit: visit)) }
                    case .probeBus(let node, let target):
                        group.addTask { await probeBus(node, target: target, visit: visit) }
                    case .listen(let node, let sentinels):
                        group.addTask { .sentinelHello(await listen(to: node, for: sentinels)) }
                    case .rescan(let node):
                        group.addTask { await rescan(node, visit: visit) }
                    }
                }
            }
            group.cancelAll()
        }
        var (first, second) = discovery.samples()
        if let containers = access.containers {
            let identity = ContainerIdentity(containers: containers)
            first = identity.merged(first)
            second = second.map(identity.merged)
        }
        let pause = visit.pauses.paused
        first.discount(pause: pause, timeout: access.timeout)
        second?.discount(pause: pause, timeout: access.timeout)
        // A named user has a password of its own.
        first.givenPassword = access.username == nil ? access.containers?.storedPassword ?? access.password : nil
        second?.givenPassword = first.givenPassword
        first.newPasswords = access.newPasswords
        second?.newPasswords = access.newPasswords
        first.oldPasswords = access.oldPasswords
        second?.oldPasswords = access.oldPasswords
        return LiveVisit(first: first, second: second, context: visit)
    }

    /// Finds the nodes, with the first batch of queries only.
    ///
    /// - Parameter withDetails: also asks for users, modules and the like.
    package func survey(_ seeds: [Endpoint], withDetails: Bool = false) async -> LiveSample {
        var collector = self
        collector.asksForDetails = withDetails
        return await PauseMonitor.repeatingIfPaused {
            let visited = await collector.visit(seeds)
            await visited.context.pool.closeAll()
            return visited.first
        }
    }

    /// Queries the listed nodes with as few commands as the node table needs.
    ///
    /// In a large cluster, most samples have no settings, and their view is only another node's line about them.
    package func overview(_ seeds: [Endpoint]) async -> LiveSample {
        var collector = self
        collector.isThorough = false
        collector.asksForDetails = false
        return await PauseMonitor.repeatingIfPaused {
            let visited = await collector.visit(seeds)
            let pool = visited.context.pool
            let measurement = RateMeasurement.commands
            let end = deadline(from: visited.context.started) + measurement.window
            var sample = visited.first
            sample.rates = await measurement.rates(since: sample, pool: pool, deadline: end)
            await pool.closeAll()
            return sample
        }
    }

    /// Runs the follow-up queries and closes the connections.
    package func complete(_ visited: LiveVisit, measuring measurement: RateMeasurement = .immediate) async
        -> (first: LiveSample, second: LiveSample?)
    {
        let visit = visited.context
        var first = visited.first
        var second = visited.second
        // A large cluster takes longer, but each follow-up query still gets its share of time.
        let share = max(access.timeout * (1 - Self.firstBatchShare), Self.minFollowUpTime)
        let end = max(visit.started + access.timeout, access.clock.now + share) + measurement.window
        await FollowUpCollector(access: access, pool: visit.pool, deadline: end, measurement: measurement).complete(
            &first,
            keys: keys
        )
        first.wasInterrupted = Task.isCancelled
        if visit.pauses.paused > .zero { first.probes.removeAll { $0.result.isTimeout } }
        if second != nil {
            second?.setRates(since: first.counters)
            second?.probes = first.probes
            second?.slotKeys = first.slotKeys
            second?.censuses = first.censuses
            second?.keys = first.keys
            second?.uncounted = first.uncounted
        }
        await visit.pool.closeAll()
        return (first, second)
    }

    /// Returns the deadline of a query sent now, extended so that a node discovered late has time to respond.
    func deadline(from start: ContinuousClock.Instant) -> ContinuousClock.Instant {
        let timeout = access.timeout * Self.firstBatchShare
        return max(start + timeout, access.clock.now + min(timeout, Self.minFollowUpTime))
    }

    private func query(
        _ endpoint: Endpoint,
        seed: Bool,
        listing: ClusterNode? = nil,
        visit: CollectionContext,
        queueLimit: ContinuousClock.Instant
    ) async -> DiscoveryEvent {
        let hasWaited = await visit.pool.acquirePermit()
        if hasWaited, access.clock.now > queueLimit {
            await visit.pool.releasePermit()
            return .skipped
        }
        // Time in the queue doesn't count against the node.
        let deadline = deadline(from: hasWaited ? access.clock.now : visit.started)
        let query = NodeCollector(access: access, endpoint: endpoint, seed: seed, lines: visit.lines, listing: listing)
        let silent = timedOutNodes.first { $0.requestedEndpoint == endpoint }
        var (sample, connection) = await query.run(
            until: silent == nil ? deadline : min(deadline, access.clock.now + Self.recheckDelay)
        )
        // Keep the earlier error, which states the full timeout.
        if let silent, sample.state == silent.state { sample.detail = silent.detail }
        // The port of a container is not a typo, and the alternate port may belong to its Sentinel.
        if seed, access.containers?.container(at: endpoint) == nil, let alternate = sample.alternateEndpoint {
            let next = NodeCollector(access: access.anonymous, endpoint: alternate, seed: true, lines: visit.lines)
            let other = await next.run(until: deadline)
            // The user can only have given a bus port by mistake if the server 10000 below is a cluster node.
            let fits = other.sample.state == .answered && (sample.state == .refused || other.sample.nodes != nil)
            if fits, !access.hasPasswords {
                await connection?.close()
                (sample, connection) = other
                sample.isGuessed = true
            } else {
                if fits || other.sample.state == .noPassword {
                    sample.detail = sample.failure + " " + hint(naming: alternate)
                }
                await other.connection?.close()
            }
        }
        guard let connection else {
            await visit.pool.releasePermit()
            return .queried(sample)
        }
        if sample.state == .answered {
            // The probe of an address that the node no longer has may have used up the first deadline.
            let deadline = max(deadline, self.deadline(from: visit.started))
            await SentinelCollector().run(&sample, over: connection, until: deadline)
            let details = DetailCollector(access: access, quotas: visit.quotas, lines: visit.lines)
            // Only the client list of a server reveals its Sentinels, which remember the replicas that are down.
            let mayHaveSentinels = seed && sample.nodes == nil && sample.info?.isPositive("pubsub_channels") == true
            if asksForDetails || !isThorough && mayHaveSentinels {
                await details.run(&sample, over: connection, until: deadline)
            } else if !isThorough, !sample.isSentinel {
                sample.details = await details.commandStats(over: connection, until: deadline)
            }
        }
        await visit.pool.keep(connection, to: sample.endpoint)
        return .queried(sample)
    }

    private func guess(_ address: Endpoint, for sought: GuessedServer.Sought, visit: CollectionContext) async
        -> GuessedServer
    {
        let hasWaited = await visit.pool.acquirePermit()
        let deadline = deadline(from: hasWaited ? access.clock.now : visit.started)
        let server = await GuessedServer.query(address, for: sought, access: access, until: deadline)
        await visit.pool.releasePermit()
        return server
    }

    /// Tries the likely other port of a member that is listed by the kind of port that this scan does not use.
    private func guess(
        _ address: Endpoint,
        asPortOf listed: Endpoint,
        visit: CollectionContext,
        queueLimit: ContinuousClock.Instant
    ) async -> DiscoveryEvent {
        let server = await guess(address, for: .otherPort, visit: visit)
        if server.requiresPassword {
            // The listed port would fail in the TLS handshake, although the member is healthy.
            let member = NodeSample(endpoint: listed, seed: false, state: .noPassword, detail: hint(naming: address))
            return .guessed(server, listed: member)
        }
        let event = await query(listed, seed: false, visit: visit, queueLimit: queueLimit)
        guard case .queried(let member) = event, member.state != .answered else { return event }
        return .guessed(server, listed: member)
    }

    private func hint(naming guess: Endpoint) -> String {
        "A server responds at \(guess), but rcdoctor sends no password to a guessed address. To examine that server, "
            + "name it as a target: rcdoctor scan \(guess)"
    }

    /// Waits for the hello message of an unknown Sentinel; each publishes one every two seconds.
    private func listen(
        to node: NodeSample,
        for sentinels: [String: Set<Endpoint>]
    ) async -> (id: String, address: Endpoint)? {
        let deadline = access.clock.now + .milliseconds(2200)
        guard let connection = try? await access.connect(to: node.endpoint, deadline: deadline) else {
            return nil
        }
        for command in access.authentication(for: node.endpoint) {
            _ = try? await connection.send([command], deadline: deadline)
        }
        // ip,port,id,epoch,name of the master,…
        func sender(_ hello: String) -> (id: String, address: Endpoint)? {
            let fields = hello.split(separator: ",")
            guard fields.count > 2, let known = sentinels[String(fields[2].prefix(8))], let port = Int(fields[1]),
                (1...65535).contains(port)
            else { return nil }
            let address = Endpoint(host: String(fields[0]), port: port).advertised(by: node.endpoint)
            return known.contains(address) ? nil : (String(fields[2].prefix(8)), address)
        }
        let hello = await connection.firstMessage(on: "__sentinel__:hello", deadline: deadline) { sender($0) != nil }
        await connection.close()
        return hello.flatMap(sender)
    }

    private func rescan(_ sample: NodeSample, visit: CollectionContext) async -> DiscoveryEvent {
        // The pooled connection is closed, so a query would fail without reaching the node.
        guard !sample.hasMissingReplies else { return .rescanned(sample) }
        let deadline = deadline(from: visit.started)
        let query = NodeCollector(
            access: access,
            endpoint: sample.endpoint,
            seed: sample.isSeed,
            lines: visit.lines
        )
        let answer = await visit.pool.withConnection(to: sample.endpoint, until: deadline) { connection in
            var again = await query.ask(connection, authenticate: false, until: deadline)
            again.details = sample.details
            // Rates of errors and of failed commands must cover the same time.
            let statistics = try? await connection.send([RESPCommand("INFO", "commandstats")], deadline: deadline)
            if let text = statistics?.first?.string {
                again.details?.commandStats = InfoText(text).entries
                again.details?.commandStatsReadAt = access.clock.now
            }
            return again
        }
        guard var again = answer else { return .rescanned(sample) }
        again.authRequired = sample.authRequired
        again.sentinel = sample.sentinel
        again.isGuessed = sample.isGuessed
        again.isLockedSentinel = sample.isLockedSentinel
        again.connectMilliseconds = sample.connectMilliseconds
        again.usesServerName = sample.usesServerName
        return .rescanned(again)
    }

    private func probeBus(_ node: NodeSample, target: Endpoint, visit: CollectionContext) async -> DiscoveryEvent {
        // Where only the client port is forwarded, the bus port of the node is out of reach and yet may be open.
        guard !access.routes.isRemapped(node.endpoint) || access.routes.isRemapped(target),
            !access.isTunnelled(node.endpoint)
        else {
            return .probed(nil)
        }
        let hasWaited = await visit.pool.acquirePermit()
        let start = hasWaited ? access.clock.now : visit.started
        let limit = min(deadline(from: start), access.clock.now + AddressProbe.timeout)
        let probe = await access.probe(target, deadline: limit)
        await visit.pool.releasePermit()
        return .probed(ProbeFact(bus: probe, node: node.name, target: target))
    }
}

/// The nodes' first replies, and the connections to them.
package struct LiveVisit: Sendable {
    /// Excludes follow-up results.
    package let first: LiveSample
    let second: LiveSample?
    fileprivate let context: CollectionContext
}

/// The state shared by the tasks of one collection pass.
private struct CollectionContext: Sendable {
    let started: ContinuousClock.Instant
    let pauses = PauseMonitor()
    let pool: ConnectionPool
    let lines = SharedLines(keepsAllPongTimes: false)
    let quotas: LargeReplyQuotas?

    init(_ access: ClusterAccess, quotas: LargeReplyQuotas?) {
        started = access.clock.now
        pool = ConnectionPool(access)
        self.quotas = quotas
    }
}
