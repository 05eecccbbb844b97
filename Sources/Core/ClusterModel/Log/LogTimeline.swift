/// What a log says has happened, in order, with the role that the server had and the peer that it concerns.
///
/// A server in a loop writes without end, so only the latest entries of each kind are kept.
package struct LogTimeline: Sendable {
    package struct Entry: Sendable {
        package let kind: TimelineKind
        package let time: LogTime
        package let role: LogLine.Role
        /// An address, or a node id.
        package let peer: String?
        /// Why a link was lost: `timeout` or `buffer`.
        package let reason: String?
        /// For a full sync from another history, the offset that the replica had; for its end, the keys loaded.
        package let amount: Int?
        fileprivate let line: Int
        fileprivate let message: String

        /// The message, without secrets.
        package var text: String { LogText.shown(message, kind: .ready) }
    }

    /// How many entries of one kind are kept.
    package static let kept = 20

    private var byKind: [TimelineKind: [Entry]] = [:]
    /// The master of a replica, or the replica that has just asked a master for a sync.
    private var partner: String?
    private var asked: (id: Substring, offset: Int)?
    private var keysLoaded: Int?
    private var reason: String?

    /// The oldest first.
    package var entries: [Entry] { byKind.values.flatMap { $0.suffix(Self.kept) }.sorted { $0.line < $1.line } }

    mutating func add(_ line: LogLine, event: LogEventKind, number: Int) {
        guard line.role != .child, let found = event == .other ? readOther(line) : read(line, event: event) else {
            return
        }
        let entry = Entry(
            kind: found.kind,
            time: line.time,
            role: line.role,
            peer: found.peer,
            reason: found.kind == .linkLost ? reason : nil,
            amount: found.amount,
            line: number,
            message: line.message
        )
        reason = nil
        byKind[found.kind, default: []].append(entry)
        if byKind[found.kind]?.count == 2 * Self.kept { byKind[found.kind]?.removeFirst(Self.kept) }
    }

    private struct Found {
        let kind: TimelineKind
        let peer: String?
        let amount: Int?

        init(_ kind: TimelineKind, peer: (some StringProtocol)? = String?.none, amount: Int? = nil) {
            self.kind = kind
            self.peer = peer.map { String($0) }
            self.amount = amount
        }
    }

    private mutating func read(_ line: LogLine, event: LogEventKind) -> Found? {
        var words: [Substring] { line.message.split(separator: " ") }
        switch event {
        case .ready:
            return line.role == .sentinel
                ? Found(.sentinelID, peer: words.last.flatMap { NodeID($0) }?.text) : Found(.started)
        case .stopped: return Found(.stopped)
        case .signal, .outOfMemory: return Found(.crashed)
        case .electionWon, .takeover, .toldToLead: return Found(.promoted)
        case .becameReplica, .toldToFollow: return Found(.demoted)
        case .fullSync:
            // `Full resync from master: ID:OFFSET`
            defer { (asked, keysLoaded) = (nil, nil) }
            return Found(
                .fullSync,
                peer: partner,
                amount: asked.flatMap { line.message.contains($0.id) ? nil : $0.offset }
            )
        case .fullSyncRequested, .partialSyncRefused, .backlogTooShort:
            defer { partner = nil }
            return partner.map { Found(.fullSync, peer: $0) }
        case .syncTimeout, .replicaTimeout: reason = "timeout"
        case .replicaBufferOverflow: reason = "buffer"
        case .masterLinkLost: return Found(.linkLost, peer: partner)
        case .replicaLinkLost: return Found(.linkLost, peer: LogPatterns.partner(in: line.message)?.description)
        case .masterWantsPassword, .masterRefusesPassword, .masterHasNoPassword, .masterDeniesUser:
            return Found(.loginRefused, peer: partner)
        case .saveFailed, .diskFull, .forkFailed, .aofWriteFailed: return Found(.saveFailed)
        case .nodeFailing, .nodeRecovered:
            let id = words.compactMap { NodeID($0.prefix(40)) }.last
            return Found(event == .nodeFailing ? .markedDown : .markedUp, peer: id?.text)
        case .clusterFail: return Found(.clusterDown)
        case .clusterOk: return Found(.clusterUp)
        case .sentinelFailover: return Found(.masterSwitched, peer: Self.address(words.dropFirst(4)))
        default: break
        }
        return nil
    }

    private mutating func readOther(_ line: LogLine) -> Found? {
        let message = line.message
        if line.role == .sentinel { return Self.readSentinel(message.split(separator: " ")) }
        // The first byte rules out most lines of a long log.
        guard let first = message.utf8.first, "BCDMPRST".utf8.contains(first) else { return nil }
        if let other = LogPatterns.partner(in: message)?.description {
            if message.hasSuffix(" succeeded") { return Found(.synced, peer: other) }
            partner = other
        } else if message.hasPrefix("Trying a partial resynchronization (request ") {
            let parts = message.split { " :)".contains($0) }.dropFirst(5)
            if let id = parts.first, let offset = parts.dropFirst().first.flatMap({ Int($0) }) { asked = (id, offset) }
        } else if message.hasPrefix("Done loading RDB, keys loaded: ") {
            keysLoaded = Int(message.drop { !$0.isNumber }.prefix(while: \.isNumber))
        } else if message.hasSuffix("sync: Finished with success") {
            return Found(.synced, peer: partner, amount: keysLoaded)
        } else if message.hasPrefix("Background saving terminated with success") || message == "DB saved on disk" {
            let (failed, saved) = (byKind[.saveFailed]?.last?.line, byKind[.saved]?.last?.line)
            if let failed, failed > saved ?? -1 { return Found(.saved) }
        } else if message.hasPrefix("Successful partial resynchronization") {
            return Found(.synced, peer: partner)
        } else if message.holds(" enabled (user request from") {
            // From a Sentinel.
            return Found(message.holds(" MODE ") ? .promoted : .demoted)
        }
        return nil
    }

    /// Reads lines such as `+sdown TYPE NAME HOST PORT`.
    private static func readSentinel(_ words: [Substring]) -> Found? {
        switch words.first {
        case "+tilt": Found(.tilt)
        case "+sentinel": Found(.sentinelFound, peer: address(words.dropFirst(3)))
        case "+sdown": Found(.markedDown, peer: address(words.dropFirst(3)))
        case "-sdown": Found(.markedUp, peer: address(words.dropFirst(3)))
        default: nil
        }
    }

    private static func address(_ words: ArraySlice<Substring>) -> String? {
        guard let host = words.first, let port = words.dropFirst().first else { return nil }
        return Endpoint(host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)")?.description
    }
}
