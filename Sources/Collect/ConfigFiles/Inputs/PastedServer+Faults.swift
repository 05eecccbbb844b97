import ClusterModel
import Facts
import Samples

extension PastedServer {
    /// Returns the faults that its replies report about slots and about servers without replies of their own.
    ///
    /// - Parameter all: every server of the text, this one included.
    func faults(among all: [PastedServer]) -> [ReportedFaultFact] {
        let heard = Set(all.map(\.name.description))
        let lines = all.flatMap { $0.lists.values.flatMap(\.nodes) }
        let stated = lists.sorted { $0.key < $1.key }.flatMap { command, list in
            (failures(in: list, but: heard) + openSlots(in: list, lines: lines)).map { (command, $0) }
        }
        let others = all.contains { $0.view != nil } ? [] : slotFaults
        let sentinels = sentinelFaults(but: heard) + disagreements(among: all)
        return (stated + others + linkFaults + roleFaults(among: all) + sentinels).map {
            command,
            fault in
            ReportedFaultFact(fault, of: name.description, source: "\(name) \(command)")
        }
    }

    private func failures(in list: NodeList, but heard: Set<String>) -> [StatedFault] {
        let owners = list.nodes.filter { !$0.slots.isEmpty }
        let isSuspected = { (node: ClusterNode) in !node.flags.isDisjoint(with: [.fail, .pfail]) }
        // A node that cannot reach most masters is probably isolated itself.
        if list.isComplete, owners.count >= 3, owners.count(where: isSuspected) * 2 >= owners.count { return [] }
        return list.nodes.compactMap { node in
            let text = "\(node.id.short) \(node.name) \(node.flags) \(node.slots)"
            if node.flags.contains(.noaddr), !node.flags.contains(.fail), !node.slots.isEmpty {
                return StatedFault(
                    .ownerWithoutAddress,
                    peer: NodeName(withoutAddress: node.id).text,
                    slots: node.slots,
                    text: text
                )
            }
            // In a complete view, separate rules cover nodes without an address.
            let isRemoved = list.isComplete && !node.flags.isDisjoint(with: [.noaddr, .handshake])
            guard isSuspected(node), !isRemoved, !heard.contains(node.name) else { return nil }
            let kind: StatedFault.Kind =
                !node.flags.contains(.fail) ? .nodeSuspected : node.isReplica ? .replicaFailed : .masterFailed
            return StatedFault(kind, node: node.name, peer: name.description, slots: node.slots, text: text)
        }
    }

    private func openSlots(in list: NodeList, lines: [ClusterNode]) -> [StatedFault] {
        let halves = list.nodes.first(where: \.isMyself)?.openSlots ?? []
        return Dictionary(grouping: halves, by: \.peer).sorted { $0.key < $1.key }.compactMap { id, halves in
            // If the peer's reply was pasted too, compare both sides.
            let other = lines.first { $0.id == id && $0.isMyself }
            guard let first = halves.first, other == nil || first.direction == .migrating && other?.openSlots != []
            else { return nil }
            let peer = lines.first { $0.id == id && $0.endpoint != nil }?.name ?? NodeName(withoutAddress: id).text
            let slots = SlotSet(halves.map { $0.slot...$0.slot })
            let text = "[\(first.slot)\(first.direction == .migrating ? "->-" : "-<-")\(id)]"
            return StatedFault(.slotsOpen, peer: peer, slots: slots, text: text)
        }
    }

    /// Slot faults from CLUSTER INFO counts or slot map gaps, the only evidence without a complete view.
    private var slotFaults: [(String, StatedFault)] {
        var faults: [(String, StatedFault)] = []
        if let assigned = clusterInfo.integer("cluster_slots_assigned"), (0..<HashSlot.count).contains(assigned),
            assigned > 0 || clusterInfo.integer("cluster_known_nodes") != 1
        {
            faults.append(("CLUSTER INFO", StatedFault(.slotsUncovered, text: "cluster_slots_assigned:\(assigned)")))
        }
        for field in ["cluster_slots_fail", "cluster_slots_pfail"] {
            guard let count = clusterInfo.integer(field), count > 0 else { continue }
            faults.append(("CLUSTER INFO", StatedFault(.slotsFailed, text: "\(field):\(count)")))
        }
        if faults.isEmpty, clusterInfo["cluster_state"] == "fail", sample.clusterInfo?.knownNodes != 1 {
            faults.append(("CLUSTER INFO", StatedFault(.clusterFail, text: "cluster_state:fail")))
        }
        for command in ["CLUSTER SLOTS", "CLUSTER SHARDS"] where clusterInfo.entries.isEmpty {
            guard let missing = lists[command]?.nodes.reduce(SlotSet.all, { $0.subtracting($1.slots) }),
                !missing.isEmpty
            else { continue }
            faults.append(
                (command, StatedFault(.slotsUnlisted, slots: missing, text: "no slot range covers \(missing)"))
            )
        }
        return faults
    }

