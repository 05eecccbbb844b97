/// All connections, found by their two ends: open addressing with linear probing.
///
/// Each entry is one allocation: the flow, followed by its two directions and their duplicate filters.
struct FlowTable: ~Copyable {
    private var slots: UnsafeMutablePointer<UnsafeMutablePointer<Flow>?>
    private var capacity: Int
    private var count = 0
    /// Closed connections that still have an entry, oldest first.
    private var closed: [FlowKey] = []
    private var closedStart = 0
    /// This many are remembered, so that a late packet does not count as a new connection.
    private static let closedLimit = 16_384

    init(capacity: Int = 1024) {
        self.capacity = capacity
        slots = .allocate(capacity: capacity)
        slots.initialize(repeating: nil, count: capacity)
    }

    deinit {
        for index in 0..<capacity { slots[index]?.free() }
        slots.deallocate()
    }

    @inline(__always)
    func find(_ key: FlowKey) -> UnsafeMutablePointer<Flow>? {
        var index = Int(key.tag) & (capacity &- 1)
        while let flow = slots[index] {
            if FlowKey.haveSameEnds(flow.pointee.key, key), flow.pointee.key.network == key.network { return flow }
            index = (index &+ 1) & (capacity &- 1)
        }
        return nil
    }

    /// A flow whose key has this tag.
    func first(tagged tag: UInt32, where isWanted: (UnsafeMutablePointer<Flow>) -> Bool) -> UnsafeMutablePointer<Flow>?
    {
        var index = Int(tag) & (capacity - 1)
        while let flow = slots[index] {
            if flow.pointee.tag == tag, isWanted(flow) { return flow }
            index = (index + 1) & (capacity - 1)
        }
        return nil
    }

    mutating func insert(_ flow: Flow) -> UnsafeMutablePointer<Flow> {
        if count * 2 >= capacity { grow() }
        let memory = UnsafeMutableRawPointer.allocate(byteCount: Self.entrySize, alignment: 64)
        let pointer = memory.bindMemory(to: Flow.self, capacity: 1)
        pointer.initialize(to: flow)
        pointer.directions.initialize(repeating: StreamDirection(), count: 2)
        pointer.filters.initialize(repeating: DuplicateFilter(), count: 2)
        place(pointer)
        count += 1
        return pointer
    }

    /// Removes and frees it.
    mutating func remove(_ flow: UnsafeMutablePointer<Flow>) {
        var index = Int(flow.pointee.tag) & (capacity - 1)
        while slots[index] != flow {
            guard slots[index] != nil else { return }
            index = (index + 1) & (capacity - 1)
        }
        slots[index] = nil
        count -= 1
        // Shift back the entries that it displaced.
        var next = (index + 1) & (capacity - 1)
        while let moved = slots[next] {
            slots[next] = nil
            place(moved)
            next = (next + 1) & (capacity - 1)
        }
        flow.free()
    }

    /// Marks it closed, and evicts the oldest closed flow if there are too many.
    mutating func retire(_ flow: UnsafeMutablePointer<Flow>) {
        closed.append(flow.pointee.key)
        guard closed.count - closedStart > Self.closedLimit else { return }
        let key = closed[closedStart]
        closedStart += 1
        if closedStart > Self.closedLimit {
            closed.removeFirst(closedStart)
            closedStart = 0
        }
        // The same ends may be in use again.
        if let old = find(key), old.pointee.isClosed, old != flow { remove(old) }
    }

    /// Open flows, in start order.
    var open: [UnsafeMutablePointer<Flow>] {
        (0..<capacity).compactMap { slots[$0] }.filter { !$0.pointee.isClosed }
            .sorted { $0.pointee.stream < $1.pointee.stream }
    }

    private mutating func place(_ flow: UnsafeMutablePointer<Flow>) {
        var index = Int(flow.pointee.tag) & (capacity - 1)
        while slots[index] != nil { index = (index + 1) & (capacity - 1) }
        slots[index] = flow
    }

    private mutating func grow() {
        let old = slots
        let oldCapacity = capacity
        capacity *= 2
        slots = .allocate(capacity: capacity)
        slots.initialize(repeating: nil, count: capacity)
        for index in 0..<oldCapacity {
            if let flow = old[index] { place(flow) }
        }
        old.deallocate()
    }

    fileprivate static let directionsOffset = (MemoryLayout<Flow>.stride + 63) & ~63
    fileprivate static let filtersOffset = directionsOffset + 2 * MemoryLayout<StreamDirection>.stride
    private static let entrySize = filtersOffset + 2 * MemoryLayout<DuplicateFilter>.stride
}

extension UnsafeMutablePointer<Flow> {
    /// The two directions.
    @inline(__always)
    var directions: UnsafeMutablePointer<StreamDirection> {
        (UnsafeMutableRawPointer(self) + FlowTable.directionsOffset).assumingMemoryBound(to: StreamDirection.self)
    }

    /// One for each direction.
    @inline(__always)
    var filters: UnsafeMutablePointer<DuplicateFilter> {
        (UnsafeMutableRawPointer(self) + FlowTable.filtersOffset).assumingMemoryBound(to: DuplicateFilter.self)
    }

    fileprivate func free() {
        filters.deinitialize(count: 2)
        pointee.client.free()
        pointee.held.removeAll()
        deinitialize(count: 1)
        UnsafeMutableRawPointer(self).deallocate()
    }
}
