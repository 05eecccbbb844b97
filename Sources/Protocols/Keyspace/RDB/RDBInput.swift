/// The numbers and strings of an RDB file, read through a buffer of fixed size.
///
/// Source: `rdbLoadLenByRef` and `rdbGenericLoadStringObject` in `rdb.c`.
struct RDBInput: ~Copyable {
    /// How a string is stored; its bytes follow.
    enum StringForm {
        case plain(length: Int)
        case integer(Int)
        case compressed(stored: Int, length: Int)

        /// Bytes of the string itself.
        var length: Int {
            switch self {
            case .plain(let length), .compressed(_, let length):
                return length
            case .integer(let value):
                var digits = value < 0 ? 2 : 1
                var rest = value.magnitude
                while rest >= 10 {
                    digits = digits + 1
                    rest = rest / 10
                }
                return digits
            }
        }
    }

    private let source: RDBReader.Source
    private let buffer: UnsafeMutableRawBufferPointer
    private var position = 0
    private var end = 0
    /// The offset of the buffer in the file, and the checksum up to there.
    private var base = 0
    private var crc: UInt64 = 0
    private var compressed: [UInt8] = []
    private var recorded: [UInt8] = []
    /// Where the bytes begin in the buffer that `recorded` still lacks; nil unless recording.
    private var recordingStart: Int?

    init(bufferSize: Int, source: @escaping RDBReader.Source) {
        self.source = source
        buffer = .allocate(byteCount: max(bufferSize, 64), alignment: 8)
    }

    deinit { buffer.deallocate() }

    var offset: Int { base + position }

    /// The checksum of all bytes before `offset`.
    var checksum: UInt64 { CRC64.update(crc, with: UnsafeRawBufferPointer(rebasing: buffer[..<position])) }

    func error(_ reason: RDBError.Reason) -> RDBError { RDBError(reason: reason, offset: offset) }

    /// Skips to the end, and returns whether the input ends with its own checksum, whatever its format.
    mutating func endsWithChecksum() -> Bool {
        recordingStart = nil
        while (try? peek(1)) != nil { position = end }
        // The CRC of any bytes followed by their CRC is 0.
        return checksum == 0
    }

    // MARK: Recording

    /// Keeps all bytes that are consumed from now on, after these.
    mutating func startRecording(after prefix: consuming [UInt8]) {
        recorded = prefix
        recordingStart = position
    }

    mutating func stopRecording() -> [UInt8] {
        recordConsumedBytes()
        recordingStart = nil
        var bytes: [UInt8] = []
        swap(&bytes, &recorded)
        return bytes
    }

    private mutating func recordConsumedBytes() {
        guard let start = recordingStart else { return }
        let bytes = UnsafeRawBufferPointer(rebasing: buffer[start..<position])
        recorded.append(contentsOf: bytes.assumingMemoryBound(to: UInt8.self))
        recordingStart = 0
    }

    // MARK: Bytes

    /// The next bytes, at most 64, without consuming them; they are valid until the next call.
    mutating func peek(_ count: Int) throws(RDBError) -> UnsafeRawBufferPointer {
        if end &- position < count { try fill(count) }
        return UnsafeRawBufferPointer(rebasing: buffer[position..<position &+ count])
    }

    mutating func byte() throws(RDBError) -> UInt8 {
        if position == end { try fill(1) }
        position &+= 1
        return buffer[position &- 1]
    }

    /// An integer of fixed width, little-endian.
    mutating func fixed<Value: FixedWidthInteger & BitwiseCopyable>(_: Value.Type) throws(RDBError) -> Value {
        let value = try peek(MemoryLayout<Value>.size).loadUnaligned(as: Value.self)
        position &+= MemoryLayout<Value>.size
        return Value(littleEndian: value)
    }

    mutating func int64() throws(RDBError) -> Int { Int(try fixed(Int64.self)) }

    mutating func skip(_ count: Int) throws(RDBError) {
        var rest = count
        while rest > end &- position {
            rest &-= end &- position
            position = end
            try fill(1)
        }
        position &+= rest
    }

