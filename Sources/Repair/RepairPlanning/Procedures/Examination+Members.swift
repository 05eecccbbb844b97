package import ClusterModel
import ConfigFiles
import Derivations
import Diagnosis
import Examination
import Facts
import HostAccess
import Hosts
import Nodes
import RuleFormat
package import Samples

/// Membership queries for procedures.
extension Examination {
    /// The sample of the node with this name.
    func member(_ name: NodeName?) -> NodeSample? {
        name.flatMap { nodeIndices[$0] }.map { sample.nodes[$0] }
    }

    /// Names of all nodes that reported a view of the cluster.
    var namesWithClusterView: [NodeName] {
        sample.nodes.filter { $0.state == .answered && $0.nodes != nil }.map(\.name)
    }

    /// The nodes that responded and know at least one other node.
    var clusterMembers: [NodeSample] {
        sample.nodes.filter { $0.state == .answered && ($0.nodes?.nodes.count ?? 0) > 1 }
    }

    /// Servers that may become each other's master: the cluster's members, or else all that responded except Sentinels.
    package var servers: [NodeSample] {
        clusterMembers.isEmpty ? sample.nodes.filter { $0.state == .answered && !$0.isSentinel } : clusterMembers
    }

    /// The servers whose settings should equal those of a server: its cluster, or else its replication group.
    func peers(of server: NodeSample) -> [NodeSample] {
        server.nodes == nil ? copies.shard(of: server.name).compactMap { member($0.node) } : servers
    }

    /// The cluster members that report themselves as masters, with or without slots; empty outside of a cluster.
    package var masters: [NodeSample] { clusterMembers.filter { $0.nodes?.myself?.isMaster == true } }

    /// Known masters that did not report their own view; slot ownership is never decided from a partial view.
    ///
    /// A failed master that was replaced owns no slots, and returns as a replica of its successor.
    var unseenMasters: [NodeName] {
        let seen = Set(sample.nodes.compactMap(\.id))
        let claimed = claimedSlots
        var missing: Set<NodeName> = []
        for view in sample.nodes.compactMap(\.nodes) {
            for line in view.nodes
            where line.isMaster && !seen.contains(line.id) && !line.flags.contains(.handshake)
                && !(line.flags.contains(.fail) && line.slots.subtracting(claimed).isEmpty)
            {
                missing.insert(NodeName(line.endpoint?.description ?? line.id.text))
            }
        }
        return missing.sorted()
    }

    /// Why slots and keys must not be moved now; nil if every master can be queried.
    var partialViewReason: PartialView? {
        let unseen = unseenMasters
        guard !unseen.isEmpty else { return nil }
        return .unqueriedMasters(unseen)
    }

    /// The slots that the running members claim for themselves.
    var claimedSlots: SlotSet { masters.reduce(SlotSet()) { $0.union($1.nodes?.myself?.slots ?? SlotSet()) } }

    /// The masters with slots that were not reached and may be running: a timeout, unlike a refusal, proves nothing.
    var unreachedOwners: [ClusterNode] {
        let excluded = Set(absentMembers.filter { !$0.mayServe || $0.reason == .replaced }.map(\.id))
        let connected = Set(sample.nodes.filter { $0.connectMilliseconds != nil }.map(\.endpoint))
        return slotOwners.filter {
            sample.name(of: $0.id) == nil && !excluded.contains($0.id.text)
                && $0.endpoint.map(connected.contains) != true
        }
    }

    /// Whether at least half of the masters may be running on the other side of a network partition.
    var mayBePartitioned: Bool { !hasMajority && unreachedOwners.count * 2 >= max(1, slotOwners.count) }

    /// Whether neither a running node nor the files of a stopped one show cluster mode.
    var isOutsideCluster: Bool {
        sample.isOutsideCluster && !sample.nodes.contains { hosts.config(ofStopped: $0.name)?.clusterEnabled == true }
    }

    /// Whether a node that does not respond is a Sentinel, according to its config file or to other Sentinels.
    func isSentinel(_ node: NodeName) -> Bool {
        if hosts.stoppedServer(named: node)?.isSentinel == true { return true }
        return sample.nodes.flatMap { $0.sentinel?.masters.flatMap(\.sentinels) ?? [] }.contains {
            $0.endpoint.map(NodeName.init) == node
        }
    }

