import ClusterModel

/// A server seen in the traffic, by its client address.
struct TrafficNode {
    /// The requests whose first key is in one slot.
    struct SlotLoad {
        /// The bytes of the requests and their replies.
        var bytes = 0
        var reads: UInt32 = 0
        var writes: UInt32 = 0
        /// The reads and writes whose key has a hash tag.
        var tagged: UInt32 = 0
    }

    private static let blockSize = 128
    private static let blockCount = HashSlot.count / blockSize

    let key: NodeKey
    /// The slots in blocks, each allocated with its first request: a server of a large cluster has few slots.
    private let blocks: UnsafeMutablePointer<UnsafeMutablePointer<SlotLoad>?>

    init(key: NodeKey) {
        self.key = key
        blocks = .allocate(capacity: Self.blockCount)
        blocks.initialize(repeating: nil, count: Self.blockCount)
    }

    /// The slots that have requests, in ascending order.
    var loads: [(slot: Int, load: SlotLoad)] {
        (0..<Self.blockCount).flatMap { number -> [(slot: Int, load: SlotLoad)] in
            guard let block = blocks[number] else { return [] }
            return (0..<Self.blockSize).filter { block[$0].reads > 0 || block[$0].writes > 0 }
                .map { (number * Self.blockSize + $0, block[$0]) }
        }
    }

    @inline(__always)
    func count(_ slot: UInt16, write: Bool, isTagged: Bool) {
        let load = load(of: slot)
        if write { load.pointee.writes &+= 1 } else { load.pointee.reads &+= 1 }
        if isTagged { load.pointee.tagged &+= 1 }
    }

    @inline(__always)
    func count(bytes: Int, in slot: UInt16) { load(of: slot).pointee.bytes &+= bytes }

    func free() {
        for number in 0..<Self.blockCount { blocks[number]?.deallocate() }
        blocks.deallocate()
    }

    @inline(__always)
    private func load(of slot: UInt16) -> UnsafeMutablePointer<SlotLoad> {
        let (number, index) = Int(slot).quotientAndRemainder(dividingBy: Self.blockSize)
        return (blocks[number] ?? makeBlock(number)) + index
    }

    @inline(never)
    private func makeBlock(_ number: Int) -> UnsafeMutablePointer<SlotLoad> {
        let block = UnsafeMutablePointer<SlotLoad>.allocate(capacity: Self.blockSize)
        block.initialize(repeating: SlotLoad(), count: Self.blockSize)
        blocks[number] = block
        return block
    }
}
