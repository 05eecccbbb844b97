/// Selects packets by a filter and a time window, and keeps the connection numbers of the whole capture.
///
/// Wireshark numbers every connection of a file, so `tcp.stream` must not depend on which packets are analyzed.
struct PacketSelection: ~Copyable {
    private struct Stream {
        let number: UInt32
        /// The sequence number of its SYN; nil if the connection is older than the capture.
        let opening: UInt32?
    }

    /// Beyond this many address pairs, the known pairs are forgotten to bound the memory.
    private static let streamLimit = 1 << 20

    private var filter: PacketFilter
    private let window: CaptureWindow
    private let selectsAll: Bool
    private var times: Range<UInt64>?
    private var firstTime: UInt64 = .max
    private var lastTime: UInt64 = 0
    private var hasPacketInWindow = false
    private var segment = Segment()
    private var streams: [FlowKey: Stream] = [:]
    private var streamCount: UInt32 = 0

    /// - Parameter filter: in tcpdump syntax.
    init(filter: String?, window: CaptureWindow) throws(CaptureError) {
        self.filter = try PacketFilter(filter)
        self.window = window
        selectsAll = filter == nil && window.isWholeCapture
    }

    /// - Parameter stream: receives the number of the packet's connection, unless all packets are selected.
    @inline(__always)
    mutating func selects(_ packet: Packet, stream: inout UInt32?) -> Bool {
        if selectsAll { return true }
        stream = streamNumber(of: packet)
        return isInWindow(packet.time) && filter.passes(packet)
    }

    /// Throws if there were packets, but none in the window.
    func requirePacketInWindow() throws(CaptureError) {
        guard let times, !hasPacketInWindow else { return }
        if times.isEmpty { throw CaptureError(.filter, description: "--to must be a later time than --from") }
        throw CaptureError(
            .filter,
            description: "the capture has no packets in the selected time range. It begins at "
                + "\(CaptureTime.text(firstTime)) and ends at \(CaptureTime.text(lastTime)). Times without a zone are UTC."
        )
    }

    private mutating func isInWindow(_ time: UInt64) -> Bool {
        let selected = times ?? window.times(captureStart: time)
        times = selected
        firstTime = min(firstTime, time)
        lastTime = max(lastTime, time)
        guard selected.contains(time) else { return false }
        hasPacketInWindow = true
        return true
    }

    @inline(never)
    private mutating func streamNumber(of packet: Packet) -> UInt32? {
        guard segment.read(packet) == .segment else { return nil }
        var direction = 0
        let key = FlowKey(segment, direction: &direction)
        let opening = segment.isOpening ? segment.sequence : nil
        if let known = streams[key], opening == nil || opening == known.opening { return known.number }
        if streams.count >= Self.streamLimit { streams.removeAll(keepingCapacity: true) }
        streams[key] = Stream(number: streamCount, opening: opening)
        defer { streamCount &+= 1 }
        return streamCount
    }
}
