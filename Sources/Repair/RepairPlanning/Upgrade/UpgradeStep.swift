package import ClusterModel

/// The restart or the failover of one server.
package struct UpgradeStep: Sendable, Hashable {
    package enum Kind: String, Sendable {
        case restart, failover
    }

    /// The server's role in the upgrade, which determines its position in the order and the effect on clients.
    package enum Reason: Sendable, Hashable {
        /// The master is nil if it is not known.
        case replica(of: NodeName?)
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
    package let instructions: [UpgradeInstruction]
}

/// Something that the operator does during an upgrade.
package struct UpgradeInstruction: Sendable, Hashable {
    /// What to do by hand, or what to check in the output of the commands; nil if the commands only have to succeed.
    package let text: String?
    /// Command lines for a shell, in order.
    package let commands: [String]

    init(_ text: String? = nil, commands: [String] = []) {
        self.text = text
        self.commands = commands
    }
}
