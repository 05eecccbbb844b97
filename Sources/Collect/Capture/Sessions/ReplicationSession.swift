import ClusterModel
import Facts
import Replication

/// The point at which a client connection becomes a replication stream, with the first bytes of that stream.
struct ReplicationStart {
    enum Kind {
        /// The replica was tracked from the start of its handshake.
        case handshake
        /// A master's reply whose request is not in the capture.
        case answered
        /// CLUSTER SYNCSLOTS: the rest of the connection is a slot migration.
        case slots
        /// It was a replication stream all along: it starts with data that only a replica or only a master sends.
        case midStream(isReplica: Bool)
    }

    let kind: Kind
    let bytes: UnsafeRawPointer
    let count: Int
}

/// A replication or slot migration connection, decoded by the `Replication` module.
///
/// A class, so that its decoder can be fed while its events are recorded.
final class ReplicationSession {
    private var decoder: ReplicationDecoder
    private let replica: IPAddress
    private let master: NodeKey
    /// Requests and replies have ended: this is a stream.
    private(set) var isStream = false
    /// Index of its record, nil while it has none.
    private var record: Int?
    /// Client port that the replica announced.
    private(set) var replicaPort: Int?
    /// What the replica asked for last, and when.
    private var requestedPosition: (id: String?, offset: Int?)?
    private var requestTime: UInt64?
    /// When the sync began, and when the replica requested it.
    private var beganTime: UInt64 = 0
    private var waitsSince: UInt64 = 0
    /// Bytes are missing from the capture, so the RDB transfer may have gone unnoticed.
    private var hasHole = false
    private var firstAcknowledged: UInt64?
    private var lastAcknowledged: UInt64?
    /// For dual-channel replication in Redis: the ID of this main connection, or of the one whose RDB this carries.
    private var channel: ReplicationChannel?
    private var mainChannelID: Int?

    init(_ decoder: ReplicationDecoder, replica: IPAddress, master: NodeKey) {
        self.decoder = decoder
        self.replica = replica
        self.master = master
    }

    /// Bytes of one side, in order.
    func receive(
        fromReplica: Bool,
        bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        into records: inout ReplicationRecords
    ) {
        let buffer = UnsafeRawBufferPointer(start: bytes, count: count)
        if fromReplica {
            decoder.feedFromReplica(buffer) { note($0, at: moment, into: &records) }
        } else {
            decoder.feedFromMaster(buffer) { note($0, at: moment, into: &records) }
        }
    }

    func skipHole(fromReplica: Bool, count: Int) {
        hasHole = true
        decoder.hole(from: fromReplica ? .replica : .master, count: count)
    }

    /// - Parameters:
    ///   - time: when its last packet came.
    ///   - end: when it or the capture ended.
    ///   - byMaster: who ended it; nil if it was open when the capture ended.
    func close(at time: UInt64, end: UInt64, byMaster: Bool?, into records: inout ReplicationRecords) {
        if let channel { records.channels[channel] = nil }
        let snapshot = decoder.snapshotBytes
        updateFact(&records) { fact in
            fact.streamBytes = decoder.streamedBytes
            if let snapshot { fact.transferSeen = snapshot }
            if fact.waitSeconds != nil, snapshot == nil, !hasHole, fact.transferFinished == nil {
                fact.waitSeconds = CaptureTime.seconds(from: waitsSince, to: time)
            }
            fact.ackSeconds = firstAcknowledged.map { CaptureTime.seconds(from: $0, to: time) }
            fact.silentSeconds = lastAcknowledged.map { CaptureTime.seconds(from: $0, to: end) }
            guard let byMaster else { return }
            fact.closedByMaster = byMaster
            if snapshot != nil { fact.transferFinished = false }
        }
    }

    /// The connection became a replication stream; starts its record.
    func begin(_ answer: ReplicationAnswerKind, at moment: Moment, into records: inout ReplicationRecords) {
        isStream = true
        beganTime = moment.time
        waitsSince = requestTime ?? moment.time
        firstAcknowledged = nil
        lastAcknowledged = nil
        record = records.add(fact(answer, at: moment), at: moment)
    }

    private func note(_ event: ReplicationEvent, at moment: Moment, into records: inout ReplicationRecords) {
        switch event {
        case .request(let request): note(request, at: moment)
        case .answer(let answer, let request): note(answer, to: request, at: moment, into: &records)
        case .snapshotBegan(let length):
            isStream = true
            // After SYNC, the RDB arrives with no preceding reply.
            if record == nil { begin(.sync, at: moment, into: &records) }
            updateFact(&records) { fact in
                fact.transferBytes = length
                fact.waitSeconds = CaptureTime.seconds(from: waitsSince, to: moment.time)
            }
        case .waiting:
            updateFact(&records) { fact in
                guard fact.transferFinished == nil else { return }
                fact.waitSeconds = CaptureTime.seconds(from: waitsSince, to: moment.time)
            }
        case .snapshotEnded(let length):
            updateFact(&records) { fact in
                fact.transferSeen = length
                fact.transferFinished = true
                fact.transferSeconds = CaptureTime.seconds(from: beganTime, to: moment.time)
            }
        case .acknowledged(let lag):
            if record != nil, firstAcknowledged == nil { firstAcknowledged = moment.time }
            lastAcknowledged = moment.time
            updateFact(&records) { fact in
                fact.acknowledgements += 1
                guard let lag else { return }
                fact.lagLast = lag
                fact.lagMaximum = max(lag, fact.lagMaximum ?? 0)
            }
        case .snapshotFormat(let format): updateFact(&records) { $0.rdbFormat = format }
        }
    }

