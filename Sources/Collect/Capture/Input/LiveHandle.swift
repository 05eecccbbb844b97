import CPcap
import Glibc

/// An interface that libpcap listens on.
struct LiveHandle: ~Copyable {
    static let snapLength = 262_144
    /// How long a read waits, milliseconds.
    private static let readTimeout: Int32 = 100

    enum Step {
        case packet(UnsafeMutablePointer<pcap_pkthdr>, UnsafePointer<UInt8>)
        /// The read timed out.
        case timedOut
        case failed(String)
    }

    let handle: OpaquePointer
    /// LINKTYPE_ value.
    let link: UInt32

    /// - Parameter buffer: kernel buffer size for unread packets.
    init(_ interface: String, filter: String?, buffer: Int32 = 32 << 20) throws(CaptureError) {
        try PcapLibrary.require(for: "capturing on \(interface)")
        var errorBuffer = [CChar](repeating: 0, count: Int(PCAP_ERRBUF_SIZE))
        guard let handle = pcap_create(interface, &errorBuffer) else {
            throw CaptureError(.unopenable, description: "cannot capture on \(interface): \(Self.text(errorBuffer))")
        }
        pcap_set_snaplen(handle, Int32(Self.snapLength))
        pcap_set_timeout(handle, Self.readTimeout)
        pcap_set_buffer_size(handle, buffer)
        let status = pcap_activate(handle)
        guard status >= 0 else {
            let reason = String(cString: pcap_geterr(handle))
            pcap_close(handle)
            throw Self.activationError(interface, status: status, reason: reason)
        }
        if let filter {
            var executable = bpf_program()
            guard pcap_compile(handle, &executable, filter, 1, UInt32.max) == 0,
                pcap_setfilter(handle, &executable) == 0
            else {
                let reason = String(cString: pcap_geterr(handle))
                pcap_close(handle)
                throw CaptureError(
                    .filter,
                    description: "the filter '\(filter)' is invalid: \(reason). Use tcpdump syntax: 'tcp port 7000'."
                )
            }
            pcap_freecode(&executable)
        }
        // A libpcap read can block forever on an idle interface, so make it non-blocking; `next` does the waiting.
        guard pcap_setnonblock(handle, 1, &errorBuffer) == 0, pcap_get_selectable_fd(handle) >= 0 else {
            pcap_close(handle)
            throw CaptureError(.unopenable, description: "cannot capture on \(interface): \(Self.text(errorBuffer))")
        }
        let type = pcap_datalink(handle)
        // Capture files use a different link type number for raw IP.
        link = type == 12 ? 101 : UInt32(bitPattern: type)
        self.handle = handle
    }

    deinit { pcap_close(handle) }

    func next() -> Step {
        var header: UnsafeMutablePointer<pcap_pkthdr>?
        var data: UnsafePointer<UInt8>?
        switch pcap_next_ex(handle, &header, &data) {
        case 1:
            guard let header, let data else { return .timedOut }
            return .packet(header, data)
        case 0:
            var descriptor = pollfd(fd: pcap_get_selectable_fd(handle), events: Int16(POLLIN), revents: 0)
            _ = poll(&descriptor, 1, Self.readTimeout)
            return .timedOut
        default: return .failed(String(cString: pcap_geterr(handle)))
        }
    }

    /// Packets that the kernel or the interface dropped, because they were not read in time.
    var drops: Int? {
        var counts = pcap_stat()
        guard pcap_stats(handle, &counts) == 0 else { return nil }
        return Int(counts.ps_drop) + Int(counts.ps_ifdrop)
    }

    private static func activationError(_ interface: String, status: Int32, reason: String) -> CaptureError {
        switch status {
        case PCAP_ERROR_PERM_DENIED, PCAP_ERROR_PROMISC_PERM_DENIED:
            CaptureError(
                .unopenable,
                description:
                    "capturing on \(interface) requires the CAP_NET_RAW capability. Run rcdoctor with "
                    + "sudo, or grant the capability to the binary: sudo setcap cap_net_raw+ep RCDOCTOR"
            )
        case PCAP_ERROR_NO_SUCH_DEVICE:
            CaptureError(
                .unopenable,
                description: "there is no interface \(interface). List interfaces with 'ip link', or use 'any' for all."
            )
        case PCAP_ERROR_IFACE_NOT_UP:
            CaptureError(.unopenable, description: "\(interface) is down. Bring it up: ip link set \(interface) up")
        default: CaptureError(.unopenable, description: "cannot capture on \(interface): \(reason)")
        }
    }

    private static func text(_ errorBuffer: [CChar]) -> String {
        String(decoding: errorBuffer.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
    }
}
