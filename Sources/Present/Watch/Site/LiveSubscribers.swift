import Foundation
import Platform
import Reports
import Synchronization

/// The open live pages, which receive each round as a server-sent event.
final class LiveSubscribers: Sendable {
    private struct Subscriber {
        let topic: String
        let continuation: AsyncStream<Data>.Continuation
    }

    private struct State {
        var subscribers: [Int: Subscriber] = [:]
        var lastID = 0
    }

    private static let heartbeatInterval: Duration = .seconds(15)
    private static let maxSubscribers = 64
    private static let maxBufferedMessages = 4
    private static let failureWarning = "the live page can't be updated"

    private let state = Mutex(State())
    private let clock: any MonotonicClock

    init(clock: any MonotonicClock) {
        self.clock = clock
    }

    /// Returns the stream of a new subscriber; nil if there are too many subscribers.
    ///
    /// - Parameter currentValue: returns the first value to send, or nil before the first scan.
    func subscribe(to topic: String, currentValue: () throws -> (any Encodable)?) -> AsyncStream<Data>? {
        let (stream, continuation) = AsyncStream<Data>.makeStream(
            bufferingPolicy: .bufferingNewest(Self.maxBufferedMessages)
        )
        guard let id = add(Subscriber(topic: topic, continuation: continuation)) else { return nil }

        let firstMessage: Data? = withWarningOnFailure(Self.failureWarning) {
            guard let value = try currentValue() else { return nil }
            return try Self.message(value)
        }
        continuation.yield(firstMessage ?? Self.comment("waiting for the first scan"))

        // A disconnected client is detected only on a write, so a comment is sent at regular intervals.
        let heartbeat = Task { [clock] in
            while await clock.wait(for: Self.heartbeatInterval) {
                continuation.yield(Self.comment("still here"))
            }
        }
        continuation.onTermination = { [weak self] _ in
            heartbeat.cancel()
            self?.remove(id)
        }
        return stream
    }

    /// Sends a value to the subscribers of a topic; the value is computed only if there are any.
    func publish(to topic: String, value: () throws -> some Encodable) {
        let recipients = state.withLock { state in state.subscribers.values.filter { $0.topic == topic } }
        guard !recipients.isEmpty else { return }
        do {
            let message = try Self.message(value())
            for recipient in recipients { recipient.continuation.yield(message) }
        } catch {
            Warnings.report(Self.failureWarning, error: error)
        }
    }

    /// Returns the ID of the subscriber; nil if there are too many subscribers.
    private func add(_ subscriber: Subscriber) -> Int? {
        state.withLock { state in
            guard state.subscribers.count < Self.maxSubscribers else { return nil }
            state.lastID += 1
            state.subscribers[state.lastID] = subscriber
            return state.lastID
        }
    }

    private func remove(_ id: Int) { state.withLock { $0.subscribers[id] = nil } }

    /// A server-sent event with the value as JSON; the line has its own newline, and an empty line ends the event.
    private static func message(_ value: some Encodable) throws -> Data {
        let line = try JSONText.line(value)
        return Data("data: ".utf8) + line + Data("\n".utf8)
    }

    /// A message that browsers ignore.
    private static func comment(_ text: String) -> Data { Data(": \(text)\n\n".utf8) }
}
