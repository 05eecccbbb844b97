import CPcap
import Glibc

/// Captures on a local interface until time is up, and summarizes the packets.
package struct LiveCapture: Sendable {
    package let interface: String
    /// In tcpdump syntax.
    package let filter: String?
    /// Seconds; nil to run until `analyze` is stopped.
    package let seconds: Double?
    /// File that the packets are written to as well; it must not exist yet.
    package let file: String?
    /// Whether key names are recorded.
    package let keepsUserData: Bool

    package init(
        interface: String,
        filter: String? = nil,
        seconds: Double? = nil,
        file: String? = nil,
        keepsUserData: Bool = false
    ) {
        self.interface = interface
        self.filter = filter
        self.seconds = seconds
        self.file = file
        self.keepsUserData = keepsUserData
    }

    /// After this time without packets, a listing no longer waits for pending requests.
    private static let idleTime = Duration.milliseconds(200)

    /// Name of the source in reports.
    package var name: String { "interface \(interface)" }

    /// Captures packets and returns their summary.
    ///
    /// - Parameters:
    ///   - listing: receives the requests while they are captured.
    ///   - shouldContinue: called about ten times a second; return false to end the capture.
    /// - Throws: if capturing is not permitted, the interface does not exist, the filter is invalid, the output file
    ///   already exists, or no packet arrived.
    package func analyze(
        listing: RequestListing? = nil,
        _ shouldContinue: (CaptureRun.Progress) -> Bool = { _ in true }
    ) throws(CaptureError) -> TrafficSummary {
        let handle = try LiveHandle(interface, filter: filter)
        var dump = try file.map { path throws(CaptureError) in try CaptureDump(path, handle: handle.handle) }
        listing?.isLive = true
        var engine = TrafficEngine(keepsUserData: keepsUserData, listing: listing)
        var packet = Packet(in: UnsafeRawPointer(handle.handle))
        packet.link = handle.link
        let start = ContinuousClock.now
        var lastProgressTime = start
        var idleSince: ContinuousClock.Instant?
        var bytes = 0
        var failure: CaptureError?
        reading: while true {
            switch handle.next() {
            case .packet(let header, let data):
                dump?.write(header, data: data)
                packet.bytes = UnsafeRawPointer(data)
                packet.captured = Int(header.pointee.caplen)
                packet.length = Int(header.pointee.len)
                let time = header.pointee.ts
                packet.time = UInt64(time.tv_sec) &* 1_000_000_000 &+ UInt64(time.tv_usec) &* 1000
                packet.frame += 1
                bytes += packet.captured
                listing?.advance(to: packet.time)
                idleSince = nil
                engine.consume(packet)
                if packet.frame & 255 != 0 { continue reading }
            case .timedOut:
                let since = idleSince ?? .now
                idleSince = since
                if ContinuousClock.now - since >= Self.idleTime { listing?.flush() }
            case .failed(let message):
                failure = CaptureError(.cut, description: "the capture on \(interface) ended early: \(message)")
                break reading
            }
            let now = ContinuousClock.now
            if let seconds, now - start >= .seconds(seconds) { break }
            guard now - lastProgressTime >= .milliseconds(100) else { continue }
            lastProgressTime = now
            if !shouldContinue(CaptureRun.Progress(file: name, frames: packet.frame, bytes: bytes)) { break }
        }
        engine.finish()
        if let message = dump?.close(), failure == nil {
            failure = CaptureError(.cut, description: "\(file ?? "the capture") was only partly written: \(message)")
        }
        guard packet.frame > 0 || failure != nil else {
            throw CaptureError(
                .empty,
                description:
                    "no packets\(filter == nil ? "" : " matching the filter") were captured on \(interface). Check which "
                    + "interface the nodes use: 'any' captures on all, and nodes on the same host use 'lo'."
            )
        }
        let source = CaptureFile(
            name: name,
            frames: packet.frame,
            bytes: bytes,
            interfaces: 1,
            snapLength: LiveHandle.snapLength,
            reportedDrops: handle.drops,
            unusable: 0,
            failure: failure
        )
        return engine.summary(files: [source], isComplete: true)
    }
}
