/// What one client host did with one command at one node.
struct CommandStatistic {
    let conversation: Int32
    let command: UInt16
    /// Requests seen.
    var calls = 0
    /// Replies reliably matched to them.
    var replies = 0
    var errors = 0
    /// Replies that report a miss.
    var misses = 0
    var requestBytes = 0
    var replyBytes = 0
    var largestReply = 0
    var largestReplyFrame = 0
    var largestRequest = 0
    /// The number of replies with a usable latency.
    var timed = 0
    var latencySum: UInt64 = 0
    var latencyMaximum: UInt64 = 0
    var latencyMaximumFrame = 0
    var firstTime: UInt64 = 0
    var lastTime: UInt64 = 0
    /// When the last reply came that was neither an error nor a miss; 0 for never.
    var lastSuccessTime: UInt64 = 0
    var firstFrame = 0
    var lastFrame = 0
    var firstStream: UInt32 = 0
    /// Nil once the memory for histograms is used up.
    var histogram: Histogram?

    /// Counts a request of this many bytes.
    @inline(__always)
    mutating func note(call size: Int, at moment: Moment) {
        if calls == 0 {
            firstTime = moment.time
            firstFrame = moment.frame
            firstStream = moment.stream
        }
        calls &+= 1
        requestBytes &+= size
        lastTime = moment.time
        lastFrame = moment.frame
        if size > largestRequest { largestRequest = size }
    }

    /// Counts the rest of a request whose first bytes were counted before.
    mutating func note(longCall size: Int, counted: Int) {
        requestBytes += size - counted
        largestRequest = max(largestRequest, size)
    }

    /// Counts a reply of this many bytes.
    @inline(__always)
    mutating func note(reply size: Int, at moment: Moment) {
        replies &+= 1
        replyBytes &+= size
        if size > largestReply {
            largestReply = size
            largestReplyFrame = moment.frame
        }
    }

    /// An empty accumulator for all clients and nodes; the caller must free its histogram.
    static func total(of command: UInt16) -> CommandStatistic {
        CommandStatistic(conversation: -1, command: command, histogram: Histogram())
    }

    /// Merges another statistic; percentiles are unknown if one of them has no histogram.
    mutating func add(_ other: CommandStatistic) {
        calls += other.calls
        replies += other.replies
        errors += other.errors
        misses += other.misses
        requestBytes += other.requestBytes
        replyBytes += other.replyBytes
        latencySum &+= other.latencySum
        if other.timed > 0, other.latencyMaximum >= latencyMaximum {
            latencyMaximum = other.latencyMaximum
            latencyMaximumFrame = other.latencyMaximumFrame
        }
        timed += other.timed
        if let histogram = other.histogram {
            self.histogram?.add(histogram)
        } else {
            histogram?.free()
            histogram = nil
        }
    }

    @inline(__always)
    mutating func note(latency: UInt64, at moment: Moment) {
        timed &+= 1
        latencySum &+= latency
        histogram?.add(latency)
        if latency > latencyMaximum {
            latencyMaximum = latency
            latencyMaximumFrame = moment.frame
        }
    }
}

/// Statistics by conversation and command: bounded, open addressing.
struct StatisticTable: ~Copyable {
    static let limit = 50_000
    /// Histograms at most: about 16 MB.
    private static let histogramLimit = 8192

    private var index: UnsafeMutablePointer<Int32>
    private var capacity = 1024
    private var storage: UnsafeMutablePointer<CommandStatistic>
    private var storageCapacity = 256
    private(set) var count = 0
    private var histograms = 0

    var isFull: Bool { count >= Self.limit }

    init() {
        index = .allocate(capacity: capacity)
        index.initialize(repeating: -1, count: capacity)
        storage = .allocate(capacity: storageCapacity)
    }

    deinit {
        for place in 0..<count { storage[place].histogram?.free() }
        index.deallocate()
        storage.deallocate()
    }

    @inline(__always)
    subscript(_ place: Int32) -> UnsafeMutablePointer<CommandStatistic> { storage + Int(place) }

    /// The index of a statistic, created on demand; the last entry collects the overflow.
    mutating func place(_ conversation: Int32, command: UInt16) -> Int32 {
        var slot = Self.hash(conversation, command: command) & (capacity - 1)
        while index[slot] >= 0 {
            let found = storage[Int(index[slot])]
            if found.conversation == conversation, found.command == command { return index[slot] }
            slot = (slot + 1) & (capacity - 1)
        }
        if count >= Self.limit { return Int32(count - 1) }
        if count == storageCapacity { growStorage() }
        var statistic = CommandStatistic(conversation: conversation, command: command)
        if histograms < Self.histogramLimit {
            statistic.histogram = Histogram()
            histograms += 1
        }
        (storage + count).initialize(to: statistic)
        index[slot] = Int32(count)
        count += 1
        if count * 2 > capacity { growIndex() }
        return Int32(count - 1)
    }

    private static func hash(_ conversation: Int32, command: UInt16) -> Int {
        let mixed = (UInt64(UInt32(bitPattern: conversation)) << 16 | UInt64(command)) &* 0x9E37_79B9_7F4A_7C15
        return Int(truncatingIfNeeded: mixed >> 33)
    }

    private mutating func growStorage() {
        let larger = UnsafeMutablePointer<CommandStatistic>.allocate(capacity: storageCapacity * 2)
        larger.moveInitialize(from: storage, count: count)
        storage.deallocate()
        storage = larger
        storageCapacity *= 2
    }

    private mutating func growIndex() {
        index.deallocate()
        capacity *= 2
        index = .allocate(capacity: capacity)
        index.initialize(repeating: -1, count: capacity)
        for place in 0..<count {
            var slot = Self.hash(storage[place].conversation, command: storage[place].command) & (capacity - 1)
            while index[slot] >= 0 { slot = (slot + 1) & (capacity - 1) }
            index[slot] = Int32(place)
        }
    }
}
