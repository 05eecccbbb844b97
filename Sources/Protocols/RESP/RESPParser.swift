/// Turns bytes, however they are chunked, into values: the same for sockets and for captures.
///
/// Every byte is looked at once; a large value that arrives in many pieces is never scanned again.
///
///     var parser = RESPParser(limits: .diagnosis)
///     parser.append(bytes)
///     while let value = try parser.nextValue() { handle(value) }
///
/// The parser can't recover from an error; discard it after it throws.
///
/// Source: the RESP2 and RESP3 specifications. It throws ``RESPError`` for malformed input, and for input beyond its
/// ``RESPLimits``.
package struct RESPParser: Sendable {
    private static let maxIdleCapacity = 64 << 10

    private var buffer: [UInt8] = []
    /// Where the value being read starts in the buffer.
    private var start = 0
    private var scanner: RESPScanner
    /// Where the value being read starts, in bytes since the start of the stream.
    package private(set) var offset = 0

    package init(limits: RESPLimits = .server) {
        scanner = RESPScanner(limits: limits)
    }

    /// Bytes that were appended and belong to no finished value yet.
    package var pendingBytes: Int { buffer.count - start }

    /// Appends received bytes to the buffer.
    package mutating func append(_ bytes: some Sequence<UInt8>) {
        makeRoom()
        buffer.append(contentsOf: bytes)
    }

    /// Copies received bytes to the buffer; the memory need not outlive the call.
    package mutating func append(_ bytes: UnsafeRawBufferPointer) {
        makeRoom()
        buffer.append(contentsOf: bytes)
    }

    /// The next complete value, or nil until more bytes come.
    package mutating func nextValue() throws(RESPError) -> RESPValue? {
        guard start < buffer.count else {
            // An idle connection doesn't keep the buffer of its largest reply.
            if start > Self.maxIdleCapacity {
                buffer = []
                start = 0
            }
            return nil
        }
        guard let length = try Self.scan(buffer, from: start, base: offset, scanner: &scanner) else { return nil }
        let value = buffer[start..<(start + length)].withUnsafeBufferPointer { bytes in
            var reader = RESPReader(bytes)
            return reader.value()
        }
        start += length
        offset += length
        return value
    }

    /// Static, so that the buffer and the scanner are used at the same time without copying either.
    private static func scan(
        _ buffer: [UInt8],
        from start: Int,
        base: Int,
        scanner: inout RESPScanner
    ) throws(RESPError) -> Int? {
        // `withUnsafeBufferPointer` rethrows untyped, so the result carries the error.
        let result: Result<Int?, RESPError> = buffer.withUnsafeBufferPointer { bytes in
            do throws(RESPError) {
                return .success(try scanner.length(in: UnsafeBufferPointer(rebasing: bytes[start...]), base: base))
            } catch {
                return .failure(error)
            }
        }
        return try result.get()
    }

    /// Drops consumed bytes, seldom enough that moving the rest costs nothing on average.
    private mutating func makeRoom() {
        guard start > 0 else { return }
        if start == buffer.count {
            buffer.removeAll(keepingCapacity: buffer.capacity <= Self.maxIdleCapacity)
            start = 0
        } else if start >= 64 << 10, start >= buffer.count / 2 {
            buffer.removeSubrange(..<start)
            start = 0
        }
    }
}
