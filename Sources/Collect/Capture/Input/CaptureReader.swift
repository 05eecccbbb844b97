import ClusterModel
import Platform
import SystemPackage

/// Reads the packets of one capture, pcap or pcapng, from anything that can be read once from start to end.
///
/// Sources: pcap-savefile(5) and the pcapng draft (draft-ietf-opsawg-pcapng). libpcap refuses pcapng files whose
/// interfaces have different link types; this reader gives each packet the link type of its own interface.
struct CaptureReader: ~Copyable {
    let name: String
    var source: ByteSource
    /// Set if the capture is truncated or ends in invalid data.
    var failure: CaptureError?
    var frame = 0

    private var isPcapng = false
    var isByteSwapped = false
    // Classic files: one link type and one unit of time for all packets.
    private(set) var link: UInt32 = 0
    private var fraction: UInt64 = 1000
    private var headerLength = 16
    private(set) var snapLength = 0
    /// File headers after the first, where files were joined with cat.
    private var section: UInt32 = 0
    // pcapng: one entry for each interface of the section.
    var interfaces: [CaptureInterface] = []
    var interfaceCount = 0
    /// Packets that the capturing host reported as dropped (pcapng interface statistics).
    var reportedDrops: Int? { dropCounters.isEmpty ? nil : dropCounters.values.reduce(0) { $0.plus($1) } }
    private var dropCounters: [DropCounter: Int] = [:]
    var unsupportedPackets = 0

    /// Reads the file header; throws if the file is empty or not a capture.
    init(name: String, source: consuming ByteSource) throws(CaptureError) {
        self.name = name
        self.source = source
        guard self.source.require(4) else {
            if self.source.isArchiveDamaged {
                throw CaptureError(.cut, description: "\(name) is truncated or damaged.")
            }
            if self.source.failure != 0 {
                throw CaptureError(
                    .unopenable,
                    description: "\(name) can't be read: \(Errno(rawValue: self.source.failure))"
                )
            }
            throw CaptureError(
                self.source.available == 0 ? .empty : .noCapture,
                description: self.source.available == 0
                    ? "\(name) is empty. If the capture is still running, use tcpdump -U to flush each packet."
                    : "\(name) is not a capture: it has only \(self.source.available) bytes."
            )
        }
        let magic = self.source.bytes.loadUnaligned(as: UInt32.self)
        if magic == 0x0A0D_0D0A {
            isPcapng = true
            return
        }
        guard let format = ClassicFormat(magic: magic) else {
            let head = Array(UnsafeRawBufferPointer(start: self.source.bytes, count: self.source.available))
            throw CaptureError(.noCapture, description: Self.wrongFormat(name, head: head))
        }
        guard self.source.require(24) else {
            throw CaptureError(.cut, description: "\(name) is truncated inside its file header.")
        }
        begin(format)
    }

    /// Consumes the header of a classic pcap file.
    private mutating func begin(_ format: ClassicFormat) {
        isByteSwapped = format.isByteSwapped
        fraction = format.nanosecondsPerFraction
        headerLength = format.packetHeaderLength
        snapLength = Int(uint32(at: 16))
        // The upper bits give the length of a frame check sequence.
        link = uint32(at: 20) & 0xFFFF
        source.consume(24)
    }

    /// Skips the headers of concatenated files; returns whether a packet header follows.
    @inline(never)
    private mutating func skipFileHeaders() -> Bool {
        while source.require(24), uint32(at: 8) == 0,
            let format = ClassicFormat(magic: source.bytes.loadUnaligned(as: UInt32.self))
        {
            begin(format)
            section &+= 1
        }
        return source.require(headerLength)
    }

    /// The error for a file that is not a capture.
    private static func wrongFormat(_ name: String, head: [UInt8]) -> String {
        if Archive.recognizes(head) { return "\(name) is compressed. Pass it as a file, or decompress it first." }
        if head.starts(with: "SQLite".utf8) {
            return "\(name) is a snapshot, not a capture. Read it with: rcdoctor scan FILE"
        }
        return "\(name) is not a capture in pcap or pcapng format. Create one with: tcpdump -w FILE"
    }

    @inline(__always)
    func uint32(at offset: Int) -> UInt32 {
        let value = source.bytes.loadUnaligned(fromByteOffset: offset, as: UInt32.self)
        return isByteSwapped ? value.byteSwapped : value
    }

    /// Reads the next packet; returns false at the end, with `failure` set if the capture ended early.
    @inline(__always)
    mutating func next(_ packet: inout Packet) -> Bool {
        isPcapng ? nextBlock(&packet) : nextRecord(&packet)
    }

