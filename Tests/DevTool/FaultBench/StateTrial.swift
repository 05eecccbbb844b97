import ClusterModel
import Lab

/// An unusual but healthy state, for which no error may be reported.
struct OddState: Sendable {
    let name: String
    let summary: String
    /// Puts the cluster into this state, and returns any background work to cancel after the scan.
    let enter: @Sendable (LabCluster) async throws -> Task<Void, any Error>?

    init(
        _ name: String,
        _ summary: String,
        _ enter: @escaping @Sendable (LabCluster) async throws -> Task<Void, any Error>?
    ) {
        self.name = name
        self.summary = summary
        self.enter = enter
    }
}

/// One odd state, entered and scanned.
struct StateTrial: Codable, Sendable {
    let name: String
    let summary: String
    let conditions: TrialConditions
    /// Findings of severity error or critical: there should be none.
    var alarms: [String] = []
    /// Warnings and notices.
    var remarks: [String] = []
    var failure: String?

    var isSilent: Bool { alarms.isEmpty && failure == nil }

    static func run(_ state: OddState, _ settings: StageSettings) async -> StateTrial {
        var trial = StateTrial(name: state.name, summary: state.summary, conditions: settings.conditions)
        do {
            let stage = try Stage(settings)
            defer { stage.remove() }
            let findings = try await within(.seconds(150)) {
                try await stage.withLab { lab in
                    let cluster = await LabCluster.read(lab)
                    // Some states remove replicas from the cluster.
                    let replicas = Set(cluster.replicas.map(\.endpoint.description))
                    let view = View(lab: lab, cluster: cluster, query: .anybody, avoid: replicas)
                    let work = try await state.enter(cluster)
                    defer { work?.cancel() }
                    return try await stage.scan(view).findings.map { (rule: $0.rule, isSerious: $0.isSerious) }
                }
            }
            trial.alarms = Set(findings.filter(\.isSerious).map(\.rule)).sorted()
            trial.remarks = Set(findings.filter { !$0.isSerious }.map(\.rule)).sorted()
        } catch {
            trial.failure = "\(error)"
        }
        return trial
    }

    var line: String {
        let verdict =
            failure.map { "NOT TRIED: \($0)" }
            ?? (alarms.isEmpty ? "silent" : "ALARM \(alarms.joined(separator: ", "))")
        return "\(name) (\(conditions.text)): \(verdict)"
            + (remarks.isEmpty ? "" : "; remarks: \(remarks.joined(separator: ", "))")
    }
}
