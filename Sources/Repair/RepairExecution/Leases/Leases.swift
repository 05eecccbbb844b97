package import ClusterModel
import Deployment
package import Examination
package import Nodes
import Platform

/// Reads and changes the leases by which a drain tells other commands that some nodes may be stopped at any moment.
package struct Leases: Sendable {
    package struct Reading: Sendable {
        package var leased: Set<NodeName> = []
        /// Those of `leased` for which a drain from another host or user has finished.
        package var leasedByOthers: Set<NodeName> = []
        /// The servers that have refused the query.
        package var refusing: Set<NodeName> = []
        /// The servers that have not replied.
        package var silent: Set<NodeName> = []
    }

    private let examination: Examination
    private let access: ClusterAccess
    private let marks: [LeaseMarks]

    package init(in examination: Examination, access: ClusterAccess) {
        self.examination = examination
        self.access = access
        let nodes = examination.deployment.queried.filter { $0.isExamined && $0.managedService == nil }
        let sentinels = nodes.filter(\.isSentinel)
        marks = nodes.filter { !$0.isSentinel }.flatMap { store in
            ([store] + sentinels).compactMap { node in
                guard let runID = node.runID, let storeRunID = store.runID else { return nil }
                return LeaseMarks(node: node.name, runID: runID, store: store.name, storeRunID: storeRunID)
            }
        }
    }

    /// The leases at the time of the scan; a server whose script cache was empty is not queried.
    package func asScanned() async -> Reading {
        let names = Set(examination.deployment.queried.filter(\.hasCachedScripts).map(\.name))
        return await read(marks.filter { names.contains($0.store) })
    }

    /// The current leases; call it under the `ClusterLock`.
    package func current() async -> Reading { await read(marks) }

    /// Leases or releases the running ones among these nodes; call it under the `ClusterLock`.
    ///
    /// - Parameter isOwned: see `LeaseMarks.setLeased`.
    /// - Returns: for each node that could not be changed, the reason.
    package func setLeased(_ isLeased: Bool, isOwned: Bool = false, nodes: [NodeName]) async -> [NodeName: RepairError]
    {
        let results = await onEachStore(marks.filter { nodes.contains($0.node) }) {
            marks,
            connections throws(RepairError) in
            try await marks.setLeased(isLeased, isOwned: isOwned, over: connections)
            return isLeased ? .leased : .free
        }
        var failures: [NodeName: RepairError] = [:]
        for (marks, result) in results {
            if case .failure(let error) = result { failures[marks.node] = error }
        }
        // One mark is enough for the lease of a Sentinel, but it ends only with the last one.
        for case (let marks, .success(.leased)) in results { failures[marks.node] = nil }
        return failures
    }

    private func read(_ marks: [LeaseMarks]) async -> Reading {
        var reading = Reading()
        let results = await onEachStore(marks) { marks, connections throws(RepairError) in
            try await marks.state(over: connections)
        }
        for (marks, result) in results {
            switch result {
            case .success(.free): break
            case .success(let state):
                reading.leased.insert(marks.node)
                if state == .leasedByOther { reading.leasedByOthers.insert(marks.node) }
            case .failure(.node(.queryFailed)): reading.refusing.insert(marks.store)
            case .failure: reading.silent.insert(marks.store)
            }
        }
        return reading
    }

    private func onEachStore(
        _ marks: [LeaseMarks],
        work: @escaping @Sendable (LeaseMarks, RepairConnections) async throws(RepairError) -> LeaseMarks.State
    ) async -> [(LeaseMarks, Result<LeaseMarks.State, RepairError>)] {
        guard !marks.isEmpty else { return [] }
        let connections = RepairConnections(access: access, examination: examination)
        var results: [(LeaseMarks, Result<LeaseMarks.State, RepairError>)] = []
        for start in stride(from: 0, to: marks.count, by: access.maxConnections) {
            results += await Array(marks.dropFirst(start).prefix(access.maxConnections)).concurrentMap { marks in
                do throws(RepairError) {
                    return (marks, .success(try await work(marks, connections)))
                } catch {
                    return (marks, .failure(error))
                }
            }
            await connections.close()
        }
        return results
    }
}
