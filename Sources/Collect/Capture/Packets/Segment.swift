/// A TCP segment with all tunnel headers removed; its payload is valid as long as its packet.
struct Segment {
    var source = IPAddress(high: 0, low: 0)
    var destination = IPAddress(high: 0, low: 0)
    var sourcePort: UInt16 = 0
    var destinationPort: UInt16 = 0
    var sequence: UInt32 = 0
    var acknowledged: UInt32 = 0
    var flags: UInt8 = 0
    /// TTL in IPv4.
    var hopLimit: UInt8 = 0
    var window: UInt16 = 0
    /// IP identification; 0 in IPv6.
    var identification: UInt16 = 0
    /// The sender's clock in the TCP timestamp option; 0 without one.
    var timestamp: UInt32 = 0
    /// Differs between the places at which one packet can be captured: files, interfaces, sides of a router or tunnel.
    var capturePoint: UInt32 = 0
    /// The VNI or GRE key of its tunnels; 0 for none.
    var network: UInt32 = 0
    /// The kinds of tunnels in all segments so far, as bits.
    private(set) var tunnels: UInt8 = 0
    /// Its first bytes were captured before, at the same vantage point and in another packet.
    var isRetransmission = false
    var payload = UnsafeRawPointer(bitPattern: 1)
    /// Payload bytes that were captured.
    var captured = 0
    /// Payload bytes that were sent.
    var length = 0
    /// The innermost IP packet, if there was a tunnel.
    private(set) var inner: Bytes?
    /// The payload of an IP packet without TCP, and its protocol number.
    private var carried: Bytes?
    private var carriedProtocol: UInt8 = 0

    /// A part of a frame: how much of it was captured, and how much was sent.
    struct Bytes {
        let start: UnsafeRawPointer
        let captured: Int
        let length: Int
    }

    static let fin: UInt8 = 1
    static let syn: UInt8 = 2
    static let rst: UInt8 = 4
    static let ack: UInt8 = 16

    /// The result of decoding a frame.
    enum Outcome {
        case segment, notIP, notTCP, encrypted, fragment, cut, unknownLink
    }

    /// Sequence number after it; SYN and FIN count as a byte each.
    @inline(__always)
    var end: UInt32 { sequence &+ UInt32(truncatingIfNeeded: length) &+ (flags & (Self.syn | Self.fin) == 0 ? 0 : 1) }

    /// Whether it is a SYN without ACK.
    @inline(__always)
    var isOpening: Bool { flags & (Self.syn | Self.ack) == Self.syn }

    /// Whether it has SYN, FIN or RST.
    @inline(__always)
    var isControl: Bool { flags & (Self.syn | Self.fin | Self.rst) != 0 }

    var isReset: Bool { flags & Self.rst != 0 }

    /// Reads the TCP segment of a frame.
    @inline(__always)
    mutating func read(_ packet: borrowing Packet) -> Outcome {
        inner = nil
        let offset = LinkLayer.ipOffset(packet.link, bytes: packet.bytes, count: packet.captured)
        guard offset >= 0 else { return offset == -2 ? .unknownLink : .notIP }
        capturePoint =
            packet.link == 1
            ? packet.capturePoint : packet.capturePoint ^ LinkLayer.device(packet.link, bytes: packet.bytes)
        network = 0
        let outcome = readIP(
            packet.bytes + offset,
            captured: packet.captured &- offset,
            length: packet.length &- offset
        )
        return outcome == .notTCP ? readTunnels() : outcome
    }

    @inline(never)
    private mutating func readTunnels() -> Outcome {
        for _ in 0..<Tunnel.maxDepth {
            guard let outer = carried else { return .notTCP }
            switch Tunnel.read(carriedProtocol, bytes: outer.start, count: outer.captured) {
            case .none(let outcome): return outcome
            case .tunnel(let tunnel):
                let packet = Bytes(
                    start: outer.start + tunnel.offset,
                    captured: outer.captured &- tunnel.offset,
                    length: outer.length &- tunnel.offset
                )
                inner = packet
                tunnels |= tunnel.kind.rawValue
                if tunnel.network != 0 { network = network &* 0x0100_0193 ^ tunnel.network }
                capturePoint &+= 0x9E37_79B9
                let outcome = readIP(packet.start, captured: packet.captured, length: packet.length)
                guard outcome == .notTCP else { return outcome }
            }
        }
        return .cut
    }

