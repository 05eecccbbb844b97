/// A first pass over files: which captures they hold, and how their clocks differ.
struct CaptureSurvey {
    /// In the order of their first packets; nil for a pipe, which can be read only once.
    private(set) var files: [CaptureFile?] = []
    private(set) var tracks: [CaptureTrack] = []
    /// False if it was stopped.
    private(set) var isComplete = true

    /// A file with more tracks is not split, because each track costs one pass.
    private static let maxTracks = 32
    /// Interfaces whose clocks differ by less than this many nanoseconds are assumed to share one.
    private static let clockTolerance: Int64 = 500_000

    /// One file, and what was found in it.
    private struct Contents {
        var whole: CaptureTrack
        var report: CaptureFile?
        var tracks: [CaptureTrack] = []
        /// Tracks that begin because the clock was set back.
        var clockSteps: Set<Int> = []
    }

    /// - Parameters:
    ///   - names: display names by path.
    ///   - progress: called periodically; return false to stop.
    init(_ paths: [String], names: [String: String], progress: (CaptureRun.Progress) -> Bool) throws(CaptureError) {
        var clocks = CaptureClocks()
        var all: [Contents] = []
        let limit = min(16_384, max(512, 200_000 / max(1, paths.count)))
        for path in paths where isComplete {
            var contents = Contents(whole: CaptureTrack(path: path, name: names[path] ?? path))
            if !CaptureInput.isPipe(path) {
                for sample in try read(&contents, limit: limit, progress: progress) { clocks.add(sample) }
            }
            all.append(contents)
        }
        var shifts = clocks.shifts[...]
        for file in all.indices {
            for index in all[file].tracks.indices { all[file].tracks[index].shift = shifts.popFirst() ?? 0 }
        }
        for contents in all.sorted(by: { $0.whole.start < $1.whole.start }) { add(contents) }
    }

    private mutating func read(
        _ contents: inout Contents,
        limit: Int,
        progress: (CaptureRun.Progress) -> Bool
    ) throws(CaptureError) -> [CaptureClocks.Sample] {
        var input = try CaptureInput.open(contents.whole.path, as: contents.whole.name)
        var packet = Packet(in: input.reader.source.bytes)
        var segment = Segment()
        var samples: [CaptureClocks.Sample] = []
        var streams = StreamEnds()
        var isDivisible = true
        var index = 0
        while isComplete, input.reader.next(&packet) {
            if contents.tracks.isEmpty || contents.tracks[index].interface != packet.capturePoint {
                index = contents.tracks.lastIndex { $0.interface == packet.capturePoint } ?? contents.tracks.count
            }
            if index == contents.tracks.count
                || packet.time &+ CaptureTrack.reorderTolerance < contents.tracks[index].end
            {
                if contents.tracks.count < Self.maxTracks {
                    var track = contents.whole
                    track.interface = packet.capturePoint
                    track.start = packet.time
                    track.frames = packet.frame...packet.frame
                    contents.tracks.append(track)
                    samples.append(CaptureClocks.Sample(limit: limit))
                } else {
                    isDivisible = false
                }
                index = contents.tracks.count - 1
            }
            contents.tracks[index].frames = contents.tracks[index].frames.lowerBound...packet.frame
            contents.tracks[index].end = packet.time
            if segment.read(packet) == .segment {
                samples[index].consume(segment, at: packet.time)
                let isEarly = packet.frame - contents.tracks[index].frames.lowerBound < 16
                if streams.consume(segment, track: index) == index - 1, isEarly { contents.clockSteps.insert(index) }
            }
            if packet.frame & (CaptureRun.progressInterval - 1) == 0 { isComplete = progress(input.progress) }
        }
        contents.whole.start = contents.tracks.map(\.start).min() ?? 0
        contents.report = input.finish(readToEnd: isComplete)
        guard isDivisible else {
            contents.tracks = [contents.whole]
            return Array(samples.prefix(1))
        }
        return samples
    }

    private mutating func add(_ contents: Contents) {
        var parts = contents.tracks
        var report = contents.report
        var captures = 1
        var lastFrame = 0
        for (index, (before, part)) in zip(contents.tracks, contents.tracks.dropFirst()).enumerated() {
            lastFrame = max(lastFrame, before.frames.upperBound)
            guard lastFrame < part.frames.lowerBound, part.start < before.end else { continue }
            if contents.clockSteps.contains(index + 1), part.interface == before.interface {
                parts[index + 1].shift = parts[index].shift &+ Int64(bitPattern: before.end &- part.start)
            } else {
                captures += 1
            }
        }
        let shifts = parts.map(\.shift)
        let first = shifts.first ?? 0
        if captures == 1, shifts.allSatisfy({ ($0 &- first).magnitude < Self.clockTolerance }) {
            var whole = contents.whole
            whole.shift = first
            parts = report?.frames == 0 ? [] : [whole]
        }
        report?.parts = captures
        report?.clockShift = parts.map(\.shift).max { $0.magnitude < $1.magnitude } ?? 0
        for var part in parts {
            part.file = files.count
            tracks.append(part)
        }
        files.append(report)
    }
}

/// Where the latest data of some connections ended.
///
/// A track that continues there is the same capture after a step of its clock, not another one.
private struct StreamEnds {
    private var ends = [(ports: UInt32, end: UInt32, track: Int)](repeating: (0, 0, 0), count: 1024)

    /// Returns the track whose data this segment continues.
    mutating func consume(_ segment: Segment, track: Int) -> Int? {
        guard segment.length > 0 else { return nil }
        let ports = UInt32(segment.sourcePort) << 16 | UInt32(segment.destinationPort)
        let place = Int((ports &* 0x9E37_79B9) >> 22)
        let old = ends[place]
        ends[place] = (ports, segment.end, track)
        return old.ports == ports && old.end == segment.sequence ? old.track : nil
    }
}
