/// A request that waits for its reply.
struct PendingRequest {
    /// When its last byte passed, in nanoseconds.
    var time: UInt64
    /// TCP sequence number after its last byte; a lower bound if the request is truncated.
    var end: UInt32
    var frame: UInt32
    /// Its length in bytes.
    var size: UInt32
    /// Nil unless it is part of a listing.
    var listingNumber: RequestListing.Number?
    var command: UInt16
    /// Slot of its first key; `noSlot` if it has none.
    var slot: UInt16
    /// Replies that are still to come: more than one for SUBSCRIBE, and none after CLIENT REPLY OFF.
    var replies: UInt16
    var special: SpecialCommand
    /// Its latency is meaningless: it blocks, or waits behind one that does.
    var isBlocked: Bool
    /// The hash of its first key if key names are kept or the key is tracked; otherwise 0.
    var key: UInt32 = 0
    /// For a tracked key: the TTL that the request sets, in milliseconds, and its effect.
    var lifetime: UInt32 = 0
    var effect = KeyEffect.none
    var database: UInt8?

    static let noSlot: UInt16 = .max

    /// Whether the command itself waits for an event, like BLPOP.
    var blocksByDesign: Bool { isBlocked && (special == .blocking || special == .mayBlock || special == .wait) }

    /// Nanoseconds until its reply; nil if it was blocked by anything but WAIT, or if time went back.
    @inline(__always)
    func latency(until replyTime: UInt64) -> UInt64? {
        if isBlocked, special != .wait { return nil }
        return replyTime >= time ? replyTime &- time : nil
    }

    @inline(__always)
    init(_ moment: Moment, command: UInt16, size: Int) {
        self.size = UInt32(clamping: size)
        time = moment.time
        end = 0
        frame = UInt32(truncatingIfNeeded: moment.frame)
        self.command = command
        slot = Self.noSlot
        replies = 1
        special = .none
        isBlocked = false
    }
}

/// The requests that were waiting when their connection or the capture ended.
struct UnansweredRequests {
    let count: Int
    /// The command of the oldest request; nil under TLS.
    let command: String?
    /// Whether the oldest request waits by design, which can't be ruled out under TLS.
    let mayBlock: Bool
    /// When the oldest request was sent.
    let time: UInt64
    let frame: Int
    let waitedSeconds: Double
    /// Nanoseconds without data before the oldest request; nil if it was the first data in the capture.
    let idleBefore: UInt64?
}

/// A FIFO ring buffer that owns its memory.
struct RequestQueue {
    private var ring: UnsafeMutablePointer<PendingRequest>?
    private var capacity = 0
    private var head = 0
    private(set) var count = 0

    /// More pending requests than this are implausible.
    static let limit = 1 << 16

    @inline(__always)
    var isEmpty: Bool { count == 0 }

    @inline(__always)
    mutating func push(_ request: PendingRequest) {
        if count == capacity { grow() }
        if let ring { (ring + ((head &+ count) & (capacity &- 1))).initialize(to: request) }
        count &+= 1
    }

    /// The request that is answered next.
    @inline(__always)
    var first: UnsafeMutablePointer<PendingRequest>? {
        guard count > 0, let ring else { return nil }
        return ring + head
    }

    /// What is special about the request that is answered next.
    @inline(__always)
    var firstSpecial: SpecialCommand {
        guard let first else { return .none }
        return first.pointee.special
    }

    @inline(__always)
    mutating func removeFirst() {
        guard count > 0 else { return }
        head = (head &+ 1) & (capacity &- 1)
        count &-= 1
    }

    /// Visits the requests, oldest first.
    func forEach(_ body: (inout PendingRequest) -> Void) {
        guard let ring else { return }
        for index in 0..<count { body(&ring[(head + index) & (capacity - 1)]) }
    }

    mutating func removeAll() {
        head = 0
        count = 0
    }

    mutating func free() {
        ring?.deallocate()
        ring = nil
        capacity = 0
        removeAll()
    }

    @inline(never)
    private mutating func grow() {
        let larger = max(4, capacity * 2)
        let memory = UnsafeMutablePointer<PendingRequest>.allocate(capacity: larger)
        if let ring {
            for index in 0..<count { (memory + index).initialize(to: ring[(head + index) & (capacity - 1)]) }
            ring.deallocate()
        }
        ring = memory
        capacity = larger
        head = 0
    }
}
