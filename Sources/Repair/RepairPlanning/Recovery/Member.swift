import ClusterModel
import Examination
import Localization
import Nodes

/// A server known to the reachable nodes, with any evidence that it is still running.
struct Member: Equatable {
    /// Its entry in CLUSTER NODES; nil outside of a cluster.
    var line: ClusterNode?
    /// Nil if the cluster no longer has an address for it.
    var address: String?
    /// Why it can't be gone, as a sentence.
    var signOfLife: String?

    var name: String { address ?? line?.id.text ?? "" }

    func matches(name: String) -> Bool { name == address || name.count >= 8 && line?.id.text.hasPrefix(name) == true }

    static func all(in examination: Examination) -> [Member] {
        let language = examination.language
        let answers = language.localized("it answers. Stop it first, or leave it out.")
        func heard(by node: String?) -> String? {
            node.map {
                language.localized("\($0) still hears from it. If it has only just died, try again in a moment.")
            }
        }
        // A frozen server accepts connections, and a port forward closes them: neither is a reply.
        let silence: [NodeState] = [.refused, .timedOut, .unreachable, .unresolvable, .unresponsive, .closed]
        let nodes = examination.sample.nodes
        let formed = examination.clusterMembers
        guard !formed.isEmpty else {
            return nodes.map { node in
                let sign =
                    silence.contains(node.state) ? heard(by: nodes.first { $0.hears(node.endpoint) }?.name) : answers
                return Member(address: node.name, signOfLife: sign)
            }
        }
        let ids = Set(nodes.compactMap(\.id))
        let refusing = Set(nodes.filter { $0.id == nil && !silence.contains($0.state) }.map(\.endpoint))
        var seen: Set<NodeID> = []
        // A few views suffice: members that only some nodes list are rare, and reading all views is quadratic.
        let lines = formed.prefix(16).flatMap { $0.nodes?.nodes ?? [] }
        return lines.filter { !$0.flags.contains(.handshake) && seen.insert($0.id).inserted }.map { line in
            let isAlive = ids.contains(line.id) || line.endpoint.map(refusing.contains) == true
            let sign = isAlive ? answers : heard(by: formed.first { $0.hasBusLink(to: line.id) }?.name)
            return Member(line: line, address: line.endpoint?.description, signOfLife: sign)
        }.sorted { $0.name < $1.name }
    }
}

extension NodeSample {
    /// Whether it has recently heard from a server outside of a cluster.
    ///
    /// The link status is not enough: a link to a dead machine stays up for a minute.
    fileprivate func hears(_ other: Endpoint) -> Bool {
        func isOther(_ address: Endpoint?) -> Bool { address?.advertised(by: endpoint) == other }
        if let sentinel {
            return sentinel.masters.flatMap { [$0.line] + $0.replicas + $0.sentinels }.contains {
                isOther($0.endpoint) && !$0.hasFlag("s_down") && !$0.hasFlag("disconnected")
            }
        }
        guard let link = info.flatMap({ ReplicationInfo($0) }) else { return false }
        let master = link.masterHost.flatMap { host in link.masterPort.map { Endpoint(host: host, port: $0) } }
        // A master pings every ten seconds, and a replica acknowledges every second.
        return isOther(master) && link.linkStatus == .up && link.lastIOSeconds ?? 0 < 15
            || link.replicas.contains { isOther(Endpoint(host: $0.ip, port: $0.port)) && $0.lag ?? 0 < 5 }
    }
}
