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

    @inline(__always)
    mutating func count(_ packet: borrowing Packet) {
        frames &+= 1
        bytes &+= packet.captured
        let time = packet.time
        if time < firstTime { firstTime = time }
        if time > lastTime { lastTime = time }
        if time < previous { timeReversals &+= 1 }
        previous = time
        if packet.captured < packet.length { cutFrames &+= 1 }
    }

    @inline(never)
    mutating func leaveOut(_ outcome: Segment.Outcome) {
        switch outcome {
        case .segment: break
        case .notIP: notIP += 1
        case .notTCP: notTCP += 1
        case .fragment: fragments += 1
        case .cut: cutHeaders += 1
        case .unknownLink: unknownLinks += 1
        }
    }

    /// The capture quality, on which all other facts depend.
    func fact(_ records: borrowing TrafficRecords, _ files: [CaptureFile], isWhole: Bool) -> CaptureQualityFact {
        let totals = records.flows.totals
        let leftOut = records.flows.leftOut + records.bus.leftOut + records.replication.leftOut
        let isFull = records.flows.isIncomplete || records.clients.isIncomplete || records.bus.isIncomplete
        return CaptureQualityFact(
            frames: frames,
            bytes: bytes,
            firstAt: CaptureTime.known(firstTime),
            lastAt: CaptureTime.known(lastTime),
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
            duplicates: totals.duplicates,
            outOfOrder: totals.outOfOrder,
            commands: totals.commands,
            replies: totals.replies,
            unpaired: totals.unpaired,
            busMessages: records.bus.messageCount,
            busDamaged: records.bus.damaged,
            isComplete: isWhole && !isFull && leftOut == 0 && files.allSatisfy { $0.trouble == nil }
        )
    }
}