    /// The servers that reject rcdoctor's password, or require one.
    var lockedNodes: [NodeSample] { sample.nodes.filter { $0.state == .wrongPassword || $0.state == .noPassword } }

    /// The source or target of a slot migration, at the address that its peer has for it.
    func party(_ node: NodeSample, knownTo other: NodeSample) -> SlotMove.MigrationPeer? {
        guard let id = node.id else { return nil }
        let address = peerAddress(of: node, for: other.name, purpose: .migration)
        return SlotMove.MigrationPeer(node: node.name, id: id, address: address)
    }

    func move(_ kind: SlotMove.Kind, slots: SlotSet, from source: NodeSample, to target: NodeSample) -> SlotMove? {
        guard let from = party(source, knownTo: target), let to = party(target, knownTo: source) else { return nil }
        let others = masters.map(\.name).filter { $0 != source.name && $0 != target.name }
        return SlotMove(kind, slots: slots, source: from, target: to, others: others)
    }

    /// The step that moves slots or keys, with checks from every view.
    func moveStep(_ finding: Finding, title: String, move: SlotMove) -> RepairStep {
        var step = RepairStep(origin: .rule(id: finding.rule.id), findings: [finding.id], title: title, move: move)
        let observers = clusterMembers.map(\.name)
        step.verification.checks = observers.map { Condition($0, kind: .slotsBelong(move.slots, to: move.target.id)) }
        step.verification.timeout = .seconds(30)
        return step
    }

    /// Another master that claims some of this node's slots.
    func rival(of node: NodeSample) -> (node: NodeSample, slots: SlotSet)? {
        guard let own = node.nodes?.myself?.slots, !own.isEmpty else { return nil }
        for other in masters where other.name != node.name {
            let shared = other.nodes?.myself?.slots.intersection(own) ?? SlotSet()
            if !shared.isEmpty { return (other, shared) }
        }
        return nil
    }

    /// The number of keys that a node holds in a slot; nil if they were not counted, or if some may be hidden.
    func keyCount(in slot: Int, at node: NodeName) -> Int? {
        hidesKeys(node, of: slot) ? nil : slotKeys[node]?[slot]
    }

    /// Whether a node has hidden keys, which may be in this slot.
    func hidesKeys(_ node: NodeName, of slot: Int) -> Bool {
        let hiddenKeys = sample.censuses.filter { $0.node == node }.compactMap(\.hiddenKeys)
        guard hiddenKeys.contains(where: { $0 > 0 }),
            let own = member(node)?.nodes?.myself
        else { return false }
        return !own.slots.contains(slot) && !own.openSlots.contains { $0.slot == slot && $0.direction == .importing }
    }

    /// The node with this ID or, after a failover, the master that it replicates from now.
    func master(of id: NodeID) -> NodeSample? {
        let node = member(sample.name(of: id))
        guard let masterID = node?.nodes?.myself?.masterID else { return node }
        return member(sample.name(of: masterID))
    }

    /// The master of the shard to which a node belonged before it was reset.
    func formerMaster(of node: NodeSample) -> NodeSample? {
        mastersWithSlots.first { $0.sharesReplicationID(with: node) }
    }

    /// The responding masters that own slots, according to their own views.
    var mastersWithSlots: [NodeSample] { masters.filter { $0.nodes?.myself?.slots.isEmpty == false } }

    /// All masters with slots, as the first live node sees them.
    var slotOwners: [ClusterNode] {
        clusterMembers.first?.nodes?.nodes.filter { $0.isMaster && !$0.slots.isEmpty } ?? []
    }

    /// Whether an automatic failover is under way, and can succeed.
    package var awaitsElection: Bool { !Recovery(self).elections.isEmpty }

    /// Whether some keys have no master that serves them.
    package var hasOutage: Bool {
        !Recovery(self).outages.isEmpty || !servers.contains { $0.info?.role == .master }
            || clusterMembers.contains { $0.clusterInfo?.state == "fail" }
    }

