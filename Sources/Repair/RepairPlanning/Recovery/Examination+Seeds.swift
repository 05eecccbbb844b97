package import ClusterModel
import Deployment
package import Examination

extension Examination {
    /// The seeds for the scans during a repair.
    ///
    /// These are the given seeds that are not permanently lost, or any one server if all of them are lost, followed by
    /// the cluster nodes that know no other node.
    package func seedsForRescans(from seeds: [Endpoint]) -> [Endpoint] {
        var usableSeeds = seeds
        if let lost { usableSeeds.removeAll { lost.contains(NodeName($0)) } }
        if usableSeeds.isEmpty, let server = deployment.servers.first { usableSeeds = [server.endpoint] }
        // A scan may find a lone node only through its old ID, which a CLUSTER FORGET of the repair may remove.
        let loneNodes = deployment.queried.filter { $0.isExamined && $0.isLoneNode }
        return usableSeeds + loneNodes.map(\.endpoint).filter { !usableSeeds.contains($0) }
    }
}
