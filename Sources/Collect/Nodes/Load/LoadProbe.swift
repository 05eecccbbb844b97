import ClusterModel
import Facts
import MachineAccess
import Platform
import RESP
import ServerConnection

/// Measures nodes for some seconds: their stalls, where their load goes, and who causes it.
package struct LoadProbe: Sendable {
    /// What is measured besides stalls.
    package enum Subject: String, Sendable, CaseIterable {
        /// Time, bytes and connections.
        case load, connections
        /// Also a sample of the keys.
        case memory
        /// Also lists and streams.
        case queues
    }

    struct Sample: Sendable {
        var pings: [PingSeriesFact] = []
        var shares: [LoadShareFact] = []
        var growth: [GrowthFact] = []
        var queues: [QueueFact] = []
    }

    private typealias Span = Range<ContinuousClock.Instant>

    /// The measurements of one node.
    private struct Reading: Sendable {
        let node: NodeSample
        var waits: [Span] = []
        var window: LoadWindow?
        var keys: KeyShares?
        var queues: [QueueFact] = []
    }

    package var duration: Duration
    /// What to measure in addition to stalls, if anything.
    package let subject: Subject?

    private static let interval: Duration = .milliseconds(10)
    /// The reply times, in milliseconds, from which a PING counts as a pause and as a stall.
    private static let (pause, stall) = (100.0, 20.0)

    package init(time: Duration, subject: Subject?) {
        self.duration = time
        self.subject = subject
    }

    /// Never throws: a node that does not answer has no rows.
    func run(_ nodes: [NodeSample], access: ClusterAccess) async -> Sample {
        let (masters, replicas) = (
            nodes.filter { $0.info?["role"] == "master" }, nodes.filter { $0.info?["role"] != "master" }
        )
        let chosen = Array((masters + replicas).prefix(max(1, access.maxConnections / 2)))
        let watch = Task { await Self.ownStalls() }
        let readings = await chosen.limitedMap(chosen.count) { await read($0, access: access) }
        watch.cancel()
        let ownStalls = await watch.value
        var sample = Sample()
        for reading in readings.sorted(by: { $0.node.name < $1.node.name }) {
            sample.queues += reading.queues
            let isRelayed =
                access.isTunnelled(reading.node.requestedEndpoint) || reading.node.details?.isForwarded == true
            guard var pings = series(reading, without: ownStalls, isRelayed: isRelayed) else { continue }
            if let window = reading.window {
                let account = LoadBreakdown(
                    node: reading.node.name,
                    window: window,
                    pings: (pings.pings, pings.stalledMilliseconds ?? 0),
                    hostNames: access.containers?.hostNames ?? [:],
                    includesUserData: access.includesUserData
                )
                let time = account.time()
                (pings.busyMilliseconds, pings.commands, pings.windowMilliseconds) = (
                    time.busyMilliseconds, account.commandCount, window.milliseconds
                )
                sample.shares += time.shares + account.traffic() + account.memory(reading.keys)
                sample.growth += window.trends.growth(on: reading.node.name)
            }
            sample.pings.append(pings)
        }
        return sample
    }

    private func read(_ node: NodeSample, access: ClusterAccess) async -> Reading {
        let pool = ConnectionPool(access)
        let reading = await pool.withConnection(to: node.endpoint, until: .now + access.timeout) { pinging in
            guard subject != nil else {
                return Reading(
                    node: node,
                    waits: await Self.waits(on: pinging, until: .now + duration, timeout: access.timeout)
                )
            }
            return await pool.withConnection(to: node.endpoint, until: .now + access.timeout) {
                await read(node, pinging: pinging, asking: $0, access: access)
            } ?? Reading(node: node)
        }
        await pool.closeAll()
        return reading ?? Reading(node: node)
    }

    /// Measures one node; keys are read outside the window, so that reading them does not count as load.
    private func read(
        _ node: NodeSample,
        pinging: ServerConnection,
        asking: ServerConnection,
        access: ClusterAccess
    ) async -> Reading {
        var reading = Reading(node: node)
        let isMaster = node.info?["role"] == "master"
        let id = try? await pinging.send([RESPCommand("CLIENT", "ID")], deadline: .now + access.timeout).first?.integer
        if subject == .memory || subject == .queues,
            node.info.flatMap({ ServerVersion(info: $0) })?.number ?? 0 >= 70_200
        {
            // Preserves the keys' LRU and LFU data, if the user is permitted to send it.
            _ = try? await asking.send([RESPCommand("CLIENT", "NO-TOUCH", "ON")], deadline: .now + access.timeout)
        }
        let search =
            subject == .queues && isMaster
            ? await QueueSearch(of: node, over: asking, until: .now + access.timeout) : nil
        let end = ContinuousClock.now + duration
        async let waits = Self.waits(on: pinging, until: end, timeout: access.timeout)
        reading.window = await LoadWindow.measure(
            node,
            over: asking,
            until: end,
            timeout: access.timeout,
            otherID: id.map { Int($0) }
        )
        reading.waits = await waits
        reading.queues =
            await search?.facts(
                of: node.name,
                trims: reading.window?.commands(pings: 0).first { $0.name == "ltrim" }?.calls ?? 0,
                includesUserData: access.includesUserData,
                over: asking,
                until: .now + access.timeout
            ) ?? []
        if subject == .memory, isMaster {
            reading.keys = await KeyShares(of: node, over: asking, until: .now + access.timeout)
        }
        return reading
    }

    private func series(_ reading: Reading, without ownStalls: [Span], isRelayed: Bool) -> PingSeriesFact? {
        func length(_ span: Span) -> Double { (span.upperBound - span.lowerBound).milliseconds }
        let times = reading.waits.map { wait in ownStalls.reduce(length(wait)) { $0 - length($1.clamped(to: wait)) } }
            .sorted()
        guard let worst = times.last else { return nil }
        // A server that is always stalled shows the round trip only in its connect time, which a tunnel hides.
        let roundTrip = isRelayed ? times[0] : min(times[0], reading.node.connectMilliseconds ?? .infinity)
        // Our own CLIENT LIST must not count.
        let listing = Double(reading.node.info?.integer("connected_clients") ?? 0) * 0.005
        let stalls = times.filter { $0 >= roundTrip * 2 + max(Self.stall, min(listing, 50)) }
        return PingSeriesFact(
            node: reading.node.name,
            pings: times.count,
            medianMilliseconds: times[times.count / 2],
            worstMilliseconds: Int(worst),
            pauses: times.count { $0 >= Self.pause },
            windowMilliseconds: Int(duration.milliseconds),
            stalls: stalls.count,
            stallMilliseconds: stalls.isEmpty ? nil : Int(stalls[stalls.count / 2]),
            stalledMilliseconds: Int(stalls.reduce(0, +))
        )
    }

    private static func waits(on connection: ServerConnection, until end: ContinuousClock.Instant, timeout: Duration)
        async -> [Span]
    {
        var waits: [Span] = []
        while ContinuousClock.now < end, !Task.isCancelled {
            let sent = ContinuousClock.now
            do throws(ConnectionError) {
                _ = try await connection.send([RESPCommand("PING")], deadline: sent + timeout)
                waits.append(sent..<ContinuousClock.now)
            } catch {
                return error.kind == .replyTimedOut ? waits + [sent..<ContinuousClock.now] : waits
            }
            try? await Task.sleep(for: interval)
        }
        return waits
    }

    /// Records the stalls of this process until cancelled; they would otherwise look like stalls of all nodes.
    private static func ownStalls() async -> [Span] {
        var stalls: [Span] = []
        var last = ContinuousClock.now
        while (try? await Task.sleep(for: interval)) != nil {
            let now = ContinuousClock.now
            if now - last > interval * 2 { stalls.append((last + interval)..<now) }
            last = now
        }
        return stalls
    }
}
