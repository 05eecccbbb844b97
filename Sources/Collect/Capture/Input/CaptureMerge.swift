/// Merges several tracks by packet time and renumbers their frames, since rules order events by frame number.
///
/// A file is opened when its first packet is due, so that a hundred files of a ring buffer need the memory of one.
struct CaptureMerge: ~Copyable {
    private struct Source: ~Copyable {
        var input: CaptureInput
        var packet: Packet
        let track: CaptureTrack
        /// Differs between tracks that are open at the same time; the files of a ring buffer are one vantage point.
        let number: UInt32

        /// Reads the next packet of its track.
        mutating func advance() -> Bool {
            while input.reader.frame < track.frames.upperBound, input.reader.next(&packet) {
                guard packet.frame >= track.frames.lowerBound,
                    track.interface == nil || track.interface == packet.capturePoint
                else { continue }
                packet.time &+= UInt64(bitPattern: track.shift)
                packet.capturePoint &+= number &* 0x85EB_CA6B
                packet.file = track.file
                return true
            }
            return false
        }
    }

    private var active: UnsafeMutablePointer<Source>
    private var activeCount = 0
    /// Tracks that are not open yet; the last one is the next.
    private var waiting: [CaptureTrack]
    private var files: [CaptureFile?]
    /// Which source the last packet came from; it advances only when the next packet is asked for.
    private var current = -1
    private var frames = 0
    private let placeholder: UnsafeMutableRawPointer
    let renumbers: Bool

    init(_ survey: CaptureSurvey) {
        files = survey.files
        waiting = survey.tracks.sorted { $0.shiftedStart < $1.shiftedStart }.reversed()
        renumbers = survey.tracks.count > 1
        active = .allocate(capacity: max(1, survey.tracks.count))
        placeholder = .allocate(byteCount: 16, alignment: 16)
    }

    deinit {
        for index in 0..<activeCount { (active + index).deinitialize(count: 1) }
        active.deallocate()
        placeholder.deallocate()
    }

    var emptyPacket: Packet { Packet(in: UnsafeRawPointer(placeholder)) }

    var progress: CaptureRun.Progress {
        current < 0 ? CaptureRun.Progress(file: "", frames: 0, bytes: 0) : active[current].input.progress
    }

    /// The next packet in time.
    mutating func next(_ packet: inout Packet) -> Bool {
        if current >= 0, !active[current].advance() { retire(current, readToEnd: true) }
        current = -1
        while true {
            var earliest = UInt64.max
            var index = -1
            for place in 0..<activeCount where active[place].packet.time < earliest || index < 0 {
                earliest = active[place].packet.time
                index = place
            }
            if !waiting.isEmpty, waiting[waiting.count - 1].shiftedStart <= earliest {
                activate(waiting.removeLast())
                continue
            }
            guard index >= 0 else { return false }
            current = index
            packet = active[index].packet
            frames += 1
            if renumbers { packet.frame = frames }
            return true
        }
    }

    /// Opens a file and reads the first packet of the track.
    private mutating func activate(_ track: CaptureTrack) {
        do throws(CaptureError) {
            let input = try CaptureInput.open(track.path, as: track.name)
            var number: UInt32 = 0
            let used = (0..<activeCount).map { [active] in active[$0].number }
            while used.contains(number) { number += 1 }
            let source = Source(input: input, packet: emptyPacket, track: track, number: number)
            (active + activeCount).initialize(to: source)
            activeCount += 1
            if !active[activeCount - 1].advance() { retire(activeCount - 1, readToEnd: true) }
        } catch {
            files[track.file] = CaptureFile(failed: track.name, failure: error)
        }
    }

    private mutating func retire(_ index: Int, readToEnd: Bool) {
        let source = (active + index).move()
        activeCount -= 1
        if index < activeCount { (active + index).moveInitialize(from: active + activeCount, count: 1) }
        let file = source.track.file
        let report = source.input.finish(readToEnd: readToEnd && files[file] == nil)
        if files[file] == nil { files[file] = report }
    }

    /// What is known about each file, in their order.
    mutating func finish() -> [CaptureFile] {
        while activeCount > 0 { retire(activeCount - 1, readToEnd: false) }
        return files.compactMap { $0 }
    }
}

extension CaptureFile {
    init(failed name: String, failure: CaptureError) {
        self.init(
            name: name,
            frames: 0,
            bytes: 0,
            interfaces: 0,
            snapLength: 0,
            reportedDrops: nil,
            unusable: 0,
            failure: failure
        )
    }
}
