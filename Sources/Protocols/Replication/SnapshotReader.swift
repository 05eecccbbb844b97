/// Skips an RDB file: of known length, or up to the mark of 40 random characters that ends a diskless one.
struct SnapshotReader: Sendable {
    /// How many bytes of the beginning are kept.
    private static let headSize = 512

    /// The RDB bytes so far, including holes of known length but not the end mark.
    private(set) var length = 0
    /// Bytes still to come where the length is known.
    private var left: Int?
    private var mark: [UInt8] = []
    /// The Horspool skip table for finding the mark.
    private var skipTable: [Int] = []
    /// The last bytes that may be the start of the mark.
    private var tail: [UInt8] = []
    private var head: [UInt8]? = []

    init(length: Int) { left = length }

    init(mark: [UInt8]) {
        self.mark = mark
        skipTable = [Int](repeating: mark.count, count: 256)
        for (index, byte) in mark.dropLast().enumerated() { skipTable[Int(byte)] = mark.count - 1 - index }
    }

    /// Returns the first bytes once, when enough have arrived or the RDB file has ended.
    mutating func popHead(isEnd: Bool) -> [UInt8]? {
        guard let bytes = head, isEnd || bytes.count >= Self.headSize else { return nil }
        head = nil
        return bytes
    }

    /// Skips missing bytes; returns how many are past the end, or nil if the RDB file continues.
    mutating func skipHole(_ count: Int) -> Int? {
        tail = []
        head = nil
        guard let left else {
            length += count
            return nil
        }
        length += min(count, left)
        self.left = max(0, left - count)
        return count >= left ? count - left : nil
    }

    /// Consumes bytes from `index`; returns whether the RDB file ended.
    mutating func consume(_ bytes: UnsafeRawBufferPointer, from index: inout Int) -> Bool {
        let start = index
        defer { keepHead(bytes, start: start, end: index) }
        guard let left else { return search(bytes, index: &index) }
        let passed = min(left, bytes.count - index)
        index += passed
        length += passed
        self.left = left - passed
        return left == passed
    }

    private mutating func keepHead(_ bytes: UnsafeRawBufferPointer, start: Int, end: Int) {
        guard let kept = head, kept.count < Self.headSize else { return }
        head = kept + bytes[start..<min(end, start + Self.headSize - kept.count)]
    }

    private mutating func search(_ bytes: UnsafeRawBufferPointer, index: inout Int) -> Bool {
        // Search across the chunk boundary first, then within this chunk.
        if !tail.isEmpty {
            let old = tail.count
            let joined = tail + bytes[index..<min(bytes.count, index + mark.count - 1)]
            let found = joined.withUnsafeBytes { find($0, from: 0) }
            if let found, found < old {
                length += found - old
                index += found + mark.count - old
                tail = []
                return true
            }
        }
        if let found = find(bytes, from: index) {
            length += found - index
            index = found + mark.count
            tail = []
            return true
        }
        length += bytes.count - index
        let seen = tail + bytes[max(index, bytes.count - mark.count + 1)...]
        tail = Array(seen.suffix(mark.count - 1))
        index = bytes.count
        return false
    }

    private func find(_ bytes: UnsafeRawBufferPointer, from start: Int) -> Int? {
        let last = mark.count - 1
        var place = start
        while place + last < bytes.count {
            let byte = bytes[place + last]
            if byte == mark[last], (0..<last).allSatisfy({ bytes[place + $0] == mark[$0] }) { return place }
            place += skipTable[Int(byte)]
        }
        return nil
    }
}
