import Lab
import TestSupport

/// A cluster with faults, and what is known about it from before.
struct BrokenLab: Sendable {
    let stage: Stage
    let view: View
    let proof: ClusterProof
    let witness: KeyWitness
    let unreadableBefore: Int

    /// Injects the faults into a new lab, runs the body, and removes the lab.
    static func with<Result: Sendable>(
        _ faults: [LabFault],
        _ settings: StageSettings,
        _ body: @escaping @Sendable (BrokenLab) async throws -> Result
    ) async throws -> Result {
        var settings = settings
        settings.configLines.append(LabClients.userLine)
        if let wanted = faults.compactMap(\.server).first, faults.count == 1 {
            guard let server = settings.server(wanted) else {
                throw TestError("needs a server \(wanted)…, see --servers")
            }
            settings.server = server
        }
        let stage = try Stage(settings)
        defer { stage.remove() }
        let settleSeconds = faults.map(\.settleSeconds).max() ?? 0
        let query = faults.map(\.query).first { !$0.isAnybody } ?? .anybody
        return try await stage.withLab { [databases = settings.databases] lab in
            let scene = try await within(.seconds(150 + settleSeconds)) {
                let cluster = await LabCluster.read(lab)
                let witness = try KeyWitness(lab, databases: databases)
                try await Task.sleep(for: .milliseconds(500))
                var proof = ClusterProof(lab, query)
                proof.noteHealthy()
                let places = faults.flatMap { $0.subject(in: cluster).nodes }
                for fault in faults { try await fault.inject(into: await LabCluster.read(lab)) }
                try await Task.sleep(for: .seconds(settleSeconds))
                proof.noteBroken()
                return BrokenLab(
                    stage: stage,
                    view: View(lab: lab, cluster: cluster, query: query, avoid: Set(places)),
                    proof: proof,
                    witness: witness,
                    unreadableBefore: witness.unreadable()
                )
            }
            return try await body(scene)
        }
    }
}