    /// Pods of one set have names that differ only in their number.
    private func roleFaults(among all: [PastedServer]) -> [(String, StatedFault)] {
        guard let label = speaker.label, info.role == .master, info["connected_slaves"] == "0",
            all.allSatisfy({ $0.lists.isEmpty && $0.clusterInfo.entries.isEmpty && $0.info["cluster_enabled"] != "1" })
        else { return [] }
        let masters = all.filter { other in
            other.speaker.label?.filter { !$0.isNumber } == label.filter { !$0.isNumber }
                && other.info.role == .master && other.info.isPositive("connected_slaves")
        }
        guard masters.count == 1 else { return [] }
        return [("ROLE", StatedFault(.loneMaster, peer: masters[0].name.description, text: "master, without replicas"))]
    }

    /// Reports a broken link if the master's address is missing; otherwise the INFO replication facts cover it.
    private var linkFaults: [(String, StatedFault)] {
        guard info["master_link_status"] == "down", ReplicationInfo(info)?.masterPort == nil else { return [] }
        return [
            (
                "INFO replication",
                StatedFault(.syncFailed, peer: StatedFault.unnamedMaster, text: "master_link_status:down")
            )
        ]
    }

    /// The masters for which another Sentinel reports another address; an incomplete view fills no Sentinel table.
    private func disagreements(among all: [PastedServer]) -> [(String, StatedFault)] {
        watched.filter { $0.role == .master }.compactMap { line in
            guard let master = line.text("name"), let own = line.endpoint, speaker != Speaker() else { return nil }
            // Replies at one prompt may be from before and after a failover.
            let others = all.filter { ![speaker, Speaker()].contains($0.speaker) }.flatMap(\.watched)
            let differs = others.filter { $0.text("name") == master }.compactMap(\.endpoint).contains { other in
                // A name, a masked host or a loopback address may stand for the same server.
                other != own && other.hostIsAddress == own.hostIsAddress && other.isOnlyLocal == own.isOnlyLocal
                    && [own, other].allSatisfy { Endpoint.unmaskedHost($0.host) != nil }
            }
            return differs ? ("SENTINEL", StatedFault(.mastersDiffer, peer: master, text: own.description)) : nil
        }
    }

    private func sentinelFaults(but heard: Set<String>) -> [(String, StatedFault)] {
        let whole = Set(sentinelView.masters.map { $0.line.text("name") })
        return watched.flatMap { line -> [StatedFault] in
            guard let node = line.endpoint?.description else { return [] }
            var faults: [StatedFault] = []
            if line.hasFlag("s_down"), !heard.contains(node) {
                let kind: StatedFault.Kind =
                    .init(downWithRole: line.role)
                let text = "\(node) flags \(line.hasFlag("o_down") ? "s_down,o_down" : "s_down")"
                faults.append(StatedFault(kind, node: node, peer: name.description, text: text))
            }
            guard line.role == .master, !whole.contains(line.text("name")) else { return faults }
            if line.integer("num-slaves") == 0 {
                faults.append(StatedFault(.noReplicas, peer: node, text: "num-slaves 0"))
            }
            if line.integer("num-other-sentinels") == 0 {
                faults.append(StatedFault(.loneSentinel, peer: node, text: "num-other-sentinels 0"))
            }
            return faults
        }.map { ("SENTINEL", $0) }
    }
}

extension ReportedFaultFact {
    init(_ fault: StatedFault, of speaker: String, source: String) {
        self.init(
            node: NodeName(fault.node ?? speaker),
            kind: fault.kind,
            peer: fault.peer,
            slots: fault.slots?.description,
            slotCount: fault.slots?.count,
            count: fault.count,
            source: source,
            text: fault.text
        )
    }
}
