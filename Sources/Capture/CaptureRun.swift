/// Reads captures from start to end and summarizes them.
///
/// The input is pcap or pcapng; see ``CaptureReader``. Packet times are nanoseconds, and frames count from 1, as in
/// Wireshark. A file that can't be read at all throws ``CaptureError``; damage further on is noted in the summary.
package struct CaptureRun: Sendable {
    /// Files, `-` for standard input.
    package let paths: [String]
    /// In tcpdump syntax.
    package let filter: String?
    package let keepsUserData: Bool
    /// What reports call the files, if that is not their path.
    package var names: [String: String] = [:]
    /// Whether the files were written at the same time by machines whose clocks may differ.
    package var alignsClocks = false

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
    private static let beat = 1 << 17

    /// - Parameter progress: called now and then; false stops the reading, and what was seen so far is returned.
    ///
    /// Throws for a file that can't be opened, is empty or is not a capture. One that is truncated or damaged is read
    /// as far as it goes; its `trouble` says so.
    package func analyze(_ progress: (Progress) -> Bool = { _ in true }) throws(CaptureError) -> TrafficSummary {
        var engine = TrafficEngine(keepsUserData: keepsUserData)
        let shifts = alignsClocks ? CaptureClocks.shifts(paths) : [:]
        var merge = try CaptureMerge(paths, names: names, shifts: shifts)
        var packet = merge.emptyPacket
        var frames = 0
        var readToEnd = true
        if let filter {
            var filter = try PacketFilter(filter)
            while merge.next(&packet) {
                if filter.passes(packet) { engine.take(packet) }
                frames += 1
                if frames & (Self.beat - 1) == 0, !progress(merge.progress) {
                    readToEnd = false
                    break
                }
            }
        } else {
            while merge.next(&packet) {
                engine.take(packet)
                frames += 1
                if frames & (Self.beat - 1) == 0, !progress(merge.progress) {
                    readToEnd = false
                    break
                }
            }
        }
        engine.finish()
        let files = merge.finish(readToEnd: readToEnd)
        if files.count == 1, let trouble = files[0].trouble, files[0].frames == 0 { throw trouble }
        return engine.summary(files: files, isWhole: readToEnd)
    }
}
