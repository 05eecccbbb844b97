import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate

/// Makes nodes announce the bus port on which they still listen after CONFIG SET tls-cluster.
///
/// The setting is not persisted, because a restart opens the other port.
struct AnnounceBusPort: Procedure {
    static let name = "announce-bus-port"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [[]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        let setting = "cluster-announce-bus-port"
        let unreachable = Set(deployment.scan.probes.filter { $0.kind == .busPort && !$0.ok }.map(\.node))
        var settings = [RepairStep]()
        var meetings = [RepairStep]()
        for node in deployment.clusterMembers where unreachable.contains(node.name) {
            guard let id = node.id, let port = node.listeningBusPort, port != node.busEndpoint?.port,
                node[setting] == "0"
            else { continue }
            settings.append(
                RepairStep(finding, on: node, title: "announce the actual bus port", set: setting, to: String(port))
            )
            // Two nodes that have the wrong port for each other can't exchange the right one.
            for peer in deployment.clusterMembers {
                guard let line = peer.view?[id], line.busPort != port, let address = line.endpoint else { continue }
                let target = deployment.peerAddress(address, of: node, for: peer.name, purpose: .membership)
                let action = Action.meet(target, busPort: port)
                meetings.append(RepairStep(finding, on: peer.name, title: "reconnect to \(node.name)", action: action))
            }
        }
        // A node that still announced the wrong port would spread it over each restored link.
        var steps = settings + meetings
        if !steps.isEmpty { steps[steps.count - 1].verification.resolutionTimeout = .seconds(15) }
        return ProcedureResult(steps: steps)
    }
}
