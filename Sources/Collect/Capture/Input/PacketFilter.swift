import CPcap
import Glibc

/// A tcpdump-style filter, compiled by libpcap for each link type seen.
struct PacketFilter: ~Copyable {
    private let expression: String
    private let isActive: Bool
    private var executables: [(link: UInt32, executable: UnsafeMutablePointer<bpf_program>)] = []
    private var segment = Segment()

    /// Throws libpcap's error for an invalid expression; without one, everything passes.
    init(_ expression: String?) throws(CaptureError) {
        self.expression = expression ?? ""
        isActive = expression != nil
        guard isActive else { return }
        try PcapLibrary.require(for: "--filter")
        _ = try compile(1)
    }

    deinit {
        for entry in executables {
            pcap_freecode(entry.executable)
            entry.executable.deallocate()
        }
    }

    /// Whether the frame matches, or the packet inside its tunnels does.
    @inline(__always)
    mutating func passes(_ packet: Packet) -> Bool { !isActive || matches(packet) || matchesInside(packet) }

    private mutating func matchesInside(_ outer: Packet) -> Bool {
        guard segment.read(outer) == .segment, let inner = segment.inner else { return false }
        var packet = Packet(in: inner.start)
        packet.captured = inner.captured
        packet.length = inner.length
        packet.link = 101
        return matches(packet)
    }

    private mutating func matches(_ packet: Packet) -> Bool {
        let known = executables.first { $0.link == packet.link }?.executable
        // An expression that makes no sense for this link type lets nothing through.
        guard let executable = known ?? (try? compile(packet.link)) else { return false }
        var header = pcap_pkthdr()
        header.caplen = UInt32(packet.captured)
        header.len = UInt32(packet.length)
        return pcap_offline_filter(executable, &header, packet.bytes.assumingMemoryBound(to: UInt8.self)) != 0
    }

    private mutating func compile(_ link: UInt32) throws(CaptureError) -> UnsafeMutablePointer<bpf_program> {
        // Capture files use a different link type number for raw IP.
        guard let handle = pcap_open_dead(link == 101 ? 12 : Int32(link), 262_144) else {
            throw CaptureError(.filter, description: "out of memory while compiling the filter")
        }
        defer { pcap_close(handle) }
        let executable = UnsafeMutablePointer<bpf_program>.allocate(capacity: 1)
        executable.initialize(to: bpf_program())
        guard pcap_compile(handle, executable, expression, 1, UInt32.max) == 0 else {
            let message = String(cString: pcap_geterr(handle))
            executable.deallocate()
            throw CaptureError(
                .filter,
                description: "the filter '\(expression)' is invalid: \(message). Use tcpdump syntax: 'tcp port 7000'."
            )
        }
        executables.append((link, executable))
        return executable
    }
}
