import ClusterModel
import Lab
import RESP

enum BasicFaults {
    /// Common faults of slots and members.
    static let all: [LabFault] = [
        LabFault(
            "slot-importing",
            rule: "slots/slot-half-open",
            summary: "a slot is left half open: another master has it marked as importing",
            at: .other,
            needs: (2, 0),
            steps: [.send(.other, "CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}")]
        ),
        LabFault(
            "slot-owner-dropped",
            rule: "slots/slot-owner-dropped",
            summary: "a master drops one of its slots in its own view only: no node serves its keys",
            at: .master,
            needs: (2, 0),
            steps: [.send(.master, "CLUSTER", "DELSLOTS", "{slot}")]
        ),
        LabFault(
            "partial-coverage",
            rule: "slots/slot-uncovered",
            summary: "a slot is unassigned, but cluster_state is ok because full coverage is not required",
            at: nil,
            needs: (2, 0),
            steps: [.send(.all, "CONFIG", "SET", "cluster-require-full-coverage", "no"), .uncoverSlot]
        ),
        LabFault(
            "keys-in-unowned-slot",
            rule: "slots/keys-in-unowned-slot",
            summary: "a key is on a master that does not own its slot: no client can reach it",
            at: .other,
            needs: (2, 0),
            steps: [
                // What an interrupted reshard leaves behind.
                .pipeline(
                    .other,
                    commands: [
                        ["CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}"], ["ASKING"],
                        ["SET", "{key}", "left behind"], ["CLUSTER", "SETSLOT", "{slot}", "STABLE"],
                    ]
                )
            ]
        ),
        LabFault(
            "member-forgotten",
            rule: "topology/membership-asymmetric",
            summary:
                "CLUSTER FORGET removes a replica on one master only (up to 7.0; later versions propagate it)",
            at: .other,
            needs: (2, 1),
            steps: [.send(.other, "CLUSTER", "FORGET", "{replica.id}")]
        ),
        LabFault(
            "identity-lost",
            rule: "topology/node-identity-lost",
            summary: "a replica is restarted without its nodes.conf: it has a new node ID and no peers",
            at: .replica,
            ask: .also(.replica),
            needs: (1, 1),
            steps: .restart(
                .replica,
                .files(.replica, what: "rm nodes.conf") { directory, _ in try LabFile.remove(directory + "/nodes.conf")
                }
            )
                + [.waitForLostAddress(.replica)]
        ),
        LabFault(
            "cluster-mode-off",
            rule: "topology/member-not-in-cluster-mode",
            summary: "a replica is restarted with cluster-enabled no: it runs standalone",
            at: .replica,
            settles: 1,
            needs: (1, 1),
            steps: .restart(.replica, .appendConfig(.replica, "cluster-enabled no"))
        ),
    ]
}
