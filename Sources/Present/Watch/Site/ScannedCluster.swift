import History

/// What the site keeps of one cluster, from its first round on.
struct ScannedCluster {
    let name: String
    /// The latest round.
    private(set) var round: Watch.Round
    /// The report of the latest examination; nil if that examination failed.
    private(set) var renderedReport: RenderedReport?
    private(set) var history: History?
    private(set) var scanCount = 0
    /// The number of scans in which no node responded.
    private(set) var failedScanCount = 0

    /// Creates a cluster with counts of zero; the caller passes the same round to `record` as well.
    init(name: String, round: Watch.Round) {
        self.name = name
        self.round = round
    }

    mutating func record(_ round: Watch.Round, history: History?) {
        self.round = round
        self.history = history
        // A poll repeats the last report, which is rendered already.
        if !round.isPoll { renderedReport = round.report.map(RenderedReport.init) }
        scanCount += 1
        if !round.hasAnswer { failedScanCount += 1 }
    }
}
