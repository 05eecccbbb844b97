import Glibc
import RESP

/// Finds the ends of requests and replies, and the words of a request; one for all connections.
struct RESPStream: ~Copyable {
    private(set) var skim = RESPSkim()
    private let words: UnsafeMutablePointer<RESPWord>
    /// Where a value that was cut is put together with what follows it.
    private var joined: UnsafeMutableRawPointer
    private var capacity = 128 << 10

    init() {
        words = .allocate(capacity: RESPSkim.wordLimit)
        words.initialize(repeating: RESPWord(offset: 0, length: 0), count: RESPSkim.wordLimit)
        joined = .allocate(byteCount: capacity, alignment: 16)
    }

    deinit {
        words.deallocate()
        joined.deallocate()
    }

    /// Length of the request at the start; 0 if it continues beyond these bytes, negative if this is not a request.
    @inline(__always)
    mutating func request(_ bytes: UnsafeRawPointer, _ count: Int) -> Int { skim.request(bytes, count, words) }

    /// The same of a line as one types it, ended by LF, of words that may be quoted.
    @inline(never)
    mutating func line(_ bytes: UnsafeRawPointer, _ count: Int) -> Int {
        guard let end = memchr(bytes, 0x0A, count) else { return count > PartialValue.longestKept ? -1 : 0 }
        let size = UnsafeRawPointer(end) - bytes + 1
        return skim.split(line: bytes, size, words) ? size : -1
    }

    /// Length of the reply at the start; 0 if it continues, negative if this is not a reply.
    @inline(__always)
    mutating func reply(_ bytes: UnsafeRawPointer, _ count: Int) -> Int { skim.reply(bytes, count) }

    /// Continues a reply or a long request of which so many parts are to come.
    mutating func resume(_ bytes: UnsafeRawPointer, _ count: Int, remaining: Int) -> Int {
        skim.resume(bytes, count, remaining: remaining)
    }

    /// What is kept of a value, and the bytes that follow it, as one piece that lasts until the next one is made.
    mutating func join(_ value: inout PartialValue, _ bytes: UnsafeRawPointer, _ count: Int) -> (UnsafeRawPointer, Int)
    {
        // Where the network card cuts segments, a packet may be longer than any on the wire.
        if value.kept + count > capacity {
            joined.deallocate()
            capacity = value.kept + count
            joined = .allocate(byteCount: capacity, alignment: 16)
        }
        let kept = value.moveKept(to: joined)
        (joined + kept).copyMemory(from: bytes, byteCount: count)
        return (UnsafeRawPointer(joined), kept + count)
    }

    /// A word of the request at `bytes`, nil if there is none such or not all of it is there.
    @inline(__always)
    func word(_ index: Int, _ bytes: UnsafeRawPointer, _ size: Int) -> UnsafeRawBufferPointer? {
        guard index < skim.found, words[index].offset &+ words[index].length <= size else { return nil }
        return UnsafeRawBufferPointer(start: bytes + words[index].offset, count: words[index].length)
    }

    /// Whether a word of the request is this one, in any case.
    func isWord(_ index: Int, _ bytes: UnsafeRawPointer, _ size: Int, _ wanted: StaticString) -> Bool {
        guard let word = word(index, bytes, size), word.count == wanted.utf8CodeUnitCount else { return false }
        return word.indices.allSatisfy { CommandTable.upper(word[$0]) == wanted.utf8Start[$0] }
    }

    /// REPLCONF ACK, which only a replica says.
    func isAcknowledgement(_ bytes: UnsafeRawPointer, _ size: Int) -> Bool {
        isWord(0, bytes, size, "REPLCONF") && isWord(1, bytes, size, "ACK")
    }

    /// Whether a replica says this, or a master to its replica; nil where anybody may.
    func replicationSide(_ bytes: UnsafeRawPointer, _ size: Int) -> Bool? {
        guard isWord(0, bytes, size, "REPLCONF") else { return nil }
        return isWord(1, bytes, size, "ACK") ? true : isWord(1, bytes, size, "GETACK") ? false : nil
    }

    /// The place of a word behind the first one, nil if there is none such.
    func place(of wanted: StaticString, _ bytes: UnsafeRawPointer, _ size: Int) -> Int? {
        (1..<max(1, skim.found)).first { isWord($0, bytes, size, wanted) }
    }
}
