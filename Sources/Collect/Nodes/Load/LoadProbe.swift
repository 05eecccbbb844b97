import ClusterModel
import Facts
import HostAccess
import Platform
import RESP
import Samples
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

    private typealias Span = Range<ContinuousClock.Instant>

    /// The measurements of one node.
    private struct Reading: Sendable {
        let node: NodeSample
        var waits: [Span] = []
        var window: LoadWindow?
        var gap: MeasurementGap?
        var refused: Set<String> = []
        var wasInterrupted = false
        var keys: KeyShares?
        var queues: [QueueFact] = []
    }

    package var duration: Duration
    /// What to measure in addition to stalls, if anything.
    package let subject: Subject?

    private static let interval: Duration = .milliseconds(10)
    /// The reply times, in milliseconds, from which a PING counts as a pause and as a stall.
    private static let pause = 100.0
    private static let stall = 20.0
    /// How many groups of nodes are measured one after another, and how often one node is.
    private static let maxRounds = 6
    private static let maxAttempts = 3

    package init(time: Duration, subject: Subject?) {
        self.duration = time
        self.subject = subject
    }

    /// Never throws: what could not be measured is listed in `gaps`.
    ///
    /// - Parameter note: called with a progress message before the measurement starts.
    func run(_ nodes: [NodeSample], access: ClusterAccess, note: (String) -> Void = { _ in }) async -> LoadSample {
        var answered = nodes.filter { $0.state == .answered }
        // Each node takes two connections.
        let width = max(1, access.maxConnections / 2)
        let rounds = min(Self.maxRounds, answered.count <= width ? 1 : (answered.count + width - 1) / width)
        note("measuring for \(Int((duration * rounds / .seconds(1)).rounded())) s")
        if rounds > 1 { answered = await Self.busiestFirst(answered, access: access) }
        let watch = Task { await Self.ownStalls(on: access.clock) }
        var readings = await Array(answered.prefix(width * rounds)).limitedMap(width) { await read($0, access: access) }
        readings += answered.dropFirst(width * rounds).map { Reading(node: $0, gap: .skipped) }
        readings += nodes.filter { $0.state != .answered }.map { Reading(node: $0, gap: .noAnswer) }
        watch.cancel()
        let ownStalls = await watch.value
        var sample = LoadSample()
        for reading in readings.sorted(by: { $0.node.name < $1.node.name }) {
            sample.queues += reading.queues
            if let gap = reading.gap { sample.gaps.append(MeasurementGapFact(node: reading.node.name, reason: gap)) }
            sample.gaps += reading.refused.sorted().map {
                MeasurementGapFact(node: reading.node.name, reason: .refused, command: $0)
            }
            let isRelayed =
                access.isTunnelled(reading.node.requestedEndpoint) || reading.node.details?.isForwarded == true
            guard var pings = series(reading, without: ownStalls, isRelayed: isRelayed) else { continue }
            if let window = reading.window {
                // Counters can't explain a stall outside their window.
                let within = Reading(
                    node: reading.node,
                    waits: reading.waits.filter(window.span.overlaps).map { $0.clamped(to: window.span) }
                )
                let stalls = series(within, without: ownStalls, isRelayed: isRelayed)
                let account = LoadBreakdown(
                    node: reading.node.name,
                    window: window,
                    times: window.commandTimes(pings: pings.pings),
                    stalls: (stalls?.stalledMilliseconds ?? 0, stalls?.stallMilliseconds ?? 0),
                    hostNames: access.containers?.hostNames ?? [:],
                    includesUserData: access.includesUserData
                )
                let time = account.time()
                pings.busyMilliseconds = time.busyMilliseconds
                pings.commands = account.commandCount
                pings.windowMilliseconds = window.milliseconds
                sample.shares += time.shares + account.traffic() + account.memory(reading.keys)
                sample.growth += window.trends.growth(on: reading.node.name)
            }
            sample.pings.append(pings)
        }
        return sample
    }

    /// Orders nodes by the CPU time that they have used since the scan; one that is too busy to respond comes first.
    private static func busiestFirst(_ nodes: [NodeSample], access: ClusterAccess) async -> [NodeSample] {
        await access.clock.wait(for: .seconds(1))
        let pool = ConnectionPool(access)
        let usage = await nodes.limitedMap(max(1, access.maxConnections)) { node -> Double in
            let deadline = access.clock.now + access.timeout
            let reply = await pool.send([RESPCommand("INFO", "cpu")], to: node.endpoint, until: deadline)?.first?.string
            guard let text = reply, let since = node.answeredAt else { return .infinity }
            func seconds(_ info: InfoText?) -> Double {
                ["used_cpu_sys", "used_cpu_user"].reduce(0) { $0 + (info?[$1].flatMap(Double.init) ?? 0) }
            }
            return (seconds(InfoText(text)) - seconds(node.info)) / (since.duration(to: access.clock.now) / .seconds(1))
        }
        await pool.closeAll()
        return zip(nodes, usage).sorted { $0.1 > $1.1 }.map(\.0)
    }

    /// Measures a node, and starts again if it restarts or resets its counters.
    private func read(_ node: NodeSample, access: ClusterAccess) async -> Reading {
        for _ in 1..<Self.maxAttempts {
            let reading = await attempt(node, isLast: false, access: access)
            guard reading.wasInterrupted, !Task.isCancelled else { return reading }
            if reading.gap == .noAnswer { await access.clock.wait(for: .seconds(1)) }
        }
        return await attempt(node, isLast: true, access: access)
    }

    private func attempt(_ node: NodeSample, isLast: Bool, access: ClusterAccess) async -> Reading {
        let pool = ConnectionPool(access, limit: 2)
        let unreached = Reading(node: node, gap: Task.isCancelled ? .skipped : .noAnswer, wasInterrupted: true)
        let reading = await pool.withConnection(to: node.endpoint, until: access.clock.now + access.timeout) {
            pinging in
            guard subject != nil else {
                return Reading(
                    node: node,
                    waits: await Self.waits(on: pinging, until: access.clock.now + duration, timeout: access.timeout)
                )
            }
            return await pool.withConnection(to: node.endpoint, until: access.clock.now + access.timeout) {
                await read(node, pinging: pinging, asking: $0, isLast: isLast, access: access)
            } ?? unreached
        }
        await pool.closeAll()
        return reading ?? unreached
    }

    /// Measures one node; keys are read outside the window, so that reading them does not count as load.
    private func read(
        _ node: NodeSample,
        pinging: ServerConnection,
        asking: ServerConnection,
        isLast: Bool,
        access: ClusterAccess
    ) async -> Reading {
        var reading = Reading(node: node)
        let isMaster = node.info?.role == .master
        let id = try? await pinging.send([RESPCommand("CLIENT", "ID")], deadline: access.clock.now + access.timeout)
            .first?.integer
        if subject == .memory || subject == .queues,
            node.versionNumber >= 70_200
        {
            // Preserves the keys' LRU and LFU data, if the user is permitted to send it.
            _ = try? await asking.send(
                [RESPCommand("CLIENT", "NO-TOUCH", "ON")],
                deadline: access.clock.now + access.timeout
            )
        }
        var search =
            subject == .queues && isMaster
            ? await QueueSearch(of: node, over: asking, until: access.clock.now + access.timeout) : nil
        let end = access.clock.now + duration
        async let waits = Self.waits(on: pinging, until: end, timeout: access.timeout)
        let connections = access.connectionCount(to: node)
        var sampler = LoadSampler(node, over: asking, until: end, timeout: access.timeout)
        reading.window = await sampler.measure(ignoring: id.map { Int($0) })
        reading.window?.ownConnections = access.connectionCount(to: node) - connections
        reading.gap = sampler.gap
        reading.refused = sampler.refused
        reading.wasInterrupted = sampler.wasInterrupted
        if reading.wasInterrupted, !isLast { return reading }
        reading.waits = await waits
        reading.queues =
            await search?.facts(
                of: node.name,
                includesUserData: access.includesUserData,
                over: asking,
                until: access.clock.now + access.timeout
            ) ?? []
        reading.refused.formUnion(search?.refused ?? [])
        if subject == .memory, isMaster {
            reading.keys = await KeyShares(of: node, over: asking, until: access.clock.now + access.timeout)
            reading.refused.formUnion(reading.keys?.refused ?? [])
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
        while connection.clock.now < end, !Task.isCancelled {
            let sent = connection.clock.now
            do throws(ConnectionError) {
                _ = try await connection.send([RESPCommand("PING")], deadline: sent + timeout)
                waits.append(sent..<connection.clock.now)
            } catch {
                return error.kind == .replyTimedOut ? waits + [sent..<connection.clock.now] : waits
            }
            await connection.clock.wait(for: interval)
        }
        return waits
    }

    /// Records the stalls of this process until cancelled; they would otherwise look like stalls of all nodes.
    private static func ownStalls(on clock: any MonotonicClock) async -> [Span] {
        var stalls: [Span] = []
        var last = clock.now
        while await clock.wait(for: interval) {
            let now = clock.now
            if now - last > interval * 2 { stalls.append((last + interval)..<now) }
            last = now
        }
        return stalls
    }
}