    private func note(_ request: ReplicationRequest, at moment: Moment) {
        switch request {
        case .psync(let id, let offset):
            requestedPosition = (id, offset)
            requestTime = moment.time
        case .sync: requestTime = moment.time
        case .replconf(let options):
            for option in options {
                switch option.name {
                case "listening-port": replicaPort = Int(option.value)
                case "main-ch-client-id": mainChannelID = Int(option.value)
                default: break
                }
            }
        default: break
        }
    }

    private func note(
        _ answer: ReplicationReply,
        to request: ReplicationRequest?,
        at moment: Moment,
        into records: inout ReplicationRecords
    ) {
        switch answer {
        case .fullResync(let id, let offset):
            begin(.full, at: moment, into: &records)
            setPosition(id, offset: offset, records: &records)
            updateMainChannel(id, offset: offset, records: &records)
        case .snapshotEnd(let offset, let id):
            begin(.full, at: moment, into: &records)
            setPosition(id, offset: offset, records: &records)
        case .partialResync(let id):
            let isDualChannel =
                record.map { records.resyncs[$0].fact.answer } == ReplicationAnswerKind.secondChannel.rawValue
            if !isDualChannel { begin(.partial, at: moment, into: &records) }
            setPosition(
                id ?? requestedPosition?.id,
                offset: requestedPosition?.offset.map { $0 - 1 },
                records: &records
            )
        case .secondChannel(let client):
            begin(.secondChannel, at: moment, into: &records)
            guard let client, records.channels.count < ReplicationRecords.limit else { return }
            let channel = ReplicationChannel(master: master, client: client)
            self.channel = channel
            records.channels[channel] = self
        case .slotsSnapshot: if record == nil { begin(.slots, at: moment, into: &records) }
        case .refused(let code, _):
            switch request {
            case .psync, .sync:
                var refused = fact(.refused, at: moment)
                refused.refusal = code
                _ = records.add(refused, at: moment)
            case .syncSlots: updateFact(&records) { $0.refusal = code }
            default: break
            }
        // The offset is invalid, but replication starts anyway.
        case .other(let text) where text.hasPrefix("+FULLRESYNC"): begin(.full, at: moment, into: &records)
        case .ok, .pong, .other: break
        }
    }

    /// Redis sends the stream offset only on the RDB connection.
    private func updateMainChannel(_ id: String, offset: Int, records: inout ReplicationRecords) {
        guard let client = mainChannelID,
            let first = records.channels[ReplicationChannel(master: master, client: client)], first !== self
        else { return }
        first.decoder.streamBase = offset
        first.setPosition(id, offset: offset, records: &records)
    }

    private func setPosition(_ id: String?, offset: Int?, records: inout ReplicationRecords) {
        updateFact(&records) { fact in
            fact.replicationID = id
            fact.offset = offset
        }
    }

    private func updateFact(_ records: inout ReplicationRecords, body: (inout ResyncFact) -> Void) {
        if let record { body(&records.resyncs[record].fact) }
    }

    private func fact(_ answer: ReplicationAnswerKind, at moment: Moment) -> ResyncFact {
        ResyncFact(
            replica: replica.text,
            replicaPort: replicaPort,
            master: master.text,
            answer: answer.rawValue,
            askedReplicationID: requestedPosition.map { $0.id ?? "?" },
            askedOffset: requestedPosition?.offset,
            at: CaptureTime.text(moment.time),
            frame: moment.frame,
            stream: Int(moment.stream),
            transferSeen: 0,
            streamBytes: 0,
            acknowledgements: 0
        )
    }
}

/// The master's reply to a sync request.
enum ReplicationAnswerKind: String {
    case full, partial, refused, sync, unknown
    /// The RDB file comes on another connection, the stream on this one.
    case secondChannel = "second_channel"
    /// A slot migration rather than a sync of the entire dataset.
    case slots
}

/// A connection, by its ID on the master.
struct ReplicationChannel: Hashable {
    let master: NodeKey
    let client: Int
}

/// Replicas' sync requests and their progress.
struct ReplicationRecords {
    static let limit = 20_000

    var resyncs: [(fact: ResyncFact, moment: Moment)] = []
    private(set) var leftOut = 0
    /// Main connections whose RDB file and offset arrive on a second one.
    var channels: [ReplicationChannel: ReplicationSession] = [:]

    /// Appends a sync and returns its index; nil if the limit is reached.
    mutating func add(_ fact: ResyncFact, at moment: Moment) -> Int? {
        guard resyncs.count < Self.limit else {
            leftOut += 1
            return nil
        }
        resyncs.append((fact, moment))
        return resyncs.count - 1
    }

    /// Each sync as a timeline event; a link that is older than the capture is not an event.
    func events(_ origin: CaptureOrigin) -> [(TrafficEventFact, Moment)] {
        resyncs.filter { $0.fact.answer != ReplicationAnswerKind.unknown.rawValue }.map { fact, moment in
            let port = fact.replicaPort
            let event = TrafficEventFact(
                at: fact.at,
                frame: fact.frame,
                stream: fact.stream,
                file: origin.file(moment.file),
                kind: fact.answer == ReplicationAnswerKind.slots.rawValue ? "slot_migration" : "resync_\(fact.answer)",
                node: port.map { Endpoint(host: fact.replica, port: $0).description } ?? fact.replica,
                subject: fact.master,
                seconds: origin.seconds(moment.time)
            )
            return (event, moment)
        }
    }
}
