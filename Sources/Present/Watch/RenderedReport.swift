import Reports
import Synchronization

/// What a watch serves of one report, rendered on first use: many rounds and requests share it.
final class RenderedReport: Sendable {
    private let report: Report
    private let cachedParts = Mutex<[String: String]?>(nil)
    private let cachedMetrics = Mutex<MetricPage?>(nil)

    init(_ report: Report) {
        self.report = report
    }

    /// Returns the HTML fragments, keyed by element id.
    func parts() throws -> [String: String] {
        if let parts = cachedParts.withLock({ $0 }) { return parts }
        let parts = try HTMLReport(report).parts
        cachedParts.withLock { $0 = parts }
        return parts
    }

    /// - Parameter labels: those of the cluster, the same in each call.
    func metrics(labels: [MetricPage.Label]) -> MetricPage {
        if let page = cachedMetrics.withLock({ $0 }) { return page }
        var page = MetricPage(common: labels)
        PrometheusReport(report).write(to: &page)
        cachedMetrics.withLock { [page] in $0 = page }
        return page
    }
}