    /// The servers and Sentinels outside a cluster that run or whose files were found, except those declared lost.
    package var groupMembers: Set<Endpoint> {
        guard isOutsideCluster else { return [] }
        let existing = sample.nodes.filter { $0.state == .answered || hosts.config(ofStopped: $0.name) != nil }
        return Set(existing.filter { lost?.contains($0.name) != true }.map(\.endpoint))
    }

    /// The servers that run as masters although the Sentinels have replaced them, and will soon demote them.
    var replacedMasters: [NodeSample] {
        guard sample.nodes.contains(where: \.isSentinel) else { return [] }
        return servers.filter { server in
            let copy = copies[server.name]
            return copy.process?.isMaster == true && copy.master.flatMap { copies[$0].process }?.isMaster == true
        }
    }

    /// Whether the servers are about to overwrite a dataset that must be backed up first.
    package var needsUrgentBackup: Bool { PendingSyncs(Recovery(self)).isImminent }

    /// The replicas whose link is down although their master is running.
    var unsyncedReplicas: [NodeSample] {
        servers.filter { $0.info?["master_link_status"] == "down" && member(copies[$0.name].master) != nil }
    }

    /// Whether a replica is expected to sync without a further repair.
    package var awaitsSync: Bool {
        let replicas = unsyncedReplicas
        let authentication = replicas.isEmpty ? nil : authentication
        return replicas.contains { replica in
            guard let master = copies[replica.name].master else { return true }
            return authentication?.isRefused(replica.name, by: master) != true
        }
    }

    /// How long nodes may keep refusing clients after all masters are reachable again; nil if no node is in that state.
    ///
    /// A master stays marked as failed for two node timeouts, and one that was in the minority waits five seconds more.
    package var rejoinDelay: Duration? {
        guard clusterMembers.contains(where: { $0.clusterInfo?.state == "fail" }),
            slotOwners.reduce(0, { $0 + $1.slots.count }) == HashSlot.count,
            slotOwners.allSatisfy({ owner in clusterMembers.allSatisfy { $0.nodes?[owner.id]?.linkConnected == true } }
            ),
            let timeout = clusterMembers.compactMap({ $0.config?["cluster-node-timeout"]?.text.flatMap { Int32($0) } })
                .max()
        else { return nil }
        return .milliseconds(timeout) * 2 + .seconds(6)
    }

    /// The disconnected replicas for which these steps change the credentials, on the replica or on its master.
    package func replicas(reconnectingAfter steps: [RepairStep]) -> [NodeName] {
        servers.filter { $0.info?["master_link_status"] == "down" }.map(\.name).filter { replica in
            steps.contains { step in
                switch step.action {
                case .set("masterauth", _), .set("masteruser", _): step.node == replica
                case .set("requirepass", _), .setUser: step.node == copies[replica].master
                default: false
                }
            }
        }
    }

    /// Whether most masters with slots have responded, and can vote.
    var hasMajority: Bool {
        let claimed = claimedSlots
        // A node that imports a slot may still list a master that has been replaced.
        let voters = slotOwners.filter { sample.name(of: $0.id) != nil || !$0.slots.subtracting(claimed).isEmpty }
        return voters.count { sample.name(of: $0.id) != nil } * 2 > voters.count
    }

    /// The replica to promote: the one that the user has chosen, else the first of `Copies.successors`.
    func successor(among replicas: [NodeSample], chosen: [NodeName] = []) -> NodeSample? {
        replicas.first { chosen.contains($0.name) }
            ?? member(copies.successors(among: replicas.map(\.name)).first?.node)
    }

    /// Whether a replica is empty because it has never synced.
    func hasNoCopy(_ replica: NodeSample) -> Bool {
        copies[replica.name].isEmpty && replica.info.flatMap { ReplicationInfo($0) }?.neverConnected == true
    }

    /// A master's responding replicas.
    func liveReplicas(of master: NodeID) -> [NodeSample] {
        clusterMembers.filter { $0.nodes?.myself?.masterID == master }
    }
}

extension Examination {
    /// The host that a node runs on: the Kubernetes node of a pod, or else the host that the node announces.
    func host(of node: NodeSample) -> String { hosts.containers[node.name]?.host ?? node.announcedHost }
}