    /// Reads `count` bytes; the array grows only as they arrive, so a corrupt count can't force a large allocation.
    mutating func read(_ count: Int, into bytes: inout [UInt8]) throws(RDBError) {
        guard count > end &- position else {
            let whole = UnsafeRawBufferPointer(rebasing: buffer[position..<position &+ count])
            // Most names are as long as the one before.
            if bytes.count == count {
                bytes.withUnsafeMutableBytes { $0.copyMemory(from: whole) }
            } else {
                bytes.replaceSubrange(0..<bytes.count, with: whole.assumingMemoryBound(to: UInt8.self))
            }
            position &+= count
            return
        }
        bytes.removeAll(keepingCapacity: true)
        while bytes.count < count {
            if position == end { try fill(1) }
            let part = min(count - bytes.count, end - position)
            bytes.append(contentsOf: UnsafeRawBufferPointer(rebasing: buffer[position..<position + part]))
            position += part
        }
    }

    @inline(never)
    private mutating func fill(_ count: Int) throws(RDBError) {
        recordConsumedBytes()
        crc = checksum
        buffer.copyMemory(from: UnsafeRawBufferPointer(rebasing: buffer[position..<end]))
        base = base + position
        end = end - position
        position = 0
        while end < count {
            let received = source(UnsafeMutableRawBufferPointer(rebasing: buffer[end...]))
            guard received > 0 else { throw RDBError(reason: .truncated, offset: base + end) }
            end += received
        }
    }

    // MARK: Numbers

    /// A number in the format's variable-length encoding, with all 64 bits.
    mutating func number() throws(RDBError) -> UInt64 { try number(startingWith: try byte()) }

    mutating func skipNumbers(_ count: Int) throws(RDBError) {
        for _ in 0..<count { _ = try number() }
    }

    /// Reads a count or length; throws if it is 2^48 or more, to keep later arithmetic from overflowing.
    mutating func count() throws(RDBError) -> Int { try plausible(try number()) }

    private func plausible(_ number: UInt64) throws(RDBError) -> Int {
        guard number < 1 << 48 else { throw error(.malformed) }
        return Int(number)
    }

    private mutating func number(startingWith first: UInt8) throws(RDBError) -> UInt64 {
        switch first {
        case 0..<0x40: return UInt64(first)
        case 0x40..<0x80: return UInt64(first & 0x3F) << 8 | UInt64(try byte())
        case 0x80: return UInt64(try fixed(UInt32.self).byteSwapped)
        case 0x81: return try fixed(UInt64.self).byteSwapped
        default: throw error(.malformed)
        }
    }

    // MARK: Strings

    mutating func stringForm() throws(RDBError) -> StringForm {
        let first = try byte()
        switch first {
        case 0xC0: return .integer(Int(try fixed(Int8.self)))
        case 0xC1: return .integer(Int(try fixed(Int16.self)))
        case 0xC2: return .integer(Int(try fixed(Int32.self)))
        case 0xC3:
            let stored = try count()
            let length = try count()
            guard stored > 0, length <= stored * LZF.maxRatio else { throw error(.malformed) }
            return .compressed(stored: stored, length: length)
        default: return .plain(length: try plausible(try number(startingWith: first)))
        }
    }

    mutating func skip(_ form: StringForm) throws(RDBError) {
        switch form {
        case .plain(let stored), .compressed(let stored, _): try skip(stored)
        case .integer: break
        }
    }

    /// Skips a string without decompressing it, and returns its length.
    @discardableResult
    mutating func skipString() throws(RDBError) -> Int {
        let form = try stringForm()
        try skip(form)
        return form.length
    }

    /// Reads a string; the caller has checked that its length is acceptable.
    mutating func read(_ form: StringForm, into bytes: inout [UInt8]) throws(RDBError) {
        switch form {
        case .plain(let length): try read(length, into: &bytes)
        case .integer(let value): bytes = Array(String(value).utf8)
        case .compressed(let stored, let length):
            guard stored <= 2 * length else { throw error(.malformed) }
            var input: [UInt8] = []
            swap(&input, &compressed)
            try read(stored, into: &input)
            let isValid = input.withUnsafeBytes { LZF.expand($0, count: length, into: &bytes) }
            compressed = input
            guard isValid else { throw error(.malformed) }
        }
    }

    /// The first bytes of a string, at most 16, without consuming them.
    mutating func peek(_ count: Int, of form: StringForm, into bytes: inout [UInt8]) throws(RDBError) {
        switch form {
        case .plain(let length) where length >= count:
            bytes.removeAll(keepingCapacity: true)
            bytes.append(contentsOf: try peek(count))
        case .compressed(let stored, let length) where length >= count:
            guard LZF.expand(try peek(min(stored, 64)), count: count, into: &bytes) else { throw error(.malformed) }
        default: throw error(.malformed)
        }
    }
}