    @inline(__always)
    private mutating func nextRecord(_ packet: inout Packet) -> Bool {
        // A file header has zeros where a packet has its length.
        guard source.require(headerLength), uint32(at: 8) != 0 || skipFileHeaders() else { return finish() }
        let captured = Int(uint32(at: 8))
        let whole = headerLength &+ captured
        guard captured <= 1 << 18, source.require(whole) else { return finish(captured) }
        let length = Int(uint32(at: 12))
        packet.time = UInt64(uint32(at: 0)) &* 1_000_000_000 &+ UInt64(uint32(at: 4)) &* fraction
        packet.bytes = source.bytes + headerLength
        packet.captured = captured
        packet.length = max(length, captured)
        packet.link = link
        frame &+= 1
        packet.frame = frame
        packet.capturePoint = section
        source.consume(whole)
        return true
    }

    @inline(never)
    private mutating func finish(_ captured: Int? = nil) -> Bool {
        if source.failure != 0 {
            failure = CaptureError(
                .unopenable,
                description: "\(name) can't be read: \(Errno(rawValue: source.failure))"
            )
        } else if let captured, captured > 1 << 18 {
            failure = CaptureError(
                .damaged,
                description: "\(name) is damaged after packet \(frame): invalid packet length \(captured)."
            )
        } else if source.available > 0 {
            failure = .cut(name, after: frame)
        }
        return false
    }
}

extension CaptureError {
    static func cut(_ name: String, after frame: Int) -> CaptureError {
        CaptureError(
            .cut,
            description:
                "\(name) is truncated inside packet \(frame + 1). Earlier packets were read. Stop tcpdump with "
                + "SIGINT or use -U to avoid this."
        )
    }
}

/// The format indicated by a classic file's magic number.
private struct ClassicFormat {
    let isByteSwapped: Bool
    let nanosecondsPerFraction: UInt64
    let packetHeaderLength: Int

    init?(magic: UInt32) {
        switch magic {
        case 0xA1B2_C3D4: self.init(false, nanoseconds: 1000, header: 16)
        case 0xD4C3_B2A1: self.init(true, nanoseconds: 1000, header: 16)
        case 0xA1B2_3C4D: self.init(false, nanoseconds: 1, header: 16)
        case 0x4D3C_B2A1: self.init(true, nanoseconds: 1, header: 16)
        // Alexey Kuznetsov's patched libpcap: eight more bytes in each packet header.
        case 0xA1B2_CD34: self.init(false, nanoseconds: 1000, header: 24)
        case 0x34CD_B2A1: self.init(true, nanoseconds: 1000, header: 24)
        default: return nil
        }
    }

    private init(_ swapped: Bool, nanoseconds: UInt64, header: Int) {
        self.isByteSwapped = swapped
        nanosecondsPerFraction = nanoseconds
        packetHeaderLength = header
    }
}

// MARK: - pcapng blocks

/// An interface of a pcapng section.
struct CaptureInterface {
    var link: UInt32
    var snapLength: Int
    /// Units of the timestamp in a second.
    var unitsPerSecond: UInt64 = 1_000_000
    /// Seconds added to each timestamp.
    var offset: Int64 = 0
}

/// Identifies a counter of dropped packets, which is cumulative since the start of the capture.
private struct DropCounter: Hashable {
    /// The option codes `isb_ifdrop` and `isb_osdrop`.
    enum Kind: Int {
        case interface = 5
        case operatingSystem = 7
    }

    /// The number of the interface among those of all sections.
    let interface: Int
    let kind: Kind
}

extension CaptureReader {
    /// The next packet of a pcapng file; other blocks are read or skipped.
    @inline(never)
    mutating func nextBlock(_ packet: inout Packet) -> Bool {
        while true {
            guard source.require(12) else { return end() }
            let type = source.bytes.loadUnaligned(as: UInt32.self)
            if type == 0x0A0D_0D0A, !readByteOrder() { return false }
            let length = Int(uint32(at: 4))
            guard length >= 12, length & 3 == 0 else { return reportDamage("invalid block length \(length)") }
            guard length <= source.limit else {
                return reportDamage("block length \(length) exceeds the limit of \(source.limit) bytes")
            }
            guard source.require(length) else { return end() }
            switch isByteSwapped ? type.byteSwapped : type {
            case 0x0A0D_0D0A: interfaces.removeAll(keepingCapacity: true)
            case 1: addInterface(length)
            case 5: readStatistics(length)
            case 6, 2, 3:
                let isPacket = read(isByteSwapped ? type.byteSwapped : type, length: length, packet: &packet)
                source.consume(length)
                if isPacket { return true }
                continue
            default: break
            }
            source.consume(length)
        }
    }

    private mutating func readByteOrder() -> Bool {
        guard source.require(16) else { return end() }
        let magic = source.bytes.loadUnaligned(fromByteOffset: 8, as: UInt32.self)
        guard magic == 0x1A2B_3C4D || magic == 0x4D3C_2B1A else {
            return reportDamage("a section header has no byte-order mark")
        }
        isByteSwapped = magic == 0x4D3C_2B1A
        return true
    }

