import ClusterModel
package import Examination
package import Foundation
package import Nodes
import Samples

/// The two locks under which running servers are changed: a `LocalLock` and a `ClusterLock`.
package struct RepairLocks: ~Copyable {
    private let local: LocalLock
    private let cluster: ClusterLock

    /// Takes both locks, and throws if another repair holds either of them.
    package static func acquire(for examination: Examination, access: ClusterAccess, stateDirectory: URL) async throws
        -> RepairLocks
    {
        let members = examination.sample.nodes.compactMap(\.id?.text)
        let local = try LocalLock.acquire(cluster: members, in: stateDirectory.appending(path: "locks"))
        let cluster = try await ClusterLock.acquire(access: access, examination: examination)
        return RepairLocks(local: local, cluster: cluster)
    }

    /// Starts work whose commands are refused once the cluster lock is lost.
    package func start(_ work: @escaping @Sendable () async throws -> Bool) -> Task<Bool, any Error> {
        ClusterLock.$current.withValue(cluster) { Task { try await work() } }
    }

    package consuming func release() async { await cluster.release() }
}
