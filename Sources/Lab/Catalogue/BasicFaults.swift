import ClusterModel
import RESP

enum BasicFaults {
    /// What happens to every cluster sooner or later.
    static let all: [LabFault] = [
        LabFault(
            "masterauth-missing",
            "replication/masterauth-missing",
            "masters require a password, replicas have none set: replication stops (the tutorial's mistake)",
            at: .all,
            needs: (1, 1),
            lockedMasters(replicasPresent: Secret("")) + brokenLinks
        ),
        LabFault(
            "masterauth-latent",
            "replication/masterauth-latent",
            "the same, but links are still open: nothing shows until one of them breaks",
            at: .all,
            needs: (1, 1),
            [.requireLinks] + lockedMasters(replicasPresent: Secret(""))
        ),
        LabFault(
            "masterauth-wrong",
            "replication/masterauth-wrong",
            "replicas send their masters the wrong password: replication stops",
            at: .all,
            needs: (1, 1),
            lockedMasters(replicasPresent: LabPassword.other) + brokenLinks
        ),
        LabFault(
            "other-password",
            "auth/password-differs-between-nodes",
            "all nodes share a password, but one master has a different one",
            at: .all,
            needs: (2, 1),
            [
                .password(.all, "masterauth", LabPassword.usual), .password(.master, "requirepass", LabPassword.other),
                .password(.rest, "requirepass", LabPassword.usual),
            ]
        ),
        LabFault(
            "replica-down",
            "topology/replica-node-down",
            "a replica crashes (SIGKILL): its master is left without a copy",
            at: .replica,
            needs: (1, 1),
            [.crash(.replica)]
        ),
        LabFault(
            "shard-down",
            "topology/shard-down",
            "a master and its replica crash together: their slots are gone and the cluster stops",
            at: .master,
            needs: (1, 1),
            [.crash(.masterReplicas, .master)]
        ),
        LabFault(
            "node-frozen",
            "topology/node-unresponsive",
            "a replica hangs (SIGSTOP): it accepts connections and never answers",
            at: .replica,
            needs: (1, 1),
            [.freeze(.replica)]
        ),
        LabFault(
            "slot-uncovered",
            "slots/slot-uncovered",
            "a slot is taken from its owner everywhere: the cluster stops, its keys stay where they are",
            at: .all,
            needs: (2, 0),
            [.uncoverSlot]
        ),
        LabFault(
            "slot-migrating",
            "slots/slot-open-migrating-only",
            "a slot is left half open: its owner has it marked as migrating",
            at: .master,
            needs: (2, 0),
            [.order(.master, "CLUSTER", "SETSLOT", "{slot}", "MIGRATING", "{other.id}")]
        ),
        LabFault(
            "slot-importing",
            "slots/slot-open-importing-only",
            "a slot is left half open: another master has it marked as importing",
            at: .other,
            needs: (2, 0),
            [.order(.other, "CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}")]
        ),
        LabFault(
            "orphaned-master",
            "topology/orphaned-master",
            "a replica is moved to another master, and replica migration is off: one master has no copy",
            at: .all,
            needs: (2, 1),
            [.forbidMigration, .order(.masterReplicas, "CLUSTER", "REPLICATE", "{other.id}")]
        ),
        LabFault(
            "slot-owner-dropped",
            "slots/slot-owner-dropped",
            "a master drops one of its slots in its own view only: no node serves its keys",
            at: .master,
            needs: (2, 0),
            [.order(.master, "CLUSTER", "DELSLOTS", "{slot}")]
        ),
        LabFault(
            "partial-coverage",
            "slots/partial-coverage-served",
            "a slot belongs to nobody, and cluster_state is ok since full coverage is not required",
            at: nil,
            needs: (2, 0),
            [.order(.all, "CONFIG", "SET", "cluster-require-full-coverage", "no"), .uncoverSlot]
        ),
        LabFault(
            "keys-in-unowned-slot",
            "slots/keys-in-unowned-slot",
            "a key is on a master that does not own its slot: no client can reach it",
            at: .other,
            needs: (2, 0),
            [
                // What an interrupted reshard leaves behind.
                .together(
                    .other,
                    [
                        ["CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}"], ["ASKING"],
                        ["SET", "{key}", "left behind"], ["CLUSTER", "SETSLOT", "{slot}", "STABLE"],
                    ]
                )
            ]
        ),
        LabFault(
            "member-forgotten",
            "topology/membership-asymmetric",
            "one master forgets a replica of another, all others know it (up to 7.0; later versions tell all to forget it)",
            at: .other,
            needs: (2, 1),
            [.order(.other, "CLUSTER", "FORGET", "{replica.id}")]
        ),
        LabFault(
            "ghost-node",
            "topology/ghost-node",
            "a replica is reset and has a new id: the others keep the old one forever",
            // The old id has no address any more; only the master that lost it shows where it was.
            at: .master,
            needs: (1, 1),
            [.order(.replica, "CLUSTER", "RESET", "HARD"), .waitForLostAddress(.replica)]
        ),
        LabFault(
            "identity-lost",
            "topology/node-identity-lost",
            "a replica is restarted without its nodes.conf: it has a new id and knows nobody",
            at: .replica,
            ask: .also(.replica),
            needs: (1, 1),
            .restart(
                .replica,
                .files(.replica, "rm nodes.conf") { folder, _ in try LabFile.remove(folder + "/nodes.conf") }
            )
                + [.waitForLostAddress(.replica)]
        ),
        LabFault(
            "cluster-mode-off",
            "topology/member-not-in-cluster-mode",
            "a replica is restarted with cluster-enabled no: it runs standalone",
            at: .replica,
            settles: 1,
            needs: (1, 1),
            .restart(.replica, .lines(.replica, "cluster-enabled no"))
        ),
    ]

    /// The tutorial's mistake: the masters require a password, and the replicas don't send it.
    private static func lockedMasters(replicasPresent password: Secret) -> [FaultStep] {
        // A node that was repaired has a masterauth already, and so may a master, which can become a replica.
        [.password(.all, "masterauth", password), .password(.masters, "requirepass", LabPassword.usual)]
    }

    /// Makes the replicas reconnect, which is when a password is checked: open links stay up forever.
    private static let brokenLinks: [FaultStep] = [
        // Every version knows the old word; `replica` came with 5.0.
        .order(.masters, "CLIENT", "KILL", "TYPE", "slave"), .waitForBrokenLinks,
    ]
}