    private mutating func addInterface(_ length: Int) {
        guard length >= 20 else { return }
        var interface = CaptureInterface(
            link: isByteSwapped ? uint32(at: 8) >> 16 : uint32(at: 8) & 0xFFFF,
            snapLength: Int(uint32(at: 12))
        )
        forEachOption(from: 16, to: length - 4) { reader, code, offset, size in
            if code == 9, size >= 1 {
                let exponent = reader.source.bytes.load(fromByteOffset: offset, as: UInt8.self)
                let power = Int(exponent & 0x7F)
                if exponent & 0x80 != 0 {
                    interface.unitsPerSecond = 1 << UInt64(min(power, 62))
                } else {
                    interface.unitsPerSecond = (0..<min(power, 18)).reduce(1) { value, _ in value * 10 }
                }
            } else if code == 14, size >= 8 {
                interface.offset = Int64(bitPattern: reader.uint64(at: offset))
            }
        }
        interfaces.append(interface)
        interfaceCount += 1
    }

    /// Interface statistics: how many packets the capturing host dropped.
    private mutating func readStatistics(_ length: Int) {
        guard length >= 24 else { return }
        let index = Int(uint32(at: 8))
        guard interfaces.indices.contains(index) else { return }
        let interface = interfaceCount - interfaces.count + index
        var counters: [DropCounter: Int] = [:]
        forEachOption(from: 20, to: length - 4) { reader, code, offset, size in
            guard let kind = DropCounter.Kind(rawValue: Int(code)), size >= 8 else { return }
            counters[DropCounter(interface: interface, kind: kind)] = Int(clamping: reader.uint64(at: offset))
        }
        dropCounters.merge(counters, uniquingKeysWith: max)
    }

    /// Reads an enhanced (6), obsolete (2) or simple (3) packet block; false if it can't be used.
    private mutating func read(_ type: UInt32, length: Int, packet: inout Packet) -> Bool {
        frame += 1
        packet.frame = frame
        let header = type == 3 ? 12 : 28
        guard length >= header + 4 else { return countUnusablePacket() }
        let number = type == 6 ? Int(uint32(at: 8)) : type == 2 ? Int(uint32(at: 8) & 0xFFFF) : 0
        let index = type == 2 && isByteSwapped ? Int(uint32(at: 8) >> 16) : number
        guard interfaces.indices.contains(index) else { return countUnusablePacket() }
        let interface = interfaces[index]
        packet.link = interface.link
        packet.capturePoint = UInt32(truncatingIfNeeded: interfaceCount - interfaces.count + index)
        packet.bytes = source.bytes + header
        if type == 3 {
            packet.length = Int(uint32(at: 8))
            let limit = interface.snapLength > 0 ? interface.snapLength : .max
            packet.captured = min(packet.length, limit, length - 16)
            // A simple packet block has no timestamp.
            return true
        }
        packet.captured = Int(uint32(at: 20))
        packet.length = max(Int(uint32(at: 24)), packet.captured)
        guard packet.captured <= length - header - 4 else { return countUnusablePacket() }
        let units = UInt64(uint32(at: 12)) << 32 | UInt64(uint32(at: 16))
        packet.time = Self.nanoseconds(units, interface: interface)
        return true
    }

    private static func nanoseconds(_ units: UInt64, interface: CaptureInterface) -> UInt64 {
        let (seconds, rest) = units.quotientAndRemainder(dividingBy: interface.unitsPerSecond)
        let fine = rest.multipliedFullWidth(by: 1_000_000_000)
        let fraction = interface.unitsPerSecond.dividingFullWidth(fine).quotient
        let whole = Int64(truncatingIfNeeded: seconds) &+ interface.offset
        return UInt64(truncatingIfNeeded: whole) &* 1_000_000_000 &+ fraction
    }

    private mutating func countUnusablePacket() -> Bool {
        unsupportedPackets += 1
        return false
    }

    func uint64(at offset: Int) -> UInt64 {
        let value = source.bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
        return isByteSwapped ? value.byteSwapped : value
    }

    private func forEachOption(from start: Int, to end: Int, body: (borrowing Self, Int, Int, Int) -> Void) {
        var offset = start
        while offset + 4 <= end {
            let head = uint32(at: offset)
            // Two 16-bit fields: read as one word, their order depends on the host's byte order.
            let code = Int(head & 0xFFFF)
            let size = Int(head >> 16)
            let (first, second) = isByteSwapped ? (size, code) : (code, size)
            guard first != 0, offset + 4 + second <= end else { return }
            body(self, first, offset + 4, second)
            offset += 4 + ((second + 3) & ~3)
        }
    }

    private mutating func end() -> Bool {
        if source.failure != 0 {
            failure = CaptureError(
                .unopenable,
                description: "\(name) can't be read: \(Errno(rawValue: source.failure))"
            )
        } else if source.available > 0 {
            failure = .cut(name, after: frame)
        }
        return false
    }

    private mutating func reportDamage(_ what: String) -> Bool {
        failure = CaptureError(.damaged, description: "\(name) is damaged after packet \(frame): \(what).")
        return false
    }
}
