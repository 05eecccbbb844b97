import Keyspace

/// Passes the selected requests of a capture to its output while the capture is read, in bounded memory.
///
/// Requests are listed in the order in which they were sent. A request that waits for more than a second may be
/// overtaken by later ones, and is then listed when its outcome is known.
package final class RequestListing {
    /// Identifies a request between `begin` and `finish`.
    typealias Number = UInt32

    /// Numbers of requests.
    package struct Counts: Sendable {
        package fileprivate(set) var examined = 0
        package fileprivate(set) var listed = 0
        /// Not selected by their key, but with further keys that were too long to keep or were not captured.
        package fileprivate(set) var unchecked = 0
    }

    private struct Entry {
        var request: ListedRequest
        var isFinished = false
    }

    /// Nanoseconds for which an unfinished request holds back the later ones.
    private static let holdTime: UInt64 = 1_000_000_000
    private static let holdLimit = 50_000
    /// The output gets a batch after this many requests or, from a live input, after this many nanoseconds.
    private static let batchSize = 1024
    private static let batchTime: UInt64 = 100_000_000

    let selection: RequestSelection
    /// Whether the packets arrive while they are captured, so that the output should not wait for a full batch.
    var isLive = false
    package private(set) var counts = Counts()

    private let output: ([ListedRequest]) -> Void
    /// The window of the selection; nil before the first packet.
    private var times: Range<UInt64>?
    private var held: [Entry] = []
    private var firstHeld: Number = 0
    /// Requests that are no longer held, and are still waiting.
    private var delayed: [Number: ListedRequest] = [:]
    private var batch: [ListedRequest] = []
    private var nextReleaseCount = batchSize
    private var lastReleaseTime: UInt64 = 0

    package init(_ selection: RequestSelection, output: @escaping ([ListedRequest]) -> Void) {
        self.selection = selection
        self.output = output
    }

    /// Adds a request that was just sent; returns nil if it is not selected.
    ///
    /// - Parameter keys: evaluated only if the listing needs the keys.
    func begin(_ request: consuming ListedRequest, keys: () -> RequestKeys) -> Number? {
        counts.examined += 1
        guard times?.contains(request.time) != false, selection.selects(command: request.command) else { return nil }
        if selection.showsKeys {
            let keys = keys()
            let key = keys.names.first { selection.selects(key: $0) }
            guard key != nil || selection.selects(keylessCommand: request.command) else {
                if keys.names.count < keys.count { counts.unchecked += 1 }
                return nil
            }
            request.key = key.map { KeyName($0).description }
            request.keyCount = keys.count
        }
        held.append(Entry(request: request))
        return firstHeld &+ Number(held.count - 1)
    }

    /// Sets the outcome of a request; has no effect if the request is not in the listing.
    ///
    /// - Parameter end: when the reply, or the end of the connection or capture, was seen.
    func finish(_ pending: PendingRequest, outcome: ListedRequest.Outcome, replyBytes: Int?, at end: UInt64?) {
        guard let number = pending.listingNumber else { return }
        func complete(_ request: inout ListedRequest) {
            request.time = pending.time
            request.frame = Int(pending.frame)
            request.requestBytes = Int(pending.size)
            request.isBlocking = pending.blocksByDesign
            request.replyBytes = replyBytes
            request.wait = end.map { $0 > pending.time ? $0 - pending.time : 0 }
            request.outcome = outcome
        }
        let index = Int(number &- firstHeld)
        if index < held.count {
            complete(&held[index].request)
            held[index].isFinished = true
        } else if var request = delayed.removeValue(forKey: number) {
            complete(&request)
            if selection.selects(finished: request) { batch.append(request) }
        }
    }

    /// Called with the time of each packet, before the packet is processed.
    func advance(to time: UInt64) {
        if times == nil { times = selection.window.times(captureStart: time) }
        guard held.count >= nextReleaseCount || isLive && time &- lastReleaseTime >= Self.batchTime else { return }
        lastReleaseTime = time
        release(delayingBefore: time - min(time, Self.holdTime))
    }

    /// Lists every finished request; called when the input is idle or has ended.
    func flush() { release(delayingBefore: .max) }

    /// Lists the finished requests up to the first unfinished one that was sent at `limit` or later.
    private func release(delayingBefore limit: UInt64) {
        var count = 0
        for entry in held {
            if entry.isFinished {
                if selection.selects(finished: entry.request) { batch.append(entry.request) }
            } else if entry.request.time < limit || held.count - count > Self.holdLimit {
                delayed[firstHeld &+ Number(count)] = entry.request
            } else {
                break
            }
            count += 1
        }
        held.removeFirst(count)
        firstHeld &+= Number(count)
        nextReleaseCount = held.count + Self.batchSize
        guard !batch.isEmpty else { return }
        counts.listed += batch.count
        output(batch)
        batch = []
        batch.reserveCapacity(Self.batchSize)
    }
}
