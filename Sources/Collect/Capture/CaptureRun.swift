/// Reads captures from start to end and summarizes them.
///
/// The input is pcap or pcapng; see ``CaptureReader``. Packet times are nanoseconds, and frames count from 1, as in
/// Wireshark. Several captures are merged by time, after their clocks are aligned.
package struct CaptureRun: Sendable {
    /// Files, `-` for standard input.
    package let paths: [String]
    /// In tcpdump syntax.
    package let filter: String?
    /// Whether key names are recorded.
    package let keepsUserData: Bool
    /// The packets that are analyzed, by their time; see ``includeOverlappingStalls(_:)``.
    package var window = CaptureWindow()
    /// Display names by path, for files that reports don't identify by their path.
    package var names: [String: String] = [:]

    package init(paths: [String], filter: String? = nil, keepsUserData: Bool = false) {
        self.paths = paths
        self.filter = filter
        self.keepsUserData = keepsUserData
    }

    /// State for the progress line.
    package struct Progress: Sendable {
        package let file: String
        package let frames: Int
        package let bytes: Int
    }

    /// Packets between checks of the clock and for cancellation; a power of two, so that a mask can test it.
    static let progressInterval = 1 << 17

    /// Extends the window to each stall that overlaps it, by reading the whole capture once; has no effect for a pipe.
    ///
    /// A window that begins during a stall would otherwise lack the requests that wait, and so show no problem.
    package mutating func includeOverlappingStalls(_ progress: (Progress) -> Bool) throws(CaptureError) {
        guard !window.isWholeCapture, !paths.contains(where: CaptureInput.isPipe) else { return }
        let wholeCapture = try CaptureRun(paths: paths, filter: filter).analyze(progress)
        window.indivisiblePeriods = wholeCapture.stallPeriods
    }

    /// Reads all files and returns their summary.
    ///
    /// A truncated or damaged file is read as far as possible; see ``CaptureFile/failure``.
    ///
    /// - Parameters:
    ///   - listing: receives the requests while they are read. A single file is then read once, in its own order.
    ///   - progress: called periodically; return false to stop and summarize the packets read so far.
    /// - Throws: if a file can't be opened, is empty or is not a capture, if the filter is invalid, or if the window
    ///   contains no packet.
    package func analyze(
        listing: RequestListing? = nil,
        _ progress: (Progress) -> Bool = { _ in true }
    ) throws(CaptureError) -> TrafficSummary {
        guard paths.count == 1 else { return try merge(paths, names: names, listing: listing, progress: progress) }
        let path = paths[0]

        // Most files hold one capture, so a single pass is tried first. A second pass over a pipe needs a copy.
        let mayRereadPipe = CaptureInput.isPipe(path) && listing == nil
        let copy = mayRereadPipe ? PipeCopy() : nil
        // The path of the copy is valid only while the object exists.
        defer { withExtendedLifetime(copy) {} }
        if let summary = try readInOnePass(path, copy: copy, listing: listing, progress: progress) { return summary }

        let readablePath = copy?.path ?? path
        let name = CaptureInput.name(path, given: names[path])
        return try merge([readablePath], names: [readablePath: name], listing: nil, progress: progress)
    }

    /// Reads one file in the order in which its packets are stored.
    ///
    /// - Parameter copy: receives the bytes of a pipe, for a second pass.
    /// - Returns: nil if the file holds several captures (see ``CaptureTrack``) and can be read again to merge them.
    private func readInOnePass(
        _ path: String,
        copy: PipeCopy?,
        listing: RequestListing?,
        progress: (Progress) -> Bool
    ) throws(CaptureError) -> TrafficSummary? {
        var selection = try PacketSelection(filter: filter, window: window)
        var input = try CaptureInput.open(path, as: names[path], copy: copy)
        listing?.isLive = CaptureInput.isPipe(path)
        input.reader.source.whenIdle = listing?.flush
        // A pipe must first be copied to its end, and a listing has already printed requests.
        let canRestart = copy == nil && listing == nil

        var engine = TrafficEngine(keepsUserData: keepsUserData, listing: listing)
        var packet = Packet(in: input.reader.source.bytes)
        var monitor = CaptureTrack.Monitor()
        var shouldContinue = true
        while shouldContinue, input.reader.next(&packet) {
            monitor.consume(packet)
            if monitor.hasSeveralTracks, canRestart {
                _ = input.finish(readToEnd: false)
                return nil
            }
            listing?.advance(to: packet.time)
            if selection.selects(packet, stream: &engine.assignedStream) { engine.consume(packet) }
            let isProgressDue = packet.frame & (Self.progressInterval - 1) == 0
            if isProgressDue { shouldContinue = progress(input.progress) }
        }
        engine.finish()
        var file = input.finish(readToEnd: shouldContinue)

        let hasCompleteCopy = shouldContinue && copy?.path != nil
        if monitor.hasSeveralTracks, hasCompleteCopy { return nil }
        // A damaged file gets a summary if any part of it was readable.
        if let failure = file.failure, file.frames == 0 { throw failure }
        try selection.requirePacketInWindow()
        let affectsFindings = monitor.hasTimeReversal && listing == nil
        if affectsFindings, file.failure == nil {
            file.failure = Self.timeReversalError(in: file)
        }
        return engine.summary(files: [file], isComplete: shouldContinue)
    }

    private static func timeReversalError(in file: CaptureFile) -> CaptureError {
        CaptureError(
            .unsupported,
            description:
                "\(file.name) has timestamps out of order, so findings may be wrong. If it contains several "
                + "captures, save it to a file so that rcdoctor can merge them by time."
        )
    }

    /// Reads the files twice: first to find their tracks and align their clocks, then in the order of time.
    private func merge(
        _ paths: [String],
        names: [String: String],
        listing: RequestListing?,
        progress: (Progress) -> Bool
    ) throws(CaptureError) -> TrafficSummary {
        var selection = try PacketSelection(filter: filter, window: window)
        let survey = try CaptureSurvey(paths, names: names, progress: progress)
        var merge = CaptureMerge(survey)

        var engine = TrafficEngine(keepsUserData: keepsUserData, listing: listing)
        var packet = merge.emptyPacket
        var shouldContinue = true
        while shouldContinue, merge.next(&packet) {
            listing?.advance(to: packet.time)
            if selection.selects(packet, stream: &engine.assignedStream) { engine.consume(packet) }
            let isProgressDue = packet.frame & (Self.progressInterval - 1) == 0
            if isProgressDue { shouldContinue = progress(merge.progress) }
        }
        engine.finish()
        let files = merge.finish()

        try selection.requirePacketInWindow()
        let isComplete = shouldContinue && survey.isComplete
        return engine.summary(files: files, isComplete: isComplete, isRenumbered: merge.renumbers)
    }
}
