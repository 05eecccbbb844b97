import RESP

/// Divides what a replica or the source of a slot migration sends into commands.
///
/// A short command is buffered until it is complete. A long one is reported from its start, and the rest is skipped.
struct CommandStream: Sendable {
    private static let maxBufferedBytes = 4096

    private var buffer: [UInt8] = []
    /// What is left of a long command: the bytes of the current argument, and the further arguments.
    private var bytesToSkip = 0
    private var argumentsToSkip = 0

    /// Calls `body` for each command; returns false, and forgets what it has read, if the bytes are not commands.
    mutating func feed(_ bytes: UnsafeRawBufferPointer, body: (CommandWords) -> Void) -> Bool {
        let skipped = min(bytesToSkip, bytes.count)
        bytesToSkip -= skipped
        let data = buffer + bytes.dropFirst(skipped)
        let used = data.withUnsafeBytes { data in
            withUnsafeTemporaryAllocation(of: RESPArgumentRange.self, capacity: RESPSkim.argumentLimit) { ranges in
                ranges.baseAddress.flatMap { read(data, ranges: $0, body: body) }
            }
        }
        guard let used, data.count - used <= Self.maxBufferedBytes else {
            self = CommandStream()
            return false
        }
        buffer = Array(data[used...])
        return true
    }

    /// Returns the number of bytes that need not be kept; nil if they are invalid.
    private mutating func read(
        _ data: UnsafeRawBufferPointer,
        ranges: UnsafeMutablePointer<RESPArgumentRange>,
        body: (CommandWords) -> Void
    ) -> Int? {
        var skim = RESPSkim()
        var position = 0
        while position < data.count, let start = data.baseAddress?.advanced(by: position) {
            let rest = UnsafeRawBufferPointer(start: start, count: data.count - position)
            let isSkipping = argumentsToSkip > 0
            // The size is 0 for an incomplete command, and negative for an invalid one.
            let size: Int
            if isSkipping {
                size = skim.resume(start, count: rest.count, remaining: argumentsToSkip)
            } else if rest[0] == UInt8(ascii: "*") {
                size = skim.request(start, count: rest.count, arguments: ranges)
            } else {
                guard let end = rest.firstIndex(of: 0x0A) else { return position }
                let isText = rest[..<end].allSatisfy { $0 >= 0x20 || $0 == 0x0D || $0 == 0x09 }
                size = isText && skim.split(line: start, count: end + 1, arguments: ranges) ? end + 1 : -1
            }
            if size < 0 { return nil }
            if size == 0, !isSkipping, rest.count <= Self.maxBufferedBytes { return position }

            // An empty line is a keepalive.
            if !isSkipping, skim.recordedArguments > 0 {
                body(
                    CommandWords(bytes: rest, ranges: UnsafeBufferPointer(start: ranges, count: skim.recordedArguments))
                )
            }
            (bytesToSkip, argumentsToSkip) = (skim.bytesToSkip, skim.remaining)
            if size == 0 { return position + skim.position }
            position += size
        }
        return position
    }
}

/// The first arguments of a command; valid only during the call that provides them.
struct CommandWords {
    /// Longer arguments are values.
    private static let maxWordBytes = 128

    let bytes: UnsafeRawBufferPointer
    let ranges: UnsafeBufferPointer<RESPArgumentRange>

    var count: Int { ranges.count }

    /// Empty if there is no such argument, or if it is long.
    subscript(index: Int) -> String {
        guard index < count, ranges[index].length <= Self.maxWordBytes else { return "" }
        return String(decoding: bytes.dropFirst(ranges[index].offset).prefix(ranges[index].length), as: UTF8.self)
    }
}
