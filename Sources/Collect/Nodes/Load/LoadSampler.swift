import ClusterModel
import Facts
import Platform
import RESP
import Samples
import ServerConnection

/// Polls one node's INFO, clients and logs for a `LoadWindow`, and counts what that costs the node.
struct LoadSampler {
    /// The commands that the node refused, in capitals; each is sent only once.
    private(set) var refused: Set<String> = []
    /// Any other reason why the window is missing, is short or has no client data.
    private(set) var gap: MeasurementGap?
    /// Whether the node reset its counters or closed the connection, so that another attempt may succeed.
    private(set) var wasInterrupted = false

    private let node: NodeSample
    private let connection: ServerConnection
    private let end: ContinuousClock.Instant
    private let timeout: Duration
    private var ownCalls: [String: Int] = [:]
    private var ownBytes = 0

    /// A longer list would itself stall the server.
    private static let maxClients = 10_000
    private static let logLength = 128

    init(_ node: NodeSample, over connection: ServerConnection, until end: ContinuousClock.Instant, timeout: Duration) {
        self.node = node
        self.connection = connection
        self.end = end
        self.timeout = timeout
    }

    private var version: ServerVersion? { node.info.flatMap { ServerVersion(info: $0) } }

    /// Returns nil if the node does not reply to INFO twice, or if the measurement is interrupted.
    ///
    /// - Parameter otherID: the client ID of rcdoctor's other connection.
    mutating func measure(ignoring otherID: Int?) async -> LoadWindow? {
        let own = Set([await ask(RESPCommand("CLIENT", "ID"))?.integer.map { Int($0) }, otherID].compactMap(\.self))
        let earlier = await logs(count: 1)
        ownCalls = [:]
        guard let first = await info() else { return nil }
        let start = connection.clock.now
        var window = LoadWindow(first: first, last: first, span: start..<start)
        var nextInfo = start
        repeat {
            let count = window.last.integer("connected_clients") ?? 0
            if count > Self.maxClients {
                gap = .tooManyClients
            } else if let list = await ask(RESPCommand("CLIENT", "LIST"))?.string {
                window.clients.add(ClientLine.parse(list, maxCount: Self.maxClients * 2), own: own)
            }
            // A line takes the server 2 to 3 µs, so this keeps the lists below 1% of its time.
            let pause: Duration = max(.milliseconds(50), .microseconds(400) * min(count, Self.maxClients))
            await connection.clock.wait(until: min(end, connection.clock.now + pause))
            guard connection.clock.now >= min(nextInfo, end) || Task.isCancelled else { continue }
            guard let now = await info() else { break }
            if window.countersDecreased(in: now) {
                gap = .reset
                wasInterrupted = true
                break
            }
            window.last = now
            window.span = start..<connection.clock.now
            nextInfo = connection.clock.now + (end - start) / 8
            window.trends.add(now, config: node.config, at: Double(window.milliseconds) / 1000)
        } while window.span.upperBound < end && !Task.isCancelled
        guard !window.span.isEmpty, !wasInterrupted else { return nil }
        window.ownCalls = ownCalls
        window.ownBytes = ownBytes
        let later = await logs(count: Self.logLength)
        window.slow = CommandLog(later.slow, since: earlier.slow)
        window.largeReplies = CommandLog(later.largeReplies, since: earlier.largeReplies)
        return window
    }

    private mutating func info() async -> InfoText? {
        // INFO all omits the debug section, which has the time spent on the AOF.
        let command =
            node.versionNumber >= 70_200
            ? RESPCommand("INFO", "default", "commandstats", "debug") : RESPCommand("INFO", "all")
        return await ask(command)?.string.map { InfoText($0) }
    }

    private mutating func logs(count: Int) async -> (slow: RESPValue?, largeReplies: RESPValue?) {
        let slow = await ask(RESPCommand("SLOWLOG", "GET", .number(count)))
        guard version.map(DetailQuery.largeReplies.isSupported) == true else { return (slow, nil) }
        return (slow, await ask(RESPCommand("COMMANDLOG", "GET", .number(count), "large-reply")))
    }

    private mutating func ask(_ command: RESPCommand) async -> RESPValue? {
        let name = CommandTitle.of([command.name, command.keyword(at: 1) ?? ""])
        guard gap != .noAnswer, !refused.contains(CommandTitle.displayed(name)) else { return nil }
        do throws(ConnectionError) {
            let reply = try await connection.send([command], deadline: max(end, connection.clock.now) + timeout).first
            ownCalls[name, default: 0] += 1
            ownBytes = ownBytes.plus(reply?.bytes?.count ?? 0)
            switch reply?.error?.code {
            case nil: return reply
            case "BUSY", "LOADING": gap = .noAnswer
            default: refused.insert(CommandTitle.displayed(name))
            }
        } catch {
            guard !Task.isCancelled else { return nil }
            gap = .noAnswer
            wasInterrupted = error.kind != .replyTimedOut
        }
        return nil
    }
}
