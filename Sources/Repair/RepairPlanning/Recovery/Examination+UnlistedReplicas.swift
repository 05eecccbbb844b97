package import ClusterModel
import ConfigFiles
import Derivations
package import Examination
import Facts
import Hosts
import Platform
import Samples

extension Examination {
    /// The settings whose relative paths a server resolves in its data directory.
    private static let pathSettings = [
        "aclfile", "tls-cert-file", "tls-key-file", "tls-client-cert-file", "tls-client-key-file", "tls-ca-cert-file",
        "tls-ca-cert-dir", "tls-dh-params-file",
    ]

    /// Whether a stopped server was a master whose replicas neither a cluster nor a Sentinel lists.
    package func mayHaveUnlistedReplicas(_ node: NodeName) -> Bool {
        guard isOutsideCluster, let config = hosts.config(ofStopped: node), config.clusterEnabled != true,
            !isSentinel(node), !copies.sentinels.contains(where: { $0.members.contains(node) }),
            let endpoint = node.endpoint, endpoint.port != 0
        else { return false }
        return copies[node].master == nil || copies[node].wasReplaced
    }

    /// The replicas for which the start of a master waits, each with that master.
    ///
    /// The master's log names them, they may have writes that its files lack, and their data could not be examined. One
    /// that responds is left out, because it connects to the stand-in before the start.
    var awaitedReplicas: [NodeName: NodeName] {
        guard kind == .live, isOutsideCluster, !absentMembers.isEmpty else { return [:] }
        let copies = copies
        let responding = Set(sample.guessedServers.map { NodeName($0.address) })
        var awaited: [NodeName: NodeName] = [:]
        for master in copies.all where !master.replicasAhead.isEmpty && !master.wasReplaced {
            guard mayHaveUnlistedReplicas(master.node) else { continue }
            for replica in master.replicasAhead where copies[replica].place == .unknown {
                if !responding.contains(replica), member(replica) == nil { awaited[replica] = master.node }
            }
        }
        return awaited
    }

    /// The options with which a stopped server finds the files of its config from another directory.
    package func absolutePathOptions(of node: NodeName) -> [String] {
        guard let config = hosts.config(ofStopped: node), let directory = hosts.stoppedServer(named: node)?.directory
        else { return [] }
        return Self.pathSettings.flatMap { name in
            config.text(name).map { ["--\(name)", FilePath.absolute($0, in: directory)] } ?? []
        }
    }
}
