import ClusterModel

/// The faults of `rcdoctor lab break`; the development tool in `Tests/DevTool` has many more.
package enum PracticeFaults {
    /// In the order in which a newcomer would try them.
    package static let all: [LabFault] = [
        LabFault(
            "masterauth-missing",
            rule: "replication/masterauth-missing",
            summary: "masters require a password, but replicas have no masterauth: replication stops",
            at: .all,
            needs: (1, 1),
            steps: lockedMasters(replicasPresent: Secret("")) + brokenLinks
        ),
        LabFault(
            "masterauth-latent",
            rule: "replication/masterauth-latent",
            summary: "replicas have no masterauth but are still connected: replication stops at the next reconnect",
            at: .all,
            needs: (1, 1),
            steps: [.requireLinks] + lockedMasters(replicasPresent: Secret(""))
        ),
        LabFault(
            "masterauth-wrong",
            rule: "replication/masterauth-wrong",
            summary: "replicas send their masters the wrong password: replication stops",
            at: .all,
            needs: (1, 1),
            steps: lockedMasters(replicasPresent: LabPassword.other) + brokenLinks
        ),
        LabFault(
            "other-password",
            rule: "auth/password-differs-between-nodes",
            summary: "all nodes share a password, but one master has a different one",
            at: .all,
            needs: (2, 1),
            steps: [
                .password(.all, name: "masterauth", to: LabPassword.usual),
                .password(.master, name: "requirepass", to: LabPassword.other),
                .password(.rest, name: "requirepass", to: LabPassword.usual),
            ]
        ),
        LabFault(
            "replica-down",
            rule: "topology/replica-node-down",
            summary: "a replica crashes (SIGKILL): its master is left without a replica",
            at: .replica,
            needs: (1, 1),
            steps: [.crash(.replica)]
        ),
        LabFault(
            "master-down",
            rule: "topology/node-down",
            summary: "a master crashes and its replica is promoted: the failed node is still a member",
            at: .master,
            settles: 9,
            steps: [.crash(.master)]
        ),
        LabFault(
            "shard-down",
            rule: "topology/shard-down",
            summary: "a master and its replica both crash: their slots are not served and the cluster goes down",
            at: .master,
            needs: (1, 1),
            steps: [.crash(.masterReplicas, .master)]
        ),
        LabFault(
            "node-frozen",
            rule: "topology/node-unresponsive",
            summary: "a replica hangs (SIGSTOP): it accepts connections but never responds",
            at: .replica,
            needs: (1, 1),
            steps: [.freeze(.replica)]
        ),
        LabFault(
            "min-replicas-blocks-writes",
            rule: "replication/min-replicas-blocks-writes",
            summary: "a master requires two replicas in sync and has one: it refuses writes (5.0+)",
            at: .master,
            needs: (1, 1),
            steps: [.set(.master, name: "min-replicas-to-write", to: "2")]
        ),
        LabFault(
            "slot-uncovered",
            rule: "slots/slot-uncovered",
            summary: "a slot is unassigned on all nodes: the cluster goes down, and the keys stay on the former owner",
            at: .all,
            needs: (2, 0),
            steps: [.uncoverSlot]
        ),
        LabFault(
            "slot-migrating",
            rule: "slots/slot-half-open",
            summary: "a slot is left half open: its owner has it marked as migrating",
            at: .master,
            needs: (2, 0),
            steps: [.send(.master, "CLUSTER", "SETSLOT", "{slot}", "MIGRATING", "{other.id}")]
        ),
        LabFault(
            "orphaned-master",
            rule: "topology/orphaned-master",
            summary: "a replica is moved to another master, and replica migration is off: one master has no replica",
            at: .all,
            needs: (2, 1),
            steps: [.forbidMigration, .send(.masterReplicas, "CLUSTER", "REPLICATE", "{other.id}")]
        ),
        LabFault(
            "ghost-node",
            rule: "topology/ghost-node",
            summary: "a replica is reset and gets a new node ID: the other nodes keep listing the old ID",
            // The old node ID no longer has an address, so the finding names the master that had the ID.
            at: .master,
            needs: (1, 1),
            steps: [.send(.replica, "CLUSTER", "RESET", "HARD"), .waitForLostAddress(.replica)]
        ),
    ]

    /// The tutorial's mistake: the masters require a password, and the replicas don't send it.
    private static func lockedMasters(replicasPresent password: Secret) -> [FaultStep] {
        // A node that was repaired has a masterauth already, and so may a master, which can become a replica.
        [
            .password(.all, name: "masterauth", to: password),
            .password(.masters, name: "requirepass", to: LabPassword.usual),
        ]
    }

    /// Makes the replicas reconnect, which is when a password is checked: open links stay up forever.
    private static let brokenLinks: [FaultStep] = [
        // Every version accepts `slave`; `replica` was added in 5.0.
        .send(.masters, "CLIENT", "KILL", "TYPE", "slave"), .waitForBrokenLinks,
    ]
}
