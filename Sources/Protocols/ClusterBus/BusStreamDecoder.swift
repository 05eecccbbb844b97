/// Splits one direction of a bus connection into messages, however the bytes are chunked.
///
///     var decoder = BusStreamDecoder()
///     decoder.feed(segment) { message in … }   // the message lies in the segment itself where it can
///     decoder.hole(count) { message in … }     // bytes that the capture lacks
///
/// It accepts arbitrary bytes. After losing sync it searches for the next message, and accepts one only if its fields
/// are plausible and another message follows (or the input ends there). It buffers at most one message, and only its
/// first ``maxKeptBytes`` bytes: the rest is counted, not stored.
///
/// Source: `clusterMsg` in `cluster.h`; see ``BusLayout``. Lengths are bytes. Nothing throws: damage shows in
/// ``counters``.
package struct BusStreamDecoder: Sendable {
    /// How much of a message is kept at most, in bytes: a heartbeat with 1000 entries has 106,256.
    package static let maxKeptBytes = 128 << 10
    /// The minimum bytes copied at a time to complete a message, so that a hostile stream can't force many small
    /// copies.
    private static let minCopySize = 4096

    package internal(set) var counters = BusStreamCounters()
    /// Whether the decoder knows where the next message starts.
    package internal(set) var isInSync = true
    /// Bytes of the current message that are still to come and need not be looked at.
    var bytesToSkip = 0
    /// The start of an incomplete message.
    private var pending: [UInt8] = []
    /// The length that `pending` must reach before decoding can continue.
    var needed = 0

    package init() {}

    /// Buffered bytes; at most slightly more than ``maxKeptBytes``.
    package var pendingBytes: Int { pending.count }

    /// Consumes the next bytes of the stream and delivers each message that they complete.
    package mutating func feed(_ chunk: UnsafeRawBufferPointer, body: (BusMessageView) -> Void) {
        var rest = chunk
        while !pending.isEmpty {
            guard !rest.isEmpty else { return }
            let added = min(rest.count, max(needed - pending.count, Self.minCopySize))
            pending.append(contentsOf: rest.slice(0, length: added))
            rest = rest.slice(added, length: rest.count)
            let held = pending
            let used = held.withUnsafeBytes { scan($0, body: body) }
            let left = held.count - used
            if left <= added {
                // All that is left came with this chunk: continue there, without copies.
                pending.removeAll(keepingCapacity: pending.capacity <= Self.minCopySize)
                rest = chunk.slice(chunk.count - rest.count - left, length: chunk.count)
                break
            } else if used > 0 {
                pending = Array(held[used...])
            }
        }
        let used = scan(rest, body: body)
        if used < rest.count { pending.append(contentsOf: rest.slice(used, length: rest.count)) }
    }

    /// Skips bytes that are missing from the capture; `count` is nil if their number is unknown.
    ///
    /// A message whose start was seen is delivered truncated. If its length says where the next one starts, sync is
    /// kept.
    package mutating func hole(_ count: Int?, body: (BusMessageView) -> Void) {
        let held = pending
        pending = []
        if let length = held.withUnsafeBytes({ deliverTruncated($0, body: body) }) {
            bytesToSkip = length - held.count
            isInSync = true
        } else {
            counters.skippedBytes += held.count
        }
        if let count, bytesToSkip >= count, bytesToSkip > 0 {
            bytesToSkip -= count
        } else {
            bytesToSkip = 0
            isInSync = false
        }
    }

    /// Delivers a truncated message; returns its length, or nil if it is not a message.
    private mutating func deliverTruncated(_ bytes: UnsafeRawBufferPointer, body: (BusMessageView) -> Void) -> Int? {
        guard let envelope = BusEnvelope(bytes),
            isInSync || BusLength.evaluateCandidate(bytes, envelope: envelope) != .wrong,
            BusLength.evaluate(bytes, envelope: envelope) != .wrong
        else { return nil }
        deliver(bytes, body: body)
        return envelope.length
    }
}

