package import ClusterModel

/// The clock of a node (TIME) compared with that of the host that the scan ran on.
package struct ClockFact: Fact {
    static let filledBy: [CollectorName] = [.connect]
    static let columnNames: ColumnNames = [
        \.skewMilliseconds: "skew_ms",
        \.uncertaintyMilliseconds: "uncertainty_ms",
    ]

    /// Address of the node.
    package var node: NodeName
    /// Unix time of the node when it responded.
    package var unixSeconds: Int
    /// How far it is ahead of this host's clock, milliseconds; negative if behind.
    package var skewMilliseconds: Int
    /// Margin of error of the skew, due to the reply's transit time.
    package var uncertaintyMilliseconds: Int
}
