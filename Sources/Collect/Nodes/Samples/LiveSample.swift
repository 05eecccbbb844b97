package import ClusterModel
package import Facts

/// A cluster's replies at one moment, before they become facts.
package struct LiveSample: Sendable {
    package var nodes: [NodeSample]
    package var probes: [ProbeFact]
    /// The number of nodes discovered but not queried, because there were too many or time ran out.
    package var skippedCount = 0
    /// Nodes whose time to respond ran out while rcdoctor itself was paused.
    package internal(set) var unexamined: [CollectionFact] = []
    /// Other addresses at which nodes responded.
    package var aliases: [Alias] = []
    /// Whether the follow-up queries were interrupted.
    package var wasInterrupted = false
    /// When the state of the nodes had been read, including the key counts; the wait for rates comes afterwards.
    package internal(set) var observedAt: ContinuousClock.Instant?
    package var slotKeys: [SlotKeysFact]
    package var censuses: [KeyCensusFact] = []
    package var keys = KeySample()
    /// Why keys could not be counted at some nodes.
    package var uncounted: [CollectionFact] = []
    package var rates: [RateFact] = []
    /// The command that each busy node has spent most time on, over the window of the rates.
    var shares: [LoadShareFact] = []
    /// The results of the `ClientProbe`, if one ran.
    package var client = ClientProbe.Sample()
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

    /// Returns the address of the node that reported this ID as its own, if any.
    package func name(of id: NodeID) -> NodeName? {
        nodes.first { $0.id == id }?.name
    }

    /// The sample of a node that reported no ID, found by the address that another node lists for the ID.
    func node(seenAs id: NodeID, by observer: NodeSample) -> NodeSample? {
        guard let endpoint = observer.nodes?[id]?.endpoint else { return nil }
        return nodes.first { $0.endpoint == endpoint }
    }

    /// Recomputes the rates against an earlier baseline, which is more reliable than the milliseconds of one pass.
    ///
    /// - Parameter earlier: the `counters` of an earlier sample.
    package mutating func setRates(since earlier: [NodeName: Counters]) {
        let new = nodes.flatMap { node in
            earlier[node.name].flatMap { node.counters()?.rates(since: $0, node: node.name) } ?? []
        }
        // The polls of a watch read no slot statistics.
        let hasNewSlotRates = new.contains { $0.name.hasPrefix(Counters.slotTimePrefix) }
        let slotRates = hasNewSlotRates ? [] : rates.filter { $0.name.hasPrefix(Counters.slotTimePrefix) }
        if !new.isEmpty { rates = new + slotRates }
        shares = nodes.compactMap { node in earlier[node.name].flatMap(node.largestShare(since:)) }
    }

    /// Completes a second sample with the follow-up results of the first, which also is the baseline of its rates.
    mutating func adoptFollowUps(of first: LiveSample) {
        setRates(since: first.counters)
        probes = first.probes
        slotKeys = first.slotKeys
        censuses = first.censuses
        keys = first.keys
        uncounted = first.uncounted
    }

    /// Adds to the rates of events how much each counter has increased since a watch read these totals.
    package mutating func setWatchedDifferences(since earlier: [NodeName: [String: Int]]) {
        let totals = counters.mapValues(\.eventTotals)
        for (index, rate) in rates.enumerated() {
            guard let before = earlier[rate.node], let total = totals[rate.node]?[rate.name] else { continue }
            rates[index].watchedDifference = max(0, total.minus(before[rate.name] ?? 0))
        }
    }

    /// The counters of each node, as the baseline for rates.
    package var counters: [NodeName: Counters] { nodes.reduce(into: [:]) { $0[$1.name] = $1.counters() } }

    /// Slots that are migrating or importing, claimed by two masters, or unassigned in every view.
    var suspectSlots: SlotSet {
        var owned = SlotSet()
        var open = SlotSet()
        var lines = DistinctLines()
        for view in nodes.compactMap(\.nodes) {
            // Usually the first view has an owner for every slot.
            if owned != .all { for line in lines.add(view) { owned.formUnion(line.slots) } }
            for half in view.myself?.openSlots ?? [] { open.insert(half.slot) }
        }
        open.formUnion(disputedSlots)
        return owned.isEmpty ? open : open.union(SlotSet.all.subtracting(owned))
    }

    /// Slots that two masters claim; none where whole shards are in dispute, as in the middle of a failover.
    private var disputedSlots: SlotSet {
        var claimed = SlotSet()
        var disputed = SlotSet()
        for own in nodes.compactMap({ $0.nodes?.myself }) where own.isMaster {
            disputed.formUnion(claimed.intersection(own.slots))
            claimed.formUnion(own.slots)
        }
        return disputed.count > KeyCounter.slotLimit / 4 ? SlotSet() : disputed
    }
}

/// An alternative address of a node.
package struct Alias: Sendable, Hashable {
    package let address: Endpoint
    package let node: NodeName
}

/// Passwords of nodes by directive.
///
/// It has no description that shows them and is never stored.
package struct SecretVault: Sendable {
    /// The name of a new password from a file, which is stored under its user instead of a node.
    package static let newPassword = "new password"
    /// The name under which every node has the password ``given``.
    package static let givenPassword = "given password"
    /// The name of the password that a change replaces, which is stored under its user.
    package static let oldPassword = "old password"

    /// The key of a user's old and new passwords, which apply to all nodes; plans store this key in place of a node.
    package static func key(forUser user: String) -> NodeName { NodeName(user) }

    private var secrets: [NodeName: [String: Secret]] = [:]
    /// The password that the operator or a Secret gives to all nodes, and so the one that all should have.
    package var given: Secret?

    /// Returns the distinct non-empty values of a password directive across all nodes.
    package func passwords(for directive: String) -> Set<Secret> {
        Set(secrets.values.compactMap { $0[directive] }.filter { !$0.isEmpty })
    }

    package init() {}

    /// The password called `name` (requirepass, masterauth) of a node; nil if it could not be read.
    package subscript(node: NodeName, name: String) -> Secret? {
        get { name == Self.givenPassword ? given : secrets[node]?[name] }
        set { secrets[node, default: [:]][name] = newValue }
    }
}
