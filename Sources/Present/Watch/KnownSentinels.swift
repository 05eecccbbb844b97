import ClusterModel
import Diagnosis
import Examination
import Facts
import Foundation
import History
import Localization
import RuleFormat
import Rules
import Samples

/// The Sentinels that a watch has seen last.
///
/// Servers keep no record of their Sentinels, so no rule can report that all of them have stopped.
struct KnownSentinels: Sendable {
    private var addresses: [Endpoint] = []

    mutating func update(with sample: LiveSample) {
        let responding = sample.nodes.filter(\.isSentinel)
        if !responding.isEmpty { addresses = responding.sorted { $0.name < $1.name }.map(\.endpoint) }
    }

    /// The addresses to query; empty if the sample has any Sentinel, because that Sentinel lists the others.
    func missing(from sample: LiveSample) -> [Endpoint] { sample.nodes.contains(where: \.isSentinel) ? [] : addresses }

    /// Returns one problem if no Sentinel accepts connections, or else none.
    func detections(in examination: Examination, at time: Date, language: Language) -> [ProblemTracker.Detection] {
        let missing = missing(from: examination.sample)
        let nodes = examination.sample.nodes.filter { missing.contains($0.endpoint) }
        guard !nodes.isEmpty, nodes.allSatisfy(\.state.isSilent) else { return [] }
        let names = language.names(examination.diagnosis.labels[nodes.map(\.name).sorted()])
        let episode = Episode(
            finding: "0000000000000001",
            rule: "watch/no-sentinel",
            severity: .error,
            title: language.localized("No Sentinel responds"),
            message: language.localized("No Sentinel responds: \(names)"),
            impact: language.localized("Without Sentinels there is no failover, and clients can't look up the master."),
            nodes: [],
            remedy: language.localized("start the Sentinels. If you removed them on purpose, restart rcdoctor watch"),
            opened: time
        )
        return [ProblemTracker.Detection(episode)]
    }
}
