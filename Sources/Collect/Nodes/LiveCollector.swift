package import ClusterModel
import Facts
import HostAccess
import Platform
package import Samples

/// Finds every node of a cluster from any of its nodes and queries them concurrently.
///
/// An unresponsive node costs one timeout. Meanwhile the other nodes are sampled again, so that ruling out transient
/// problems needs no extra wait.
///
/// Nothing throws: a node that fails is a sample with a ``NodeState`` and the error text. Measured times are
/// milliseconds.
package struct LiveCollector: Sendable {
    /// How much is asked of each node.
    enum Depth {
        /// Only what the node table needs.
        case overview
        /// The state and the settings.
        case basic
        /// Also users, modules, clients and the like.
        case detailed
    }

    /// The time from the start of a visit to the second sample, which is taken only while a slow node is awaited.
    ///
    /// It is just above the `confirm: 2s` of most rules.
    package static let recheckDelay: Duration = .milliseconds(2050)
    /// The `subset` that leaves out all members that the seeds list.
    package static let onlySeeds: Set<Endpoint> = []
    /// Minimum time for follow-ups: the nodes are responsive, but replies from a thousand nodes are being stored
    /// meanwhile.
    static let minFollowUpTime: Duration = .seconds(2)
    /// The share of a node's timeout for the first batch; the rest is reserved for follow-up queries.
    private static let firstBatchShare = 0.85
    /// How many nodes besides the seeds an overview asks for CLUSTER NODES, whose total size is quadratic.
    private static let maxOverviewViews = 5

    package let access: ClusterAccess
    /// Where to look for members whose address the cluster has lost.
    package var lostNodes = LostNodeLocator()
    /// The result of a recent search of the keyspace, to be used instead of a new one.
    package var keys: KeySample?
    /// The nodes that timed out in the preceding scan; they get at most `recheckDelay` to respond.
    package var timedOutNodes: [NodeSample] = []
    /// The members of a cluster to query besides the seeds; nil for all.
    ///
    /// With a subset, CLUSTER SLOTS, SHARDS and LINKS are not sent.
    package var subset: Set<Endpoint>?

    package init(access: ClusterAccess) {
        self.access = access
    }

    /// Discovers and queries all nodes, including the follow-up queries.
    package func collect(from seeds: [Endpoint]) async -> LiveSamples {
        await PauseMonitor.repeatingIfPaused { await complete(await visit(seeds)) }
    }

    /// Discovers the nodes and sends the common queries; pass the result to `complete`, which closes the connections.
    package func visit(_ seeds: [Endpoint]) async -> LiveVisit {
        await visit(seeds, depth: .detailed)
    }

    /// Finds the nodes, with the first batch of queries only.
    ///
    /// - Parameter withDetails: also asks for users, modules and the like.
    package func survey(_ seeds: [Endpoint], withDetails: Bool = false) async -> LiveSample {
        await PauseMonitor.repeatingIfPaused {
            let visit = await visit(seeds, depth: withDetails ? .detailed : .basic)
            await visit.visitor.pool.closeAll()
            return visit.first
        }
    }

    /// Queries the listed nodes with as few commands as the node table needs.
    ///
    /// In a large cluster, most samples have no settings, and their view is only another node's line about them.
    package func overview(_ seeds: [Endpoint]) async -> LiveSample {
        await PauseMonitor.repeatingIfPaused {
            let visit = await visit(seeds, depth: .overview)
            let pool = visit.visitor.pool
            let measurement = RateMeasurement.commands
            let end = deadline(from: visit.visitor.started) + measurement.window
            var sample = visit.first
            sample.rates = await measurement.rates(since: sample, pool: pool, deadline: end)
            await pool.closeAll()
            return sample
        }
    }

    /// Runs the follow-up queries and closes the connections.
    package func complete(_ visit: LiveVisit, measuring measurement: RateMeasurement = .immediate) async -> LiveSamples
    {
        let visitor = visit.visitor
        // A large cluster takes longer, but each follow-up query still gets its share of time.
        let followUpTime = max(access.timeout * (1 - Self.firstBatchShare), Self.minFollowUpTime)
        let endOfQueries = max(visitor.started + access.timeout, access.clock.now + followUpTime)
        let end = endOfQueries + measurement.window
        let followUps = FollowUpCollector(access: access, pool: visitor.pool, deadline: end, measurement: measurement)

        var first = visit.first
        await followUps.complete(&first, keys: keys)
        first.wasInterrupted = Task.isCancelled
        // If this process was paused, a timeout says nothing about the probed address.
        let wasPaused = visitor.pauses.paused > .zero
        if wasPaused { first.probes.removeAll { $0.result.isTimeout } }
        var second = visit.second
        second?.adoptFollowUps(of: first)
        await visitor.pool.closeAll()
        return LiveSamples(first: first, second: second)
    }

    /// Returns the deadline of a query sent now, extended so that a node discovered late has time to respond.
    func deadline(from start: ContinuousClock.Instant) -> ContinuousClock.Instant {
        let timeout = access.timeout * Self.firstBatchShare
        let minResponseTime = min(timeout, Self.minFollowUpTime)
        return max(start + timeout, access.clock.now + minResponseTime)
    }

    private func visit(_ seeds: [Endpoint], depth: Depth) async -> LiveVisit {
        let visitor = NodeVisitor(for: self, depth: depth)
        let samples = await discover(from: seeds, with: visitor)
        let pause = visitor.pauses.paused
        return LiveVisit(
            first: finish(samples.first, pause: pause),
            second: samples.second.map { finish($0, pause: pause) },
            visitor: visitor
        )
    }

    /// Runs the steps of a `Discovery` concurrently until none is left.
    private func discover(from seeds: [Endpoint], with visitor: NodeVisitor) async -> LiveSamples {
        var discovery = Discovery(seeds: seeds, parallel: access.maxConnections, lostNodes: lostNodes)
        discovery.subset = subset
        discovery.isThorough = visitor.depth != .overview
        discovery.hasPasswords = access.hasPasswords
        discovery.givenAddresses = Set(access.nodePasswords.keys)
        discovery.configuredSeeds = access.configuredSeeds
        var remainingViews = visitor.depth == .overview ? Self.maxOverviewViews : Int.max

        await withTaskGroup(of: DiscoveryEvent.self) { group in
            for seed in Set(seeds) {
                group.addTask { await visitor.query(seed, isSeed: true) }
            }
            for target in discovery.targetsWithHostname {
                group.addTask { .resolved(target, await access.addresses(behind: target)) }
            }
            group.addTask {
                await access.clock.wait(until: visitor.started + Self.recheckDelay)
                return .timeForSecondScan
            }
            while !discovery.isFinished, let event = await group.next() {
                for step in discovery.handle(event) {
                    let work = work(for: step, of: &discovery, visitor: visitor, remainingViews: &remainingViews)
                    group.addTask(operation: work)
                }
            }
            group.cancelAll()
        }
        for seed in discovery.obsoleteSeeds.sorted() { warn(aboutObsoleteSeed: seed) }
        return discovery.samples()
    }

    private func warn(aboutObsoleteSeed seed: Endpoint) {
        let problem = "\(seed) does not respond, and is ignored because the nodes were found at other addresses"
        let isConfigured = access.configuredSeeds.contains(seed)
        Warnings.report(isConfigured ? "\(problem). If this address is obsolete, replace it in clusters.yaml" : problem)
    }

    /// Returns the function that runs a step.
    ///
    /// - Parameter remainingViews: how many more nodes are asked for CLUSTER NODES; decreased for each query.
    private func work(
        for step: Discovery.Step,
        of discovery: inout Discovery,
        visitor: NodeVisitor,
        remainingViews: inout Int
    ) -> @Sendable () async -> DiscoveryEvent {
        switch step {
        case .query(let address):
            let otherAddress = discovery.likelyOtherAddress(of: address)
            if let otherAddress, !discovery.trusts(guess: otherAddress) {
                return { await visitor.guess(otherAddress, asOtherPortOf: address) }
            }
            let isSeed = discovery.isAddressOfTarget(address)
            // Once enough nodes were asked for their view, another node's line about this one replaces CLUSTER NODES.
            let listing = remainingViews > 0 ? nil : discovery.listing(at: address)
            remainingViews -= 1
            return { await visitor.query(address, preferring: otherAddress, isSeed: isSeed, listing: listing) }
        case .guess(let address, let sought):
            return { .guessed(await visitor.guess(address, for: sought)) }
        case .probeBus(let node, let target):
            return { .probed(await visitor.probeBus(of: node, at: target)) }
        case .listen(let server, let sentinels):
            return { .sentinelHello(await visitor.listen(on: server, for: sentinels)) }
        case .rescan(let node):
            return { .rescanned(await visitor.queryAgain(node)) }
        }
    }

    /// Corrects a sample for containers and for a pause of this process, and adds the passwords of this run.
    private func finish(_ discovered: LiveSample, pause: Duration) -> LiveSample {
        var sample = discovered
        if let containers = access.containers { sample = ContainerIdentity(containers: containers).merged(sample) }
        sample.discount(pause: pause, timeout: access.timeout)
        // A named user has a password of its own.
        if access.username == nil { sample.givenPassword = access.containers?.storedPassword ?? access.password }
        sample.newPasswords = access.newPasswords
        sample.oldPasswords = access.oldPasswords
        return sample
    }
}

/// The samples of one visit to the nodes, including the follow-up results.
package struct LiveSamples: Sendable {
    package let first: LiveSample
    /// A later sample of all nodes that responded; nil unless a slow node left time to query the others again.
    package let second: LiveSample?
}

/// The nodes' first replies, and the connections to them.
package struct LiveVisit: Sendable {
    /// The first sample of the nodes, without follow-up results.
    package let first: LiveSample
    let second: LiveSample?
    fileprivate let visitor: NodeVisitor
}
