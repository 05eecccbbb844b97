/// What follows the level in a log line, with its kind and the servers that it names.
///
/// Log readers use this type instead of matching message text themselves. It is an immutable class, so that the
/// thousands of lines of a retry loop share one instance.
final class LogMessage: Sendable {
    let text: String
    let kind: LogEventKind
    /// The other server, by its address.
    let peer: Endpoint?
    /// Node IDs, replication IDs and IDs of Sentinels, in their order.
    let ids: [NodeID]
    /// The addresses that the message associates with IDs.
    let addresses: [NodeID: Endpoint]
    /// Whether the message only reports that a job failed, after a line with the reason.
    let isSummary: Bool

    init(_ text: String, kind: LogEventKind? = nil) {
        let kind = kind ?? LogPatterns.kind(of: text) ?? .other
        let tokens = kind == .routine ? [] : Self.tokens(of: text)
        var ids: [NodeID] = []
        var addresses: [NodeID: Endpoint] = [:]
        for (place, word) in tokens.enumerated() where word.utf8.count >= 40 {
            guard let id = NodeID(utf8: word.drop { $0 == "'" }.utf8.prefix(40)) else { continue }
            ids.append(id)
            // Valkey 9.1 writes `ID (HOST:PORT)`.
            if let next = tokens.dropFirst(place + 1).first, next.hasPrefix("(") {
                addresses[id] = Self.endpoint(next.dropFirst().prefix { $0 != ")" })
            }
        }
        switch kind {
        case .connecting, .syncRequested, .replicaSynced, .replicaLinkLost, .addressChanged:
            peer = tokens.lazy.compactMap(Self.endpoint).first
        case .sentinelFailover: peer = Self.address(at: 4, in: tokens)
        // `+sdown TYPE NAME HOST PORT`
        default: peer = text.hasPrefix("+") || text.hasPrefix("-") ? Self.address(at: 3, in: tokens) : nil
        }
        if kind == .addressChanged || kind == .sentinelFound, let id = ids.first { addresses[id] = peer }
        self.text = text
        self.kind = kind
        self.ids = ids
        self.addresses = addresses
        isSummary = LogPatterns.isSummary(text)
    }

    private var tokens: [Substring] { Self.tokens(of: text) }

    private static func tokens(of text: String) -> [Substring] {
        text.utf8.split(separator: UInt8(ascii: " ")).map(Substring.init)
    }

    /// Truncated, without secrets and key names.
    var sanitized: String { LogText.sanitized(text, kind: kind) }

    /// The node that the message is about; in `FAIL message received from ID about ID`, the second ID.
    var subject: NodeID? { kind == .nodeFailing ? ids.last : ids.first }

    /// The other server by its address, or else by its ID.
    var peerName: String? { peer?.description ?? subject?.text }

    /// Whether the reason is in the previous line.
    var hasReasonInPreviousLine: Bool {
        ["heck logs", "heck server logs", "heck the server logs", "loading ACLs"].contains(where: text.containsBytes)
    }

    /// The port, the offset that a replica asks for, the keys loaded, or the quorum.
    var number: Int? {
        let numbers = text.split { !$0.isASCII || !$0.isNumber }
        return (kind == .keysLoaded ? numbers.first : numbers.last).flatMap { Int($0) }
    }

    /// From `Redis version=8.2.3, bits=64, …, just started`.
    var version: String { String(text.drop { $0 != "=" }.dropFirst().prefix { $0.isNumber || $0 == "." }) }

    /// The host at the end of the message: the node's own host, or a name that does not resolve.
    var host: String? { tokens.last.flatMap { Endpoint.unmaskedHost($0.filter { $0 != "'" }) } }

    /// For an event of Sentinel: `master`, `slave` or `sentinel`.
    var instanceRole: Role? { Role(reported: tokens.dropFirst().first) }

    /// For a Sentinel event, the name of the monitored master.
    var masterName: Substring? {
        let tokens = tokens
        return tokens.dropFirst(tokens.firstIndex(of: "@").map { $0 + 1 } ?? (kind == .sentinelFailover ? 1 : 2)).first
    }

    /// Whether a promotion was caused by the command FAILOVER on the master (6.2+).
    var isFromFailoverCommand: Bool { text.containsBytes(of: "(failover request from") }

    /// Whether only a part of the data was written.
    var isShortWrite: Bool { text.hasPrefix("Short write") }

    /// Whether a background job was completed rather than killed.
    var reportsSuccess: Bool { text.containsBytes(of: "finished successfully") }

    /// Whether a master has refused a sync because it is a replica without a link.
    var isFromUnlinkedReplica: Bool { text.containsBytes(of: "NOMASTERLINK") }

    /// Whether a connection failed before a packet was sent, and not for lack of a route or of descriptors.
    ///
    /// A replica does not log that a name failed to resolve. It prints whatever `errno` the resolver has left: Redis
    /// 6.2.6 to 8.8.0 and Valkey 9.1.0 report `Resource temporarily unavailable` if no name server responds.
    var mayBeFailedLookup: Bool {
        text.hasPrefix("Unable to connect to")
            && !["unreachable", "No route", "open files", "assign", "refused", "permitted", "denied", "timed out"]
                .contains(where: text.containsBytes)
    }

    /// A TCP health check of a TLS port hangs up before the handshake.
    var isHealthCheck: Bool {
        kind == .acceptFailed
            && ["reset by peer", "unexpected eof", ": Success", "(null)"].contains(where: text.containsBytes)
    }

    /// Whether the message names a file that cron or sshd would read.
    var namesSystemFile: Bool {
        [" crontab (", " authorized_keys (", "dir /var/spool/cron", "dir /etc/cron", "/.ssh)"]
            .contains(where: text.containsBytes)
    }

    private static func address(at place: Int, in tokens: [Substring]) -> Endpoint? {
        let pair = Array(tokens.dropFirst(place).prefix(2))
        guard pair.count == 2, let host = Endpoint.plainHost(pair[0]), let port = UInt16(pair[1]) else { return nil }
        return Endpoint(host: host, port: Int(port))
    }

    /// Logs write IPv6 addresses with and without brackets.
    private static func endpoint(_ word: Substring) -> Endpoint? {
        guard let (host, port) = word.utf8.cut(atLast: UInt8(ascii: ":")), let port: UInt16 = port.integer(), port > 0
        else { return nil }
        return Endpoint.unmaskedHost(host.text.filter { !"[]".contains($0) }).map {
            Endpoint(host: $0, port: Int(port))
        }
    }
}

/// A message with its line number and time.
struct LogRecord: Sendable {
    let message: LogMessage
    let line: Int
    /// The timestamp; a line without a prefix inherits that of the last prefixed line.
    let time: LogTime?
    var level: LogLine.Level?
    var role: Role?

    var kind: LogEventKind { message.kind }

    /// Returns the seconds from this record to `now`, or 0 if either time is unknown.
    func age(at now: LogTime?) -> Int {
        guard let time, let now else { return 0 }
        return now.clock - time.clock
    }
}
