import Facts

/// When requests were sent and answered: the traffic over time, and the periods in which a server sent no replies.
struct TimingRecords: ~Copyable {
    /// The index of a server in these records.
    typealias Server = Int32

    /// A request that waited for a long time.
    struct Wait {
        let began: UInt64
        let requestFrame: Int
        /// The reply, or the end of the connection or of the capture.
        let end: Moment
        let isAnswered: Bool
        /// Nil under TLS.
        let command: String?
        /// Whether the cost of the request is too low to explain the wait.
        let isCheap: Bool
        /// Whether the request may be a blocking command, which only TLS can hide.
        var mayBlock = false
    }

    /// Not private, because Swift 6.3.1 then crashes on `Slab<ServerState>` in a plain debug build.
    struct ServerState {
        let address: NodeKey
        /// When it last sent data to a client; 0 for never.
        var lastReply: UInt64 = 0
        /// The latest period of at least `minStall` without such data.
        var silence: Range<UInt64> = 0..<0
        /// Kept separately, because only the whole capture shows whether a TLS server belongs to Redis.
        var tlsSeries = RateSeries()
    }

    private struct StallKey: Hashable {
        let server: Server
        let silenceStart: UInt64
    }

    private struct Stall {
        var began: UInt64
        var ended: UInt64
        /// The request that waited first.
        var first: Wait
        var lastFrame = 0
        var streams: Set<UInt32> = []
        var hasUnanswered = false
        var isCheap = true
        var mayBlock = true

        var duration: UInt64 { ended - began }

        /// Includes a second of earlier traffic, from which the replies of older connections can be matched.
        var period: Range<UInt64> { began - min(began, 1_000_000_000)..<max(ended, ended &+ 1_000_000) }
    }

    /// The shortest wait that can be part of a stall, in nanoseconds.
    static let minStall: UInt64 = 250_000_000
    private static let serverLimit = 2048
    private static let stallLimit = 2048

    /// The frames of the whole capture, and the requests that are not encrypted.
    var series = RateSeries()
    private var servers = Slab<ServerState>()
    private var serverNumbers: [NodeKey: Server] = [:]
    private var stalls: [StallKey: Stall] = [:]

    var isFull: Bool { servers.count >= Self.serverLimit }

    /// Nil if there are too many servers.
    mutating func server(at address: NodeKey) -> Server? {
        if let number = serverNumbers[address] { return number }
        guard servers.count < Self.serverLimit else { return nil }
        let number = Server(servers.count)
        servers.append(ServerState(address: address))
        serverNumbers[address] = number
        return number
    }

    /// The server sent data to a client; call this before `note(_:on:)` for the requests that the data answers.
    @inline(__always)
    func noteReplyData(from server: Server, at time: UInt64) {
        let state = servers[Int(server)]
        guard time > state.pointee.lastReply else { return }
        if time &- state.pointee.lastReply >= Self.minStall { state.pointee.silence = state.pointee.lastReply..<time }
        state.pointee.lastReply = time
    }

    func updateTLSSeries(of server: Server, at time: UInt64, change: (inout RateSeries.Interval) -> Void) {
        servers[Int(server)].pointee.tlsSeries.update(at: time, change: change)
    }

    /// Counts a wait toward a stall if the server sent nothing to any captured client for long enough during it.
    mutating func note(_ wait: Wait, on server: Server) {
        let state = servers[Int(server)]
        let silenceStart = wait.isAnswered ? state.pointee.silence.lowerBound : state.pointee.lastReply
        let began = max(wait.began, silenceStart)
        let ended = wait.isAnswered ? min(state.pointee.silence.upperBound, wait.end.time) : wait.end.time
        guard ended > began, ended - began >= Self.minStall else { return }
        if stalls.count >= Self.stallLimit { dropShorterStalls() }
        let key = StallKey(server: server, silenceStart: silenceStart)
        var stall = stalls.removeValue(forKey: key) ?? Stall(began: began, ended: ended, first: wait)
        if wait.began < stall.first.began { stall.first = wait }
        stall.began = min(stall.began, began)
        stall.ended = max(stall.ended, ended)
        stall.lastFrame = max(stall.lastFrame, wait.end.frame)
        stall.streams.insert(wait.end.stream)
        stall.hasUnanswered = stall.hasUnanswered || !wait.isAnswered
        stall.isCheap = stall.isCheap && wait.isCheap
        stall.mayBlock = stall.mayBlock && wait.mayBlock
        stalls[key] = stall
    }

    private mutating func dropShorterStalls() {
        let longest = stalls.sorted { $0.value.duration > $1.value.duration }.prefix(Self.stallLimit / 2)
        stalls = Dictionary(uniqueKeysWithValues: longest.map { ($0.key, $0.value) })
    }

    /// - Parameter servesClients: whether a TLS server is the client port of a Redis server.
    func addFacts(
        to summary: inout TrafficSummary,
        origin: CaptureOrigin,
        until end: UInt64,
        servesClients: (String) -> Bool
    ) {
        var all = series
        for index in 0..<servers.count where servesClients(servers[index].pointee.address.text) {
            all.add(servers[index].pointee.tlsSeries)
        }
        summary.intervals = all.facts(origin, until: end)
        let redisStalls =
            stalls
            .map { key, stall in (servers[Int(key.server)].pointee.address.text, stall) }
            .filter { node, stall in stall.first.command != nil || servesClients(node) }
        summary.stallPeriods = redisStalls.map { _, stall in stall.period }
        summary.stalls = redisStalls.map { node, stall in
            TrafficStallFact(
                node: node,
                beganAt: CaptureTime.text(stall.began),
                began: origin.seconds(stall.began),
                milliseconds: Double(stall.duration) / 1e6,
                connections: stall.streams.count,
                hasUnanswered: stall.hasUnanswered,
                isCheap: stall.isCheap,
                mayBlock: stall.mayBlock,
                command: stall.first.command,
                firstFrame: stall.first.requestFrame,
                lastFrame: stall.lastFrame,
                stream: Int(stall.first.end.stream)
            )
        }.sorted { ($0.began, $0.node) < ($1.began, $1.node) }
    }
}
