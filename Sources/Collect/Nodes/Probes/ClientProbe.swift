import ClusterModel
import Facts
import Platform
import RESP
import ServerConnection

/// Asks the nodes about one application: what its user may do, and whether they pause for longer than it would wait.
package struct ClientProbe: Sendable {
    /// What the nodes answered.
    package struct Sample: Sendable {
        var permissions: [UserPermissionFact] = []
        var pings: [PingSeriesFact] = []

        package init() {}
    }

    /// The ACL user of the application.
    package var user: String?
    /// The name of its library, if known.
    package var library: String?
    /// What the library can't start without, each command as its words.
    package var commands: [[String]] = []
    /// For how long PINGs are sent to the masters; nil for none.
    package var pingTime: Duration?

    private typealias Span = Range<ContinuousClock.Instant>

    private static let interval: Duration = .milliseconds(20)
    /// A reply that takes this long counts as a pause, milliseconds.
    private static let pause = 100.0

    package init() {}

    /// Never throws: a node that does not answer has no rows.
    package func run(_ nodes: [NodeSample], _ access: ClusterAccess) async -> Sample {
        let pool = ConnectionPool(access)
        let answered = nodes.filter { $0.state == .answered && !$0.isSentinel }
        var sample = Sample()
        if let user {
            sample.permissions = await withTaskGroup(of: [UserPermissionFact].self) { group in
                for node in answered { group.addTask { await permissions(of: user, at: node, pool, access.timeout) } }
                return await group.reduce(into: []) { $0 += $1 }.sorted {
                    ($0.node, $0.command) < ($1.node, $1.command)
                }
            }
        }
        // A node that is gone explains more than any pause, so it is reported without this delay.
        if let pingTime, !nodes.contains(where: { $0.state == .refused }) {
            let masters = answered.filter { $0.info?["role"] == "master" }
            let replicas = answered.filter { $0.info?["role"] != "master" }
            let chosen = Array((masters + replicas).prefix(access.parallel))
            if !chosen.isEmpty { sample.pings = await ping(chosen, for: pingTime, pool, access.timeout) }
        }
        await pool.closeAll()
        return sample
    }

    private func permissions(
        of user: String,
        at node: NodeSample,
        _ pool: ConnectionPool,
        _ timeout: Duration
    ) async -> [UserPermissionFact] {
        guard node.hasUser(user) != false, (node.info.flatMap { ServerVersion(info: $0) }?.number ?? 0) >= 70_000
        else { return [] }
        let needed = commands.filter { node.nodes != nil || $0.first != "CLUSTER" }
        let questions = needed.map { words in
            RESPCommand("ACL", arguments: (["DRYRUN", user] + words).map { RESPCommand.Argument.text($0) })
        }
        guard !questions.isEmpty else { return [] }
        let deadline = ContinuousClock.now + timeout
        let answer = await pool.with(node.endpoint, until: deadline) {
            try? await $0.send(questions, deadline: deadline)
        }
        // A refusal is a string that gives the reason; an error means that the question itself was refused.
        return zip(needed, (answer ?? nil) ?? []).compactMap { words, reply in
            guard reply.error == nil, let text = reply.string, let command = ServerCommand.find(words) else {
                return nil
            }
            return UserPermissionFact(
                node: node.name,
                user: user,
                command: command.name.lowercased().replacing(" ", with: "|"),
                allowed: text == "OK",
                library: library
            )
        }
    }

    private func ping(
        _ nodes: [NodeSample],
        for time: Duration,
        _ pool: ConnectionPool,
        _ timeout: Duration
    ) async -> [PingSeriesFact] {
        let end = ContinuousClock.now + time
        async let ticking = Self.ownStalls(until: end)
        let series = await withTaskGroup(of: (String, [Span]).self) { group in
            for node in nodes {
                group.addTask {
                    let waits = await pool.with(node.endpoint, until: end) { connection in
                        await Self.waits(on: connection, until: end, timeout)
                    }
                    return (node.name, waits ?? [])
                }
            }
            return await group.reduce(into: [String: [Span]]()) { $0[$1.0] = $1.1 }
        }
        let stalls = await ticking
        return series.sorted { $0.key < $1.key }.compactMap { node, waits in
            let times = waits.map { wait in
                stalls.reduce(Self.length(wait)) { $0 - Self.length($1.clamped(to: wait)) }
            }.sorted()
            guard let worst = times.last else { return nil }
            return PingSeriesFact(
                node: node,
                pings: times.count,
                medianMilliseconds: times[times.count / 2],
                worstMilliseconds: Int(worst),
                pauses: times.count { $0 >= Self.pause },
                windowMilliseconds: Int(time.milliseconds)
            )
        }
    }

    private static func length(_ span: Span) -> Double { (span.upperBound - span.lowerBound).milliseconds }

    private static func waits(
        on connection: ServerConnection,
        until end: ContinuousClock.Instant,
        _ timeout: Duration
    ) async -> [Span] {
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

    /// When this process did not run: on a busy machine that looks like a pause of all nodes.
    private static func ownStalls(until end: ContinuousClock.Instant) async -> [Span] {
        var stalls: [Span] = []
        var last = ContinuousClock.now
        while last < end, !Task.isCancelled {
            try? await Task.sleep(for: interval)
            let now = ContinuousClock.now
            if now - last > interval * 2 { stalls.append((last + interval)..<now) }
            last = now
        }
        return stalls
    }
}
