import Foundation
import History
import Platform
import Reports
import RuleFormat
import UserText

/// Sends firing and resolved alerts to an Alertmanager (API v2); routing, grouping and silences are its job.
///
/// A cause is one alert, and its consequences raise none. The labels stay the same for as long as a problem lasts, so
/// each update is the same alert. Only another severity makes a new one, and the old one then expires.
package actor Alertmanager {
    private struct Alert: Encodable {
        let labels: [String: String]
        let annotations: [String: String]
        let startsAt: Date
        let endsAt: Date
    }

    /// Alertmanager resolves an alert that is not resent in time.
    private static let resendInterval: TimeInterval = 60
    private static let lifetime: TimeInterval = 300

    private let client: HTTPClient
    private let cluster: String
    /// Called with error messages.
    private let reportFailure: @Sendable (String) -> Void
    private let began = Date.now
    private var open: [String: Episode] = [:]
    private var resolved: [String: Episode] = [:]
    /// Findings that the Alertmanager considers open.
    private var reported: Set<String> = []
    private var lastSent = Date.distantPast
    /// Whether there are unsent updates.
    private var hasUnsentUpdates = false
    private var isSending = false
    private var failure: String?

    /// - Parameter url: as in `http://127.0.0.1:9093`.
    package init(_ url: String, cluster: String, reportFailure: @escaping @Sendable (String) -> Void) throws {
        client = try HTTPClient(url, path: "/api/v2/alerts")
        self.cluster = cluster
        self.reportFailure = reportFailure
    }

    /// Updates the alerts from a round, and sends them if they changed or are due to be resent.
    ///
    /// A failed delivery is retried after the next round.
    package func consume(_ round: Watch.Round) async {
        let now = Dictionary(round.open.map { ($0.finding, $0) }) { first, _ in first }
        let hasChanged =
            now.mapValues(\.severity) != open.mapValues(\.severity)
            || now.mapValues(\.measurement) != open.mapValues(\.measurement)
        for (id, episode) in open where now[id] == nil {
            resolved[id] = episode
            resolved[id]?.closed = round.time
        }
        for episode in round.ended { resolved[episode.finding] = episode }
        for id in now.keys { resolved[id] = nil }
        open = now
        if hasChanged || !round.ended.isEmpty { hasUnsentUpdates = true }
        guard !isSending else { return }
        isSending = true
        // Alertmanager expires alerts that are not resent; infrequent scans need a longer lifetime.
        let lifetime = max(Self.lifetime, round.pause / .seconds(1) * 4)
        let isDue = !open.isEmpty && round.time.timeIntervalSince(lastSent) >= Self.resendInterval
        if hasUnsentUpdates || isDue { await send(round.time, lifetime: lifetime) }
        isSending = false
    }

    private func send(_ now: Date, lifetime: TimeInterval) async {
        // A problem that came and went between two scans is also sent: as firing now, as resolved next time.
        let unreported = resolved.filter { !reported.contains($0.key) && $0.value.opened >= began }
        let done = resolved.filter { unreported[$0.key] == nil }
        let running = Array(open.values) + unreported.values
        let alerts =
            running.map { alert($0, end: now + lifetime) }
            + done.values.map { alert($0, end: $0.closed ?? now) }
        hasUnsentUpdates = false
        do {
            try await client.post(try JSONText.line(alerts))
            lastSent = now
            reported = Set(running.map(\.finding))
            resolved = resolved.filter { done[$0.key] != $0.value }
            if !resolved.isEmpty { hasUnsentUpdates = true }
            failure = nil
        } catch {
            hasUnsentUpdates = true
            // Retry after the next scan; report the same error only once.
            if failure != "\(error)" { reportFailure("Alertmanager is not accepting alerts: \(error)") }
            failure = "\(error)"
        }
    }

    private func alert(_ episode: Episode, end: Date) -> Alert {
        var labels = [
            "alertname": Self.name(episode.rule), "cluster": cluster, "rule": episode.rule,
            "severity": episode.severity.rawValue, "finding": episode.finding,
        ]
        if let node = episode.nodes.first { labels["node"] = Self.bounded(node) }
        var annotations = ["summary": Self.bounded(episode.message), "description": Self.bounded(episode.impact)]
        if !episode.isAboutWatch { annotations["more"] = "rcdoctor explain \(episode.rule)" }
        if let remedy = episode.remedy { annotations["next"] = Self.bounded(remedy) }
        if let measurement = episode.measurement {
            annotations["measured"] = Self.bounded(measurement.text)
            annotations["measured_at"] = measurement.time.formatted(.iso8601)
        }
        return Alert(labels: labels, annotations: annotations, startsAt: episode.opened, endsAt: end)
    }

    /// `replication/link-down` is `ReplicationLinkDown`, as alerts are usually named.
    private static func name(_ rule: String) -> String {
        rule.split { $0 == "/" || $0 == "-" }.map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined()
    }

    private static func bounded(_ text: String) -> String {
        let text = text.printableLines
        return text.count > 1000 ? "\(text.prefix(1000))…" : text
    }
}