// MARK: - Finding messages

extension BusStreamDecoder {
    /// What to do at a position in the stream.
    private enum Step {
        /// A message of which this many bytes are delivered.
        case message(Int)
        case skip(Int)
        /// At least this many bytes are needed to decide.
        case wait(Int)
    }

    /// Delivers all messages in the buffer; returns the bytes consumed.
    mutating func scan(_ window: UnsafeRawBufferPointer, body: (BusMessageView) -> Void) -> Int {
        var index = 0
        while index < window.count {
            if bytesToSkip > 0 {
                let passed = min(bytesToSkip, window.count - index)
                bytesToSkip -= passed
                index += passed
                continue
            }
            let rest = window.slice(index, length: window.count)
            switch isInSync ? next(rest) : search(rest) {
            case .message(let length):
                index += consume(rest.slice(0, length: length), body: body)
            case .skip(let count): index += count
            case .wait(let count):
                needed = count
                return index
            }
        }
        needed = 0
        return index
    }

    /// Delivers the retained part of a message; returns the bytes consumed.
    private mutating func consume(_ bytes: UnsafeRawBufferPointer, body: (BusMessageView) -> Void) -> Int {
        guard let message = deliver(bytes, body: body) else { return bytes.count }
        guard message.hasValidLength else {
            // Extensions that do not end where they should: somewhere in them the next message may start.
            isInSync = false
            return message.lengthWithoutExtensions
        }
        bytesToSkip = message.envelope.length - bytes.count
        return bytes.count
    }

    /// Delivers and counts a message.
    @discardableResult
    mutating func deliver(_ bytes: UnsafeRawBufferPointer, body: (BusMessageView) -> Void) -> BusMessageView? {
        guard let message = BusMessageView(bytes) else { return nil }
        counters.messages += 1
        if !message.isComplete { counters.truncated += 1 }
        if !message.hasValidLength { counters.wrongLengths += 1 }
        body(message)
        return message
    }

    /// Decodes where a message is expected.
    private mutating func next(_ bytes: UnsafeRawBufferPointer) -> Step {
        guard bytes.firstSignature(from: 0) == 0 else {
            counters.desyncs += 1
            isInSync = false
            return .skip(0)
        }
        guard let envelope = BusEnvelope(bytes) else { return .wait(BusEnvelope.size) }
        switch BusLength.evaluate(bytes, envelope: envelope) {
        case .needs(let count): return .wait(count)
        case .wrong:
            counters.wrongLengths += 1
            counters.desyncs += 1
            isInSync = false
            return skipSignature()
        case .fits:
            let kept = min(envelope.length, Self.maxKeptBytes)
            return bytes.count < kept ? .wait(kept) : .message(kept)
        }
    }

    /// Searches for a message from an arbitrary position.
    private mutating func search(_ bytes: UnsafeRawBufferPointer) -> Step {
        let start = bytes.firstSignature(from: 0)
        if start > 0 {
            counters.skippedBytes += start
            return .skip(start)
        }
        guard let envelope = BusEnvelope(bytes) else { return .wait(BusEnvelope.size) }
        switch BusLength.evaluateCandidate(bytes, envelope: envelope) {
        case .wrong: return skipSignature()
        case .needs(let count): return .wait(count)
        case .fits: break
        }
        // A published payload may contain a complete message, but can't fake that another follows. A message too long
        // to wait for is accepted, and sync is lost again if nothing follows it.
        let length = envelope.length
        if length + 4 <= Self.maxKeptBytes, bytes.count != length {
            guard bytes.count >= length + 4 else { return .wait(length + 4) }
            guard bytes.hasSignature(at: length) else { return skipSignature() }
        }
        counters.resyncs += 1
        isInSync = true
        return .skip(0)
    }

    /// Skips a signature that starts no message.
    private mutating func skipSignature() -> Step {
        counters.skippedBytes += 4
        return .skip(4)
    }
}
