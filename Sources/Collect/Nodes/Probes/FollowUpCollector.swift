import ClusterModel
import Facts
import Platform
import RESP
import Samples

/// Queries that only some clusters need: keys in open or unowned slots, and whether a master accepts its replica's
/// password.
struct FollowUpCollector {
    let access: ClusterAccess
    let pool: ConnectionPool
    let deadline: ContinuousClock.Instant
    let measurement: RateMeasurement

    func complete(_ sample: inout LiveSample, keys: KeySample?) async {
        let logins = AuthenticationProbe.needed(in: sample)
        let addresses = AddressProbe.needed(in: sample)
        let balancers = BalancerProbe.needed(in: sample)
        async let probes = withTaskGroup(of: ProbeFact.self) { group in
            for login in logins {
                group.addTask { await withPermit { await login.run(access, until: $0) } }
            }
            for address in addresses { group.addTask { await withPermit { await address.run(access, until: $0) } } }
            for probe in balancers { group.addTask { await withPermit { await probe.run(access, until: $0) } } }
            return await group.reduce(into: []) { $0.append($1) }
                .sorted {
                    ($0.kind.rawValue, $0.origin?.text ?? "", $0.target) < (
                        $1.kind.rawValue, $1.origin?.text ?? "", $1.target
                    )
                }
        }
        let first = sample
        async let silent = busPorts(first)
        async let paths = PathProbe(access: access, pool: pool).run(first.nodes)
        async let pauses = PauseProbe(access: access, pool: pool).run(first.nodes)
        let counts = await KeyCounter(pool: pool, deadline: deadline).count(sample)
        sample.slotKeys = counts.slotKeys
        sample.censuses = counts.censuses
        sample.uncounted = counts.uncounted
        sample.observedAt = access.clock.now
        // Counting may outlast the deadline. Extend it, or the remaining queries would find nothing and look healthy.
        let end = max(deadline, access.clock.now + measurement.window + LiveCollector.minFollowUpTime)
        let rest = FollowUpCollector(access: access, pool: pool, deadline: end, measurement: measurement)
        sample.rates = await measurement.rates(since: sample, pool: pool, deadline: end)
        if let keys { sample.keys = keys } else { await rest.searchKeys(&sample) }
        sample.probes += await probes
        sample.probes += await rest.linkStates(sample) + rest.keyEvents(sample) + silent + pauses + paths
    }

    private func searchKeys(_ sample: inout LiveSample) async {
        for found in await MasterSample.all(of: sample.nodes, pool: pool, deadline: deadline) {
            if let key = found.key { sample.keys.largest.append(key) }
            if let group = found.group { sample.keys.groups.append(group) }
        }
        sample.keys.consumerGroups = await StreamSearch(pool: pool, deadline: deadline).search(sample.nodes)
    }

    /// Waits for a pool permit, then runs the probe with the time left.
    private func withPermit(_ probe: (ContinuousClock.Instant) async -> ProbeFact) async -> ProbeFact {
        let hasWaited = await pool.acquirePermit()
        let fact = await probe(hasWaited ? max(deadline, access.clock.now + AddressProbe.timeout) : deadline)
        await pool.releasePermit()
        return fact
    }

    /// Probes the bus ports of nodes whose client port is inaccessible, which shows whether the host responds at all.
    private func busPorts(_ sample: LiveSample) async -> [ProbeFact] {
        let lost = sample.nodes.filter { $0.state.isSilent && !access.isTunnelled($0.endpoint) }
        guard !lost.isEmpty, let view = sample.nodes.lazy.compactMap(\.nodes).first else { return [] }
        let facts = await lost.concurrentMap { node -> ProbeFact? in
            guard let line = view.nodes.first(where: { $0.endpoint == node.endpoint }) else { return nil }
            let target = Endpoint(host: line.host, port: line.busPort ?? line.port + NodePorts.busOffset)
            let probe = await access.probe(target, deadline: access.clock.now + .milliseconds(500))
            return ProbeFact(bus: probe, node: node.name, target: target)
        }
        return facts.compactMap(\.self).sorted { $0.node < $1.node }
    }

    /// What each replica without a link is waiting for: INFO reports only that the link is down.
    private func linkStates(_ sample: LiveSample) async -> [ProbeFact] {
        let disconnected = sample.nodes.filter { $0.brokenLink != nil }
        let facts = await disconnected.concurrentMap { node -> ProbeFact? in
            guard let link = node.brokenLink, let host = link.masterHost, let port = link.masterPort else { return nil }
            let answer = await pool.send([RESPCommand("ROLE")], to: node.endpoint, until: deadline)
            guard let role = answer?.first?.array, role.count > 3,
                let state = role[3].string.flatMap(ProbeResult.init)
            else { return nil }
            return ProbeFact(
                kind: .replicationState,
                node: node.name,
                target: Endpoint(host: host, port: port).description,
                ok: state == .connected,
                result: state
            )
        }
        return facts.compactMap(\.self).sorted { $0.node < $1.node }
    }

    /// Whether clients wait for keyspace notifications on nodes that send none; patterns can't be listed.
    private func keyEvents(_ sample: LiveSample) async -> [ProbeFact] {
        let silent = sample.nodes.filter { node in
            // Listing takes the server as long as KEYS would.
            guard let channels = node.info?.integer("pubsub_channels"), (1...10_000).contains(channels) else {
                return false
            }
            return node.config?["notify-keyspace-events"]?.isEmpty == true
                && node.details?.mayRead(with: ["pubsub|channels"]) == true
        }
        let facts = await silent.concurrentMap { node -> ProbeFact? in
            let command = RESPCommand("PUBSUB", "CHANNELS", "__key[se]????@*")
            let answer = await pool.send([command], to: node.endpoint, until: deadline)
            guard answer?.first?.array?.isEmpty == false else { return nil }
            return ProbeFact(kind: .keyEvents, node: node.name, target: node.name.text, ok: false, result: .off)
        }
        return facts.compactMap(\.self).sorted { $0.node < $1.node }
    }
}
