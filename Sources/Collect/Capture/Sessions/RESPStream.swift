import Glibc
import RESP

/// Finds the boundaries of requests, replies and arguments; all connections share one instance.
struct RESPStream: ~Copyable {
    private(set) var skim = RESPSkim()
    private let arguments: UnsafeMutablePointer<RESPArgumentRange>
    /// The buffer in which a split value is reassembled.
    private var joined: UnsafeMutableRawPointer
    private var capacity = 128 << 10

    init() {
        arguments = .allocate(capacity: RESPSkim.argumentLimit)
        arguments.initialize(repeating: RESPArgumentRange(offset: 0, length: 0), count: RESPSkim.argumentLimit)
        joined = .allocate(byteCount: capacity, alignment: 16)
    }

    deinit {
        arguments.deallocate()
        joined.deallocate()
    }

    /// Length of the request at the start; 0 if it continues beyond these bytes, negative if this is not a request.
    @inline(__always)
    mutating func request(_ bytes: UnsafeRawPointer, count: Int) -> Int {
        skim.request(bytes, count: count, arguments: arguments)
    }

    /// The same for an inline command: optionally quoted words, ended by LF.
    @inline(never)
    mutating func line(_ bytes: UnsafeRawPointer, count: Int) -> Int {
        guard let end = memchr(bytes, 0x0A, count) else { return count > PartialValue.maxBufferedBytes ? -1 : 0 }
        let size = UnsafeRawPointer(end) - bytes + 1
        return skim.split(line: bytes, count: size, arguments: arguments) ? size : -1
    }

    /// Length of the reply at the start; 0 if it continues, negative if this is not a reply.
    @inline(__always)
    mutating func reply(_ bytes: UnsafeRawPointer, count: Int) -> Int { skim.reply(bytes, count: count) }

    /// Continues a reply or a long request with this many elements left.
    mutating func resume(_ bytes: UnsafeRawPointer, count: Int, remaining: Int) -> Int {
        skim.resume(bytes, count: count, remaining: remaining)
    }

    /// Joins a value's buffered bytes with those that follow; valid until the next join.
    mutating func join(_ value: inout PartialValue, bytes: UnsafeRawPointer, count: Int) -> (UnsafeRawPointer, Int) {
        // With segmentation offload, a packet may be longer than any on the wire.
        if value.kept + count > capacity {
            joined.deallocate()
            capacity = value.kept + count
            joined = .allocate(byteCount: capacity, alignment: 16)
        }
        let kept = value.moveKept(to: joined)
        (joined + kept).copyMemory(from: bytes, byteCount: count)
        return (UnsafeRawPointer(joined), kept + count)
    }

    /// The request that was read last, which begins at `bytes`.
    @inline(__always)
    func lastRequest(at bytes: UnsafeRawPointer, size: Int) -> ClientRequest {
        ClientRequest(bytes: bytes, size: size, skim: skim, ranges: arguments)
    }

    /// Reads a request: true for REPLCONF ACK (from a replica), false for REPLCONF GETACK (from a master), else nil.
    mutating func isFromReplica(_ bytes: UnsafeRawPointer, size: Int) -> Bool? {
        guard StreamStart.isRequest(bytes, count: size), request(bytes, count: size) >= 0 else { return nil }
        let request = lastRequest(at: bytes, size: size)
        guard request.hasWord("REPLCONF", at: 0) else { return nil }
        // No other option has three letters, so the length identifies ACK even in a truncated packet.
        if skim.recordedArguments > 1, arguments[1].length == 3 { return true }
        return request.hasWord("GETACK", at: 1) ? false : nil
    }
}

/// The first byte of each type of RESP value, and the last byte of a line.
///
/// These repeat the raw values of `RESPKind` as literals, so that the inner loop compares bytes without a conversion.
enum RESPMarker {
    static let array: UInt8 = 0x2A  // *
    static let bulkError: UInt8 = 0x21  // !
    static let bulkString: UInt8 = 0x24  // $
    static let error: UInt8 = 0x2D  // -
    static let integer: UInt8 = 0x3A  // :
    static let map: UInt8 = 0x25  // %
    static let null: UInt8 = 0x5F  // _
    static let push: UInt8 = 0x3E  // >
    static let simpleString: UInt8 = 0x2B  // +
    static let lineFeed: UInt8 = 0x0A
}
