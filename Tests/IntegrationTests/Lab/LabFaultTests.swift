import ClusterModel
import RESP
import TestSupport
import Testing

@testable import Lab

/// Each fault on a lab of its own.
@Suite(.scheduled) struct LabFaultTests {
    private let ports: String

    init() throws {
        ports = try Ports.claimForLab()
    }

    @Test func namesAreUnique() throws {
        #expect(Set(LabFaults.all.map(\.name)).count == LabFaults.all.count)
        #expect {
            try LabFaults.named("nonsense")
        } throws: { error in
            guard case .unknownFault("nonsense", let known) = error as? LabError else { return false }
            return known.contains("masterauth-missing")
        }
    }

    @Test
    func stopsReplication() async throws {
        try await withPracticeLab(ports: ports) { lab in
            for fault in ["masterauth-missing", "masterauth-wrong"] {
                let done = try await inject(fault, into: lab)
                let replicas = await lab.status().filter { $0.isMaster == false }
                #expect(replicas.count == 3)
                #expect(replicas.allSatisfy { $0.linkIsUp == false && $0.clusterState == "ok" }, "\(fault)")
                #expect(
                    !done.contains {
                        $0.contains(LabPassword.usual.reveal()) || $0.contains(LabPassword.other.reveal())
                    }
                )
                // The lab still finds its way in, and the file keeps what was set.
                #expect(try await LabKeys(LabCluster.read(lab)).write(50).good == 50)
                #expect(try await LabKeys(LabCluster.read(lab)).verify(50).good == 50)
                let protected = lab.ports.all.filter { lab.folder.password($0) == LabPassword.usual }
                #expect(protected.count == 3)
            }
        }
    }

    @Test(.variant(of: "stopsReplication()"))
    func showsNothingYet() async throws {
        try await withPracticeLab(ports: ports) { lab in
            for fault in ["masterauth-latent", "other-password"] {
                try await inject(fault, into: lab)
                #expect(await lab.status().isHealthy, "\(fault)")
                let passwords = Set(lab.ports.all.map { lab.folder.password($0) })
                #expect(passwords.count == 2, "\(fault)")
            }
        }
    }

    @Test("servers are hit, also in a lab that has lost some before")
    func hitsServers() async throws {
        try await withPracticeLab(ports: ports) { lab in
            for (fault, stopped, frozen) in [("replica-down", 1, 0), ("node-frozen", 1, 1), ("shard-down", 3, 1)] {
                try await inject(fault, into: lab)
                let deadline = ContinuousClock.now + .seconds(5)
                var conditions: [LabNodeStatus.Condition] = []
                repeat {
                    conditions = await lab.status().map(\.condition)
                } while conditions.count { $0 == .stopped } < stopped && ContinuousClock.now < deadline
                #expect(conditions.count { $0 == .stopped } == stopped, "\(fault)")
                #expect(conditions.count { $0 == .frozen } == frozen, "\(fault)")
            }
        }
    }

    @Test("slots are left half open, a master loses its replica, a slot its owner")
    func slotsAndRoles() async throws {
        try await withPracticeLab(ports: ports) { lab in
            func open() async -> [OpenSlot.Direction] {
                await LabCluster.read(lab).views().compactMap { $0.view.myself?.openSlots.first?.direction }
            }
            try await inject("slot-migrating", into: lab)
            #expect(await open() == [.migrating])
            try await inject("slot-importing", into: lab)
            #expect(await open() == [.migrating, .importing])

            try await inject("orphaned-master", into: lab)
            let cluster = await LabCluster.read(lab)
            #expect(cluster.masters.map { cluster.replicas(of: $0).count }.sorted() == [0, 1, 2])

            try await inject("slot-uncovered", into: lab)
            let covered = await LabCluster.read(lab).masters.reduce(0) { $0 + $1.slots.count }
            #expect(covered == HashSlot.count - 1)
        }
    }

    @discardableResult
    private func inject(_ name: String, into lab: Lab) async throws -> [String] {
        let done = Lines()
        try await LabFaults.named(name).inject(into: LabCluster.read(lab) { done.append($0) })
        #expect(!done.all.isEmpty)
        return done.all
    }
}