    @inline(__always)
    private mutating func readIP(_ ip: UnsafeRawPointer, captured: Int, length: Int) -> Outcome {
        guard captured >= 20 else { return .cut }
        return ip.byte(0) >> 4 == 4
            ? readIPv4(ip, captured: captured, length: length) : readIPv6(ip, captured: captured, length: length)
    }

    @inline(__always)
    private mutating func readIPv4(_ ip: UnsafeRawPointer, captured: Int, length: Int) -> Outcome {
        let header = Int(ip.byte(0) & 15) &* 4
        guard header >= 20, captured >= header else { return .cut }
        guard ip.big16(6) & 0x3FFF == 0 else { return .fragment }
        // Zero with segmentation offload: use the frame length.
        let total = Int(ip.big16(2))
        let whole = total == 0 ? length : min(total, length)
        guard ip.byte(9) == 6 else {
            return carry(ip.byte(9), start: ip + header, captured: captured &- header, length: whole &- header)
        }
        identification = ip.big16(4)
        hopLimit = ip.byte(8)
        source = IPAddress(high: 0, low: IPAddress.mapped | UInt64(ip.big32(12)))
        destination = IPAddress(high: 0, low: IPAddress.mapped | UInt64(ip.big32(16)))
        return readTCP(ip + header, captured: captured &- header, length: whole &- header)
    }

    @inline(never)
    private mutating func readIPv6(_ ip: UnsafeRawPointer, captured: Int, length: Int) -> Outcome {
        guard ip.byte(0) >> 4 == 6 else { return .notIP }
        guard captured >= 40 else { return .cut }
        identification = 0
        hopLimit = ip.byte(7)
        source = IPAddress(high: ip.big64(8), low: ip.big64(16))
        destination = IPAddress(high: ip.big64(24), low: ip.big64(32))
        let announced = Int(ip.big16(4))
        let whole = announced == 0 ? length : min(announced + 40, length)
        var next = ip.byte(6)
        var offset = 40
        // Hop by hop, routing, fragment, authentication, destination options.
        while next == 0 || next == 43 || next == 44 || next == 51 || next == 60 {
            guard captured >= offset + 8 else { return .cut }
            if next == 44, ip.big16(offset + 2) & 0xFFF9 != 0 { return .fragment }
            let unit = next == 44 ? 0 : next == 51 ? 4 : 8
            next = ip.byte(offset)
            offset += 8 + Int(ip.byte(offset + 1)) * unit
        }
        guard captured >= offset else { return .cut }
        guard next == 6 else {
            return carry(next, start: ip + offset, captured: captured - offset, length: whole - offset)
        }
        return readTCP(ip + offset, captured: captured - offset, length: whole - offset)
    }

    @inline(__always)
    private mutating func carry(_ number: UInt8, start: UnsafeRawPointer, captured: Int, length: Int) -> Outcome {
        carriedProtocol = number
        carried = Bytes(start: start, captured: min(captured, length), length: length)
        return .notTCP
    }

    @inline(__always)
    private mutating func readTCP(_ tcp: UnsafeRawPointer, captured: Int, length: Int) -> Outcome {
        guard captured >= 20 else { return .cut }
        let header = Int(tcp.byte(12) >> 4) &* 4
        guard header >= 20, length >= header else { return .cut }
        sourcePort = tcp.big16(0)
        destinationPort = tcp.big16(2)
        sequence = tcp.big32(4)
        acknowledged = tcp.big32(8)
        flags = tcp.byte(13)
        window = tcp.big16(14)
        let options = min(header, captured)
        if options >= 28, tcp.big32(20) == 0x0101_080A {
            timestamp = tcp.big32(24)
        } else {
            timestamp = options > 20 ? Self.timestamp(tcp, end: options) : 0
        }
        capturePoint ^= UInt32(hopLimit) << 24
        self.length = length &- header
        // Trailing padding can make the frame longer than the packet.
        self.captured = max(0, min(captured, length) &- header)
        payload = tcp + header
        return .segment
    }

    /// Finds the timestamp among other options (RFC 7323).
    @inline(never)
    private static func timestamp(_ tcp: UnsafeRawPointer, end: Int) -> UInt32 {
        var offset = 20
        while offset + 6 <= end, tcp.byte(offset) != 0 {
            if tcp.byte(offset) == 8 { return tcp.big32(offset + 2) }
            offset += tcp.byte(offset) == 1 ? 1 : max(2, Int(tcp.byte(offset + 1)))
        }
        return 0
    }
}
