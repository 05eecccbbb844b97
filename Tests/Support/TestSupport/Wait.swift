/// Polls until a condition holds.
///
/// - Throws: `TestError` with the description of the event, once the limit has passed.
package func wait(
    for event: String,
    atMost limit: Duration = .seconds(60),
    until condition: () throws -> Bool
) async throws {
    let deadline = ContinuousClock.now + limit
    while try !condition() {
        guard ContinuousClock.now < deadline else {
            throw TestError("waited \(limit) without success for \(event)")
        }
        try await Task.sleep(for: .milliseconds(50))
    }
}
