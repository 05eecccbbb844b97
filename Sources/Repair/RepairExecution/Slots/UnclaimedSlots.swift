import ClusterModel
import Gate
import Platform
import RESP

/// Keeps the target of a slot migration from deleting the migrated keys, on Redis 7.0.13 to 7.2.3.
///
/// These versions mark a slot as unclaimed when a packet of its owner lacks it, as happens during any migration, and
/// keep the mark when they take the slot themselves (redis/redis#12564). A late packet of the source then wins the slot
/// back whatever its config epoch: the target deletes the keys, and nobody owns the slot.
///
/// No command shows or clears the marks. The target clears them when a packet from the source contradicts its view of
/// the source. So rcdoctor sets a wrong owner for one slot on the target, and gossip corrects it.
struct UnclaimedSlots {
    private static let minTimeout: Duration = .seconds(30)

    let connections: RepairConnections
    let move: SlotMove

    private var source: NodeName { move.source.node }
    private var target: NodeName { move.target.node }

    /// Clears the target's marks on the source's slots.
    ///
    /// If it is interrupted, the next pings correct the target's view.
    func clear() async throws(RepairError) {
        let info = try await connections.send(RESPCommand("INFO", "server"), to: target).string.map { InfoText($0) }
        guard let version = info.flatMap(ServerVersion.init(info:)), ServerBug.dropsImportedSlot.affects(version) else {
            return
        }
        let from = try await connections.view(of: source)
        let to = try await connections.view(of: target)
        let owned = (from.myself?.slots ?? SlotSet()).intersection(to[move.source.id]?.slots ?? SlotSet())
        let open = Set(to.myself?.openSlots.map(\.slot) ?? [])
        guard let slot = owned.first(where: { !open.contains($0) }) ?? owned.intersection(move.slots).min() else {
            return
        }
        // The temporary owner is a third master, which redirects clients to the source. The source must know its config
        // epoch, or an UPDATE message would really reassign the slot.
        let other = to.nodes.first { node in
            node.isMaster && node.isResponsive && !node.isMyself && node.id != move.source.id
                && from[node.id].map { $0.configEpoch >= node.configEpoch } == true
        }
        let number = RESPCommand.Argument.number(slot)
        // An importing node ignores gossip about the slot. Without a third master, the target is down for a moment.
        let change: [RESPCommand.Argument] =
            other.map { ["SETSLOT", number, "NODE", .text($0.id.text)] } ?? ["DELSLOTS", number]
        let commands = [["SETSLOT", number, "STABLE"], change].map { RESPCommand("CLUSTER", arguments: $0) }
        if let error = try await connections.sendAll(commands, to: target).compactMap(\.error).first {
            throw .migration(.slotChangeRejected(target, slot: slot, reply: error))
        }
        var senders = [(source, from)]
        for name in move.others where name != source && name != target && other != nil {
            guard let view = try? await connections.view(of: name), view.myself?.id == other?.id else { continue }
            senders.insert((name, view), at: 0)
            break
        }
        var prompts: [GossipPrompt?] = []
        for (name, view) in senders {
            prompts.append(
                await GossipPrompt(from: name, view: view, to: (target, move.target.id), connections: connections)
            )
        }
        // Without a prompt, each of the two senders may need half a node timeout.
        let deadline = connections.clock.now + max(Self.minTimeout, connections.nodeTimeout * 2)
        while connections.clock.now < deadline {
            for prompt in prompts { await prompt?.send() }
            await connections.clock.waitUninterruptibly(for: .milliseconds(120))
            if try await connections.view(of: target)[move.source.id]?.slots.contains(slot) == true { return }
        }
        let restore = RESPCommand("CLUSTER", arguments: ["SETSLOT", number, "NODE", .text(move.source.id.text)])
        _ = try await connections.send(restore, to: target)
        throw .migration(.noBusMessages(source: source, target: target))
    }
}
