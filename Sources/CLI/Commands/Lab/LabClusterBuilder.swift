import ClusterModel
import Examination
import Foundation
import Nodes
import RepairExecution
import RepairPlanning
import RuleLoading

/// Forms a cluster from the lab's six empty servers, by the same procedure that `rcdoctor fix` uses on any cluster.
struct LabClusterBuilder {
    let nodes: [Endpoint]

    func form() async throws {
        let access = ClusterAccess()
        let examine = { @Sendable [nodes] in
            try await RuleBook().examiner.examine(Sources(seeds: nodes, access: access))
        }
        let examination = try await examine()
        let plan = RepairPlanner.plan(examination, only: Selection(rule: "topology/cluster-not-formed"))
        guard !plan.steps.isEmpty else {
            let reason = plan.advice.first?.text
            throw ClusterCreationError(reason ?? "the nodes are not empty cluster nodes. See rcdoctor lab status")
        }
        // Forming a practice cluster is never undone, so its journal is kept only if it fails.
        let directory = FileManager.default.temporaryDirectory.appending(path: "rcdoctor-lab-\(UUID().uuidString)")
        let journal = try Journal(in: directory, targets: examination.targets, tool: Version.text)
        let repair = RepairLoop(access: access, journal: journal, options: RepairOptions()) { _ in try await examine() }
        let complete = try await repair.run(plan, from: examination, scope: .exactPlan) { event in
            if case .failed = event { LabConsole.progress(StepText.line(event, unicode: false)) }
        }
        guard complete else {
            throw ClusterCreationError("the cluster was not created. See the journal \(journal.path)")
        }
        try? FileManager.default.removeItem(at: directory)
    }
}

private struct ClusterCreationError: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) {
        self.description = description
    }
}
