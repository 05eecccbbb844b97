package import Facts

/// What the nodes have shown on behalf of one application.
package struct ClientSample: Sendable {
    package var permissions: [UserPermissionFact] = []
    package var load = LoadSample()

    package init() {}
}

/// A measurement of stalls and load.
package struct LoadSample: Sendable {
    package var pings: [PingSeriesFact] = []
    package var shares: [LoadShareFact] = []
    package var growth: [GrowthFact] = []
    package var gaps: [MeasurementGapFact] = []
    package var queues: [QueueFact] = []

    package init() {}
}
