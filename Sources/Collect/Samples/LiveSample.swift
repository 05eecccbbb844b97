package import ClusterModel
package import Facts

/// A cluster's replies at one moment, before they become facts.
package struct LiveSample: Sendable {
    package var nodes: [NodeSample]
    package var probes: [ProbeFact]
    /// The number of nodes discovered but not queried, because there were too many or time ran out.
    package var skippedCount = 0
    /// Nodes whose time to respond ran out while rcdoctor itself was paused.
    package var unexamined: [CollectionFact] = []
    /// Other addresses at which nodes responded.
    package var aliases: [Alias] = []
    /// Whether the follow-up queries were interrupted.
    package var wasInterrupted = false
    /// When the state of the nodes had been read, including the key counts; the wait for rates comes afterwards.
    package var observedAt: ContinuousClock.Instant?
    package var slotKeys: [SlotKeysFact]
    package var censuses: [KeyCensusFact] = []
    package var keys = KeySample()
    /// Why keys could not be counted at some nodes.
    package var uncounted: [CollectionFact] = []
    package var rates: [RateFact] = []
    /// The command that each busy node has spent most time on, over the window of the rates.
    package var shares: [LoadShareFact] = []
    /// The results of the `ClientProbe`, if one ran.
    package var client = ClientSample()
    /// What has grown over the earlier scans of a watch.
    package var growth: [GrowthFact] = []
    /// The password that was given for all nodes, or that their Secret holds; memory only.
    package var givenPassword: Secret?
    /// See `ClusterAccess.newPasswords`; memory only.
    package var newPasswords: [String: Secret] = [:]
    /// See `ClusterAccess.oldPasswords`; memory only.
    package var oldPasswords: [String: Secret] = [:]
    /// Servers on the cluster's hosts that may be a member without its nodes.conf, although nothing proves that.
    package var possibleSuccessors: [Endpoint] = []
    /// Servers that may be members, and that are not examined until the operator names them.
    package var guessedServers: [GuessedServer] = []
    /// Further servers that have the node ID of one in `nodes`.
    package var clones: [NodeSample] = []
    package var commandLine = ConnectionArguments()

    package init(nodes: [NodeSample] = [], probes: [ProbeFact] = [], slotKeys: [SlotKeysFact] = []) {
        self.nodes = nodes
        self.probes = probes
        self.slotKeys = slotKeys
    }

    /// Passwords that the nodes returned for CONFIG GET.
    ///
    /// Memory only.
    package var vault: SecretVault {
        var vault = SecretVault()
        vault.given = givenPassword
        for (user, password) in newPasswords {
            vault[SecretVault.key(forUser: user), SecretVault.newPassword] = password
        }
        for (user, password) in oldPasswords {
            vault[SecretVault.key(forUser: user), SecretVault.oldPassword] = password
        }
        for node in nodes {
            for (name, secret) in node.config?.secrets ?? [] { vault[node.name, name] = secret }
        }
        return vault
    }

    /// Whether no node has responded in cluster mode.
    package var isOutsideCluster: Bool { nodes.allSatisfy { $0.nodes == nil && $0.info?["cluster_enabled"] != "1" } }

    /// Returns the address of the node that reported this ID as its own, if any.
    package func name(of id: NodeID) -> NodeName? {
        nodes.first { $0.id == id }?.name
    }

    /// The sample of a node that reported no ID, found by the address that another node lists for the ID.
    package func node(seenAs id: NodeID, by observer: NodeSample) -> NodeSample? {
        guard let endpoint = observer.nodes?[id]?.endpoint else { return nil }
        return nodes.first { $0.endpoint == endpoint }
    }
}

/// An alternative address of a node.
package struct Alias: Sendable, Hashable {
    package let address: Endpoint
    package let node: NodeName

    package init(address: Endpoint, node: NodeName) {
        self.address = address
        self.node = node
    }
}
