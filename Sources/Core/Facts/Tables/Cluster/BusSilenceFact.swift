package import ClusterModel

/// A ping on the cluster bus that has waited for its pong for a second or longer.
package struct BusSilenceFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]
    static let columnNames: ColumnNames = [
        \.pingAgeMilliseconds: "ping_age_ms",
        \.pongAgeMilliseconds: "pong_age_ms",
    ]

    /// Node that sent the ping.
    package var observer: NodeName
    /// Node that has not replied.
    package var node: NodeName
    /// Age of the unanswered ping, by the observer's clock.
    package var pingAgeMilliseconds: Int
    /// Age of the last pong, rounded to the second by the server.
    package var pongAgeMilliseconds: Int?
    /// 1 if the ping is older than three node timeouts and than five seconds, so any failover has had time to finish.
    package var lasting: Bool?
}
