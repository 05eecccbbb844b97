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

    /// A word of the request at `bytes`, nil if missing or incomplete.
    @inline(__always)
    func argument(_ index: Int, bytes: UnsafeRawPointer, size: Int) -> UnsafeRawBufferPointer? {
        guard index < skim.recordedArguments, arguments[index].offset &+ arguments[index].length <= size else {
            return nil
        }
        return UnsafeRawBufferPointer(start: bytes + arguments[index].offset, count: arguments[index].length)
    }

    /// All complete words of the request at `bytes`; of an inline command, only those whose position was recorded.
    func allArguments(bytes: UnsafeRawPointer, size: Int) -> [UnsafeRawBufferPointer] {
        var words = (0..<skim.recordedArguments).compactMap { argument($0, bytes: bytes, size: size) }
        guard words.count == RESPSkim.argumentLimit, bytes.byte(0) == 0x2A else { return words }
        var position = arguments[words.count - 1].offset + arguments[words.count - 1].length + 2
        var rest = RESPSkim()
        while words.count < skim.count, position < size {
            let length = rest.reply(bytes + position, count: size - position)
            let element = UnsafeRawBufferPointer(start: bytes + position, count: max(0, length))
            guard let headerEnd = element.firstIndex(of: 0x0A) else { break }
            words.append(UnsafeRawBufferPointer(rebasing: element[(headerEnd + 1)...].dropLast(2)))
            position += length
        }
        return words
    }

    /// Whether a word of the request is this one, ignoring case.
    func isArgument(_ index: Int, bytes: UnsafeRawPointer, size: Int, wanted: StaticString) -> Bool {
        guard let word = argument(index, bytes: bytes, size: size), word.count == wanted.utf8CodeUnitCount else {
            return false
        }
        return word.indices.allSatisfy { CommandTable.upper(word[$0]) == wanted.utf8Start[$0] }
    }

    /// Whether the bytes ended before the request or reply that was read last.
    var isIncomplete: Bool { skim.remaining > 0 || skim.bytesToSkip > 0 }

    /// Reads a request: true for REPLCONF ACK (from a replica), false for REPLCONF GETACK (from a master), else nil.
    mutating func isFromReplica(_ bytes: UnsafeRawPointer, size: Int) -> Bool? {
        guard StreamStart.isRequest(bytes, count: size), request(bytes, count: size) >= 0,
            isArgument(0, bytes: bytes, size: size, wanted: "REPLCONF")
        else { return nil }
        // No other option has three letters, so the length identifies ACK even in a truncated packet.
        if skim.recordedArguments > 1, arguments[1].length == 3 { return true }
        return isArgument(1, bytes: bytes, size: size, wanted: "GETACK") ? false : nil
    }

    /// The user that AUTH or HELLO authenticates as; nil if its name is unusual.
    func user(_ bytes: UnsafeRawPointer, size: Int) -> String? {
        let index =
            isArgument(0, bytes: bytes, size: size, wanted: "AUTH")
            ? 1 : (optionIndex(of: "AUTH", bytes: bytes, size: size) ?? skim.recordedArguments) + 1
        return skim.count == 2
            ? "default" : argument(index, bytes: bytes, size: size).flatMap { ErrorReason.userName($0) }
    }

    /// The index of an option of HELLO, MIGRATE, XREAD or XREADGROUP; nil if absent.
    ///
    /// The values of options are skipped, because a user, a group or a key may have the name of an option.
    func optionIndex(of wanted: StaticString, bytes: UnsafeRawPointer, size: Int) -> Int? {
        func isWord(at index: Int, among words: StaticString...) -> Bool {
            words.contains { isArgument(index, bytes: bytes, size: size, wanted: $0) }
        }
        // The host, port, key, database and timeout precede the options of MIGRATE.
        var index = isWord(at: 0, among: "MIGRATE") ? 6 : 1
        while index < skim.recordedArguments {
            if isWord(at: index, among: wanted) { return index }
            if isWord(at: index, among: "KEYS", "STREAMS") { return nil }
            let valueCount =
                isWord(at: index, among: "AUTH2", "GROUP") ? 2 : isWord(at: index, among: "AUTH", "SETNAME") ? 1 : 0
            index += 1 + valueCount
        }
        return nil
    }
}
