import Facts

/// Counters that show how reliable a capture is.
struct QualityCounters {
    private var frames = 0
    private var bytes = 0
    private(set) var firstTime: UInt64 = .max
    private(set) var lastTime: UInt64 = 0
    /// Frames truncated by the snap length.
    private var cutFrames = 0
    private var timeReversals = 0
    private var notIP = 0
    private var notTCP = 0
    private var fragments = 0
    private var cutHeaders = 0
    private var unknownLinks = 0
    private var previous: UInt64 = 0
    /// Each frame is counted in one of these.
    private var decoded = 0
    private var encrypted = 0
    private var other = 0
    private var duplicates = 0
    private var unknown = 0

    @inline(__always)
    mutating func count(_ packet: borrowing Packet) {
        frames &+= 1
        bytes &+= packet.captured
        if packet.captured < packet.length { cutFrames &+= 1 }
    }

    /// Records the time of a frame; not called for duplicates, which may come from another clock.
    @inline(__always)
    mutating func note(_ time: UInt64) {
        if time < firstTime { firstTime = time }
        if time > lastTime { lastTime = time }
        if time < previous { timeReversals &+= 1 }
        previous = time
    }

    mutating func countDuplicate() { duplicates &+= 1 }

    /// A frame without a TCP segment.
    @inline(never)
    mutating func countSkipped(_ outcome: Segment.Outcome, at time: UInt64) {
        note(time)
        switch outcome {
        case .segment: break
        case .encrypted: encrypted += 1
        case .notIP: notIP += 1
        case .notTCP: notTCP += 1
        case .fragment: fragments += 1
        case .cut: cutHeaders += 1
        case .unknownLink: unknownLinks += 1
        }
    }

    /// Counts frames of a closed connection under its final protocol.
    mutating func account(_ frames: Int, of flow: UnsafeMutablePointer<Flow>) {
        switch flow.pointee.kind {
        case .resp, .bus, .replication: decoded += frames
        case .tls: encrypted += frames
        case .other: other += frames
        case .unknown:
            // Without data, the TCP headers are all there is to read.
            let hasData = (0..<2).contains { flow.directions[$0].bytes + flow.directions[$0].holeBytes > 0 }
            if hasData { unknown += frames } else { decoded += frames }
        }
    }

    /// The capture quality, on which all other facts depend.
    func fact(_ records: borrowing TrafficRecords, files: [CaptureFile], isComplete: Bool) -> CaptureQualityFact {
        let totals = records.flows.totals
        let leftOut = records.flows.leftOut + records.bus.leftOut + records.replication.leftOut
        let isFull =
            records.flows.isIncomplete || records.clients.isIncomplete || records.bus.isIncomplete
            || records.outages.isFull || records.timing.isFull
        return CaptureQualityFact(
            frames: frames,
            bytes: bytes,
            firstAt: CaptureTime.textIfKnown(firstTime),
            lastAt: CaptureTime.textIfKnown(lastTime),
            seconds: CaptureTime.seconds(from: firstTime, to: lastTime),
            cutFrames: cutFrames,
            timeReversals: timeReversals,
            notIP: notIP,
            notTCP: notTCP,
            fragments: fragments,
            cutHeaders: cutHeaders,
            unknownLinks: unknownLinks,
            connections: totals.connections,
            respConnections: totals.connections(.resp),
            busConnections: totals.connections(.bus),
            replicationConnections: totals.connections(.replication),
            tlsConnections: totals.connections(.tls),
            otherConnections: totals.connections(.other),
            silentConnections: totals.connections(.unknown),
            holes: totals.holes,
            holeBytes: totals.holeBytes,
            payloadBytes: totals.payloadBytes,
            midStream: totals.midStream,
            oneSided: totals.oneSided,
            retransmissions: totals.retransmissions,
            duplicates: duplicates,
            outOfOrder: totals.outOfOrder,
            commands: totals.commands,
            replies: totals.replies,
            unpaired: totals.unpaired,
            busMessages: records.bus.messageCount,
            busDamaged: records.bus.damaged,
            isComplete: isComplete && !isFull && leftOut == 0 && files.allSatisfy { $0.failure == nil },
            decodedFrames: decoded,
            encryptedFrames: encrypted,
            otherFrames: other + notIP + notTCP,
            unknownFrames: unknown + fragments + cutHeaders + unknownLinks,
            ownConnections: totals.ownConnections,
            ownCommands: totals.ownCommands
        )
    }
}
