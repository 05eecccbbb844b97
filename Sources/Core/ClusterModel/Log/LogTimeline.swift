/// The events of a log in chronological order, each with the server's role and the peer involved.
///
/// Only the latest entries of each kind are kept, since a retry loop logs without limit.
package struct LogTimeline: Sendable {
    package struct Entry: Sendable {
        package let kind: TimelineKind
        package let time: LogTime
        package let role: Role
        /// An address, or a node ID.
        package let peer: String?
        /// Why a link was lost: `timeout` or `buffer`; for `failed`, the kind of the line.
        package let reason: String?
        /// The replica's old offset for a full sync from another replication ID; the keys loaded for a finished sync.
        package let amount: Int?
        fileprivate let line: Int
        fileprivate let message: LogMessage

        /// The message, without secrets.
        package var text: String { message.sanitized }
    }

    /// How many entries of one kind are kept.
    package static let maxEntriesPerKind = 20

    private var byKind: [TimelineKind: [Entry]] = [:]
    /// The replica that has just asked for a sync.
    private var replica: String?
    private var partialSync: LogMessage?
    private var keysLoaded: Int?
    private var keysAtStart: Int?
    private var reason: String?
    /// The master whose link has broken, until the next attempt to connect.
    private var lostMaster: Endpoint?
    /// Whether the replica has left its master for another one, and has not synced since.
    private var isReassigned = false

    /// The oldest first.
    package var entries: [Entry] {
        byKind.values.flatMap { $0.suffix(Self.maxEntriesPerKind) }.sorted { $0.line < $1.line }
    }

    /// The line number of the last entry of a kind; -1 if there is none.
    private func lastLine(of kind: TimelineKind) -> Int { byKind[kind]?.last?.line ?? -1 }

    /// - Parameter master: the master that the server last connected to.
    mutating func add(_ record: LogRecord, master: Endpoint?) {
        guard let role = record.role, let time = record.time else { return }
        let message = record.message
        var peer = String?.none
        var amount = Int?.none
        let kind: TimelineKind
        switch record.kind {
        case .ready:
            kind = role == .sentinel ? .sentinelID : .started
            keysAtStart = keysLoaded
            peer = message.peerName
        case .stopped: kind = .stopped
        case .signal, .outOfMemory: kind = .crashed
        case .newIdentity, .identityReset: kind = .newID
        case .electionWon, .takeover, .promotionRequested, .promotedBySentinel: kind = .promoted
        case .becameReplica, .replicaOfRequested, .demotedBySentinel: kind = .demoted
        case .fullSync:
            kind = .fullSync
            peer = master?.description
            // Without the master's replication ID, only an outage since the last sync suggests another replication ID.
            let hadOutage = lastLine(of: .failed) > lastLine(of: .synced)
            let hasOtherReplicationID = message.subject.map { $0 != partialSync?.subject } ?? hadOutage
            // An empty RDB file has an offset too, from PUBLISH and the Sentinels, but no data that a sync could discard.
            let isJustStarted = [.synced, .linkLost, .promoted].allSatisfy { lastLine(of: $0) < lastLine(of: .started) }
            let wasEmpty = isJustStarted && keysAtStart == 0
            amount = hasOtherReplicationID && !wasEmpty && !isReassigned ? partialSync?.number : nil
            partialSync = nil
            keysLoaded = nil
        case .fullSyncRequested, .partialSyncRefused, .backlogTooShort:
            guard replica != nil else { return }
            kind = .fullSync
            peer = replica
            replica = nil
        case .synced:
            kind = .synced
            peer = master?.description
            amount = keysLoaded
            isReassigned = false
        case .replicaSynced:
            kind = .synced
            peer = message.peerName
        case .masterLinkLost:
            kind = .linkLost
            lostMaster = master
            peer = master?.description
        case .replicaLinkLost:
            kind = .linkLost
            peer = message.peerName
        case .masterWantsPassword, .masterRefusesPassword, .masterHasNoPassword, .masterDeniesUser:
            kind = .loginRefused
            peer = master?.description
        case .saveFailed, .diskFull, .forkFailed, .aofWriteFailed: kind = .saveFailed
        case .saved where lastLine(of: .saveFailed) > lastLine(of: .saved): kind = .saved
        case .nodeFailing, .markedDown:
            kind = .markedDown
            peer = message.peerName
        case .nodeRecovered, .markedUp:
            kind = .markedUp
            peer = message.peerName
        case .clusterFail: kind = .clusterDown
        case .clusterOk: kind = .clusterUp
        case .sentinelFailover:
            kind = .masterSwitched
            peer = message.peerName
        case .sentinelFound:
            kind = .sentinelFound
            peer = message.peerName
        case .tilt: kind = .tilt
        default:
            remember(message)
            let isFailure = record.kind == .other ? record.level == .warning : record.kind.nature != .harmless
            guard isFailure, !message.isSummary, !LogActivity.startWarnings.contains(record.kind) else { return }
            kind = .failed
        }
        let entry = Entry(
            kind: kind,
            time: time,
            role: role,
            peer: peer,
            reason: kind == .failed ? record.kind.rawValue : kind == .linkLost ? reason : nil,
            amount: amount,
            line: record.line,
            message: message
        )
        if kind != .failed { reason = nil }
        byKind[kind, default: []].append(entry)
        if byKind[kind]?.count == 2 * Self.maxEntriesPerKind { byKind[kind]?.removeFirst(Self.maxEntriesPerKind) }
    }

    /// Keeps what a later entry needs.
    private mutating func remember(_ message: LogMessage) {
        switch message.kind {
        case .syncRequested: replica = message.peerName
        case .partialSyncTried:
            partialSync = message
            keysLoaded = nil
        case .keysLoaded: keysLoaded = message.number
        // After a failure, a replica first retries its master. CLUSTER REPLICATE logs only the new address.
        case .connecting:
            if let lostMaster { isReassigned = message.peer != lostMaster }
            lostMaster = nil
        case .syncTimeout, .replicaTimeout: reason = "timeout"
        case .replicaBufferOverflow: reason = "buffer"
        default: break
        }
    }
}
