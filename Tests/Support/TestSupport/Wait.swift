/// Polls until a condition holds; the default limit allows for a busy host.
///
/// A server that closes the connection, as in a Sentinel failover, is polled again.
///
/// - Parameter condition: may throw ``NotYetError`` instead of returning false.
/// - Throws: `TestError` with the description of the event, once the limit has passed.
package func wait(
    for event: String,
    atMost limit: Duration = .seconds(180),
    every interval: Duration = .milliseconds(50),
    until condition: () async throws -> Bool
) async throws {
    let deadline = ContinuousClock.now + limit
    while true {
        let isLastAttempt = ContinuousClock.now >= deadline
        var detail = ""
        do {
            if try await condition() { return }
        } catch let error where error is NotYetError || error is ConnectionClosedError {
            detail = ":\n\(error)"
        }
        if isLastAttempt { throw TestError("waited \(limit) without success for \(event)\(detail)") }
        try await Task.sleep(for: interval)
    }
}

/// The state that does not meet the condition of a wait yet, for the message of a failure.
package struct NotYetError: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}
