import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Rules

/// Resolves a duplicate announced address by resetting it on the node that is actually at another address.
struct ResetAnnouncedAddress: Procedure {
    static let name = "reset-announced-address"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [["id", "other_id"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        var result = ProcedureResult()
        // The row names nodes by their announced address, which both share: the IDs tell them apart.
        let ids = [finding.row["id"]?.text, finding.row["other_id"]?.text].compactMap { $0.flatMap { NodeID($0) } }
        for node in examination.deployment.queried where node.id.map(ids.contains) == true {
            guard let advertised = node.view?.myself?.endpoint else { continue }
            if advertised.port != node.endpoint.port {
                withdraw("cluster-announce-port", empty: "0", node: node, for: finding, result: &result)
            }
            if advertised.host != node.endpoint.host {
                withdraw("cluster-announce-ip", empty: "", node: node, for: finding, result: &result)
            }
        }
        return result
    }

    private func withdraw(
        _ name: String,
        empty: String,
        node: Server,
        for finding: Finding,
        result: inout ProcedureResult
    ) {
        guard let value = node[name], value != empty else { return }
        var step = RepairStep(
            finding,
            on: node,
            title: "announce the node's actual address and ports",
            set: name,
            to: empty
        )
        step.verification.resolutionTimeout = .seconds(20)
        let keep = RepairStep.persist(for: finding, on: node)
        result.steps += [step, keep]
    }
}
