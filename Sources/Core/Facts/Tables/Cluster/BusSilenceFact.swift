/// A ping on the cluster bus that has waited for its pong for a second or longer.
package struct BusSilenceFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Node that sent the ping.
    package var observer: String
    /// Node that has not replied.
    package var node: String
    /// Age of the unanswered ping, by the observer's clock.
    package var pingAgeMilliseconds: Int  // ping_age_ms
    /// Age of the last pong, rounded to the second by the server.
    package var pongAgeMilliseconds: Int?  // pong_age_ms
}
