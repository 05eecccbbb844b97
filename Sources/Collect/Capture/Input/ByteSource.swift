import Glibc
import Platform

/// A buffered reader for a file descriptor.
///
/// Pointers into the buffer are valid until the next `fill`, which moves the unread bytes to the front.
struct ByteSource: ~Copyable {
    /// Read size: small enough that the data is still in the CPU cache when it is parsed.
    private static let readSize = 128 << 10
    /// libarchive's block size; a read that meets damage loses the blocks that it has already copied.
    private static let archiveReadSize = 64 << 10

    private let descriptor: Int32
    private let closes: Bool
    private let capacity: Int
    private let copy: PipeCopy?
    private let memory: UnsafeMutableRawPointer
    private var start = 0
    private var end = 0
    private(set) var isAtEnd = false
    /// Bytes read from the descriptor so far.
    private(set) var total = 0
    /// The `errno` of a failed read; 0 if none failed.
    private(set) var failure: Int32 = 0

    /// Set for a compressed file, which is then read in place of the descriptor.
    var archive: Archive?
    private(set) var isArchiveDamaged = false

    /// Called every 200 ms while a pipe has no data.
    var whenIdle: (() -> Void)?

    /// - Parameter closes: whether the descriptor is closed at the end.
    init(descriptor: Int32, closes: Bool, capacity: Int = 1 << 20, copy: PipeCopy? = nil) {
        self.copy = copy
        self.descriptor = descriptor
        self.closes = closes
        self.capacity = capacity
        memory = UnsafeMutableRawPointer.allocate(byteCount: capacity, alignment: 16)
    }

    deinit {
        memory.deallocate()
        if closes { close(descriptor) }
    }

    var bytes: UnsafeRawPointer {
        @inline(__always) get { UnsafeRawPointer(memory + start) }
    }

    var available: Int {
        @inline(__always) get { end &- start }
    }

    /// The largest count that `require` can satisfy.
    var limit: Int { capacity }

    @inline(__always)
    mutating func consume(_ count: Int) { start &+= count }

    /// Whether this many bytes are available; reads more if not.
    @inline(__always)
    mutating func require(_ count: Int) -> Bool {
        available >= count || fill(count)
    }

    @inline(never)
    private mutating func fill(_ count: Int) -> Bool {
        guard count <= capacity else { return false }
        if start > 0 {
            memory.copyMemory(from: memory + start, byteCount: available)
            end -= start
            start = 0
        }
        while available < count, !isAtEnd {
            // A pipe may stay idle forever, and cancelling must not wait for its next byte.
            var ready = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
            while poll(&ready, 1, 200) == 0 {
                whenIdle?()
                if Task.isCancelled { isAtEnd = true }
                if isAtEnd { return available >= count }
            }
            let got = read(min(capacity - end, max(Self.readSize, count - available)))
            if got > 0 {
                self.copy?.append(memory + end, count: got)
                end += got
                total += got
            } else if got == 0 || errno != EINTR {
                if got < 0 { failure = errno }
                isAtEnd = true
            }
        }
        return available >= count
    }

    /// Reads into the free part of the buffer, and returns what `read(2)` would.
    private mutating func read(_ count: Int) -> Int {
        guard let archive else { return Glibc.read(descriptor, memory + end, count) }
        let got = try? archive.read(into: memory + end, count: min(count, Self.archiveReadSize))
        isArchiveDamaged = got == nil
        return got ?? 0
    }
}
