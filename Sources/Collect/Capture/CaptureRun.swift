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

    /// Packets between checks of the clock and for cancellation.
    static let progressInterval = 1 << 17

    /// Extends the window to each stall that overlaps it, by reading the whole capture once; has no effect for a pipe.
    ///
    /// A window that begins during a stall would otherwise lack the requests that wait, and so show no problem.
    package mutating func includeOverlappingStalls(_ progress: (Progress) -> Bool) throws(CaptureError) {
        guard !window.isWholeCapture, !paths.contains(where: CaptureInput.isPipe) else { return }
        window.indivisiblePeriods = try CaptureRun(paths: paths, filter: filter).analyze(progress).stallPeriods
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
        // Most files hold one capture, so a single pass is tried first.
        let copy = CaptureInput.isPipe(paths[0]) && listing == nil ? PipeCopy() : nil
        if let summary = try read(paths[0], copy: copy, listing: listing, progress: progress) { return summary }
        defer { withExtendedLifetime(copy) {} }
        let path = copy?.path ?? paths[0]
        let name = CaptureInput.name(paths[0], given: names[paths[0]])
        return try merge([path], names: [path: name], listing: nil, progress: progress)
    }

    /// Reads one file in a single pass; returns nil if it has several tracks and can be read again to merge them.
    private func read(
        _ path: String,
        copy: PipeCopy?,
        listing: RequestListing?,
        progress: (Progress) -> Bool
    ) throws(CaptureError) -> TrafficSummary? {
        var selection = try PacketSelection(filter: filter, window: window)
        var input = try CaptureInput.open(path, as: names[path], copy: copy)
        listing?.isLive = CaptureInput.isPipe(path)
        input.reader.source.whenIdle = listing?.flush
        var engine = TrafficEngine(keepsUserData: keepsUserData, listing: listing)
        var packet = Packet(in: input.reader.source.bytes)
        var monitor = CaptureTrack.Monitor()
        var readToEnd = true
        let canReadAgain = copy == nil && listing == nil
        while readToEnd, input.reader.next(&packet) {
            monitor.consume(packet)
            if monitor.hasSeveralTracks, canReadAgain {
                _ = input.finish(readToEnd: false)
                return nil
            }
            listing?.advance(to: packet.time)
            if selection.selects(packet, stream: &engine.assignedStream) { engine.consume(packet) }
            if packet.frame & (Self.progressInterval - 1) == 0 { readToEnd = progress(input.progress) }
        }
        engine.finish()
        var file = input.finish(readToEnd: readToEnd)
        if monitor.hasSeveralTracks, readToEnd, copy?.path != nil { return nil }
        if let failure = file.failure, file.frames == 0 { throw failure }
        try selection.requirePacketInWindow()
        if monitor.hasTimeReversal, file.failure == nil, listing == nil {
            file.failure = CaptureError(
                .unsupported,
                description:
                    "\(file.name) has timestamps out of order, so findings may be wrong. If it contains several "
                    + "captures, save it to a file so that rcdoctor can merge them by time."
            )
        }
        return engine.summary(files: [file], isComplete: readToEnd)
    }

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
        var readToEnd = true
        while readToEnd, merge.next(&packet) {
            listing?.advance(to: packet.time)
            if selection.selects(packet, stream: &engine.assignedStream) { engine.consume(packet) }
            if packet.frame & (Self.progressInterval - 1) == 0 { readToEnd = progress(merge.progress) }
        }
        engine.finish()
        let files = merge.finish()
        try selection.requirePacketInWindow()
        return engine.summary(files: files, isComplete: readToEnd && survey.isComplete, isRenumbered: merge.renumbers)
    }
}
