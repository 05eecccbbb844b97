import ClusterModel
import Foundation

/// One thing that a fault does.
///
/// Steps are made by the functions beside this file, so that a table of faults reads as a list of them.
package struct FaultStep: Sendable {
    package let execute: @Sendable (inout FaultRun) async throws -> Void

    package init(_ execute: @escaping @Sendable (inout FaultRun) async throws -> Void) { self.execute = execute }
}

extension FaultStep {
    package static func crash(_ places: FaultTarget...) -> FaultStep {
        FaultStep { run in run.cluster.crash(places.flatMap(run.members)) }
    }

    package static func freeze(_ place: FaultTarget, seconds: Double? = nil) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) { run.cluster.freeze(member) }
            guard let seconds else { return }
            try await Task.sleep(for: .seconds(seconds))
            for member in run.members(place) where run.lab.signal(SIGCONT, port: member.port) {
                run.cluster.reportAction("kill -CONT", on: member)
            }
        }
    }

    /// For a fault that shows only when a link breaks.
    package static let requireLinks = FaultStep { run in
        guard await waitUntil({ await run.cluster.linksAre(up: true) }) else {
            throw LabError.noCandidate(fault: run.fault, missing: "replication links that are up")
        }
    }

    package static let waitForBrokenLinks = FaultStep { run in
        guard await waitUntil({ await run.cluster.linksAre(up: false) }) else {
            throw LabError.noEffect(fault: run.fault, expected: "all replication links down")
        }
    }

    /// Waits until every peer that knows the node flags it `noaddr`.
    package static func waitForLostAddress(_ place: FaultTarget) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                guard await waitUntil({ await run.cluster.isLost(member) }) else {
                    throw LabError.noEffect(
                        fault: run.fault,
                        expected: "an entry without an address in another node's view"
                    )
                }
            }
        }
    }

    /// Polls the condition every 100 ms; false if it does not hold within 10 s.
    private static func waitUntil(_ condition: () async -> Bool) async -> Bool {
        let deadline = ContinuousClock.now + .seconds(10)
        while !(await condition()) {
            guard ContinuousClock.now < deadline else { return false }
            try? await Task.sleep(for: .milliseconds(100))
        }
        return true
    }
}

extension LabCluster {
    fileprivate func linksAre(up: Bool) async -> Bool {
        await lab.status().filter { $0.condition == .answers }.allSatisfy { $0.role == .master || $0.linkIsUp == up }
    }

    /// Whether every node that lists this node ID has lost its address.
    fileprivate func isLost(_ member: LabMember) async -> Bool {
        let flags = await views().compactMap { $0.view[member.id]?.flags }
        return !flags.isEmpty && flags.allSatisfy { $0.contains(.noaddr) }
    }
}
