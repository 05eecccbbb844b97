package import ClusterModel

/// One server at a time: what to run, and what to wait for before the next step.
package struct UpgradeStep: Sendable, Hashable {
    package enum Kind: String, Sendable {
        case restart, failover
    }

    /// The server's role in the upgrade, which determines its position in the order and the effect on clients.
    package enum Reason: Sendable, Hashable {
        case replica(of: NodeName)
        /// The server serves no data.
        case withoutSlots
        /// This replica replaces its master.
        case takesOver(from: NodeName)
        /// The drain chooses among several replicas of this master, and the cluster redirects the clients.
        case replacedInCluster
        /// A replica of this master is promoted, and clients must switch to the new master.
        case replaced
        /// The server has been demoted to a replica.
        case formerMaster
        /// No replica can be promoted, so clients must wait until it is back.
        case alone
        case sentinel
    }

    package let kind: Kind
    package let node: NodeName
    package let reason: Reason
    /// One shell command of several lines, which fails without a change if the step is not safe now.
    package let run: String
    /// A command that exits when the next step may begin, or fails with a message at its deadline.
    package let wait: String
    /// `run` and `wait` as one command.
    package let script: String

    package init(kind: Kind, node: NodeName, reason: Reason, run: String, wait: String, script: String) {
        self.kind = kind
        self.node = node
        self.reason = reason
        self.run = run
        self.wait = wait
        self.script = script
    }
}
