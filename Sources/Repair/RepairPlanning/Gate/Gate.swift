package import ClusterModel
package import Derivations
package import Examination
import Facts
import Localization
import Nodes
package import RuleFormat
import Rules

/// Knows what the servers will do to the copies of the data after an action, and computes its risk from that.
///
/// Every step passes it when it is planned, and again right before it runs; so do undo and advice.
package struct Gate: Sendable {
    /// What an action may cost.
    package struct Verdict: Sendable {
        package var risk = Risk.safe
        /// Copies that it may overwrite and that no other copy provably holds: they are saved first.
        package var endangered: [DataCopy] = []
        /// What each side holds, a sentence for each copy.
        package var reasons: [String] = []
        /// Why it must not run, whoever confirms it.
        package var refusal: String?
        /// A running master that it replaces, and that must take no writes meanwhile.
        package var replaced: String?

        package var mayLose: Bool { risk == .destructive || refusal != nil }

        /// The same for somebody who runs the action by hand, so that nothing is saved.
        package var warning: String {
            refusal ?? Language.allCases.reduce(reasons.joined(separator: " ")) { $0.replacing($1.savesCopy, with: "") }
        }

        /// Records what becomes of a copy that is replaced by another.
        mutating func overwrite(
            _ copy: DataCopy,
            with other: DataCopy,
            _ containment: Containment,
            _ language: Language
        ) {
            guard containment != .contained, !endangered.contains(where: { $0.node == copy.node }) else { return }
            endangered.append(copy)
            risk = max(risk, containment == .presumed ? .disruptive : .destructive)
            let relation =
                switch containment {
                case .lacking: language.either("lacks some of its writes", "缺少它的部分写入")
                case .presumed where other.hasMoreFlushes(than: copy):
                    language.either("has been flushed at some time, and may lack its keys", "曾被清空过，可能缺少它的键")
                case .presumed:
                    language.either(
                        "should have all of it, but no replication id proves that",
                        "应当包含它的全部数据，但没有复制 ID 可以证明"
                    )
                default: language.either("may lack some of its writes", "可能缺少它的部分写入")
                }
            let (own, new) = (copy.summary(language), other.summary(language))
            let danger = language.either(
                "The copy of \(copy.node) (\(own)) may be replaced by that of \(other.node) (\(new)), which \(relation).",
                "\(copy.node) 的数据（\(own)）可能被 \(other.node) 的数据（\(new)）覆盖，后者\(relation)。"
            )
            let unsaved = language.either(" It can't be saved.", "这份数据无法保存。")
            reasons.append(danger + (copy.place == .unknown ? unsaved : language.savesCopy))
        }

        package init() {}
    }

    package var copies: Copies
    package var nodes: [String: NodeLimits] = [:]
    var language = Language.english
    /// The operator has said which nodes are gone.
    private var isRecovery = false
    /// The near ends of tunnels, at which no server reaches another.
    private var tunnels: Set<Endpoint> = []

    init(copies: Copies) {
        self.copies = copies
    }

    package init(_ examination: Examination) {
        copies = examination.copies
        language = examination.language
        isRecovery = examination.gone != nil
        let nodes = examination.sample.nodes
        // Where all servers are on one machine, a tunnel may have the port of the server behind it.
        tunnels = Set(nodes.filter(\.isBehindTunnel).map(\.endpoint)).subtracting(nodes.flatMap(\.insideEndpoints))
        for node in nodes {
            guard let info = node.info else { continue }
            self.nodes[node.name] = NodeLimits(info, node.nodes, node.clusterInfo)
        }
        for count in examination.sample.slotKeys { self.nodes[count.node]?.counts[count.slot] = count.keys }
        for census in examination.sample.censuses { self.nodes[census.node]?.hiddenKeys = census.hiddenKeys ?? 0 }
    }

    /// Judges an action on a node.
    package func judge(_ action: Action, on node: String) -> Verdict {
        var verdict = Verdict()
        if let address = action.address, tunnels.contains(address) {
            verdict.refusal = language.either(
                "\(address) is this machine's end of a tunnel, and \(node) can't reach it. Run rcdoctor where the servers "
                    + "reach each other, or name their own addresses with --map INSIDE=OUTSIDE.",
                "\(address) 是隧道在本机的一端，\(node) 无法访问它。请在服务器之间能互通的位置运行 rcdoctor，或用 --map INSIDE=OUTSIDE 给出它们自己的地址。"
            )
            return verdict
        }
        switch action {
        case .saveCopy: verdict.endangered = [copies[node]]
        case .rewriteConfig, .saveUsers, .deleteUser, .saveNodesConf, .forget, .deleteSlots, .flushSlots, .openSlots,
            .setEpoch, .unpause, .killScript, .flushScripts, .loadLibrary, .deleteLibrary, .machine(.restore):
            break
        case .reset: if copies[node].process?.isMaster == false { stop(node, isErased: true, &verdict) }
        case .set(let name, let value):
            verdict.refusal = nodes[node]?.eviction(bySetting: name, to: value.shown, node)
            if let file = copies[node].unloaded, name == (file == .aof ? "appendonly" : "save") {
                verdict.refusal =
                    "\(node) has not loaded its \(file == .aof ? "AOF" : "RDB file"), which holds data, and would "
                    + "overwrite it. Move that file to another folder first."
            }
            // An election that it allows is a forced failover, while the master is away.
            if ["failover", "validity", "priority"].contains(where: name.contains),
                copies[node].master.map({ copies[$0].place != .memory }) == true
            {
                takeOver(node, isCoordinated: false, &verdict)
            }
            if action.effects.contains(.data), name != "maxmemory-policy" {
                reconnect(node, asMaster: !["masterauth", "masteruser"].contains(name), &verdict)
            }
        case .unknown(let words):
            reconnect(node, asMaster: true, &verdict)
            verdict.risk = .destructive
            let name = words.prefix(2).shown
            verdict.reasons.append(
                language.either("rcdoctor does not know what \(name) does.", "rcdoctor 不知道 \(name) 的作用。")
            )
        case .setUser, .sentinelSet, .sentinelReset, .machine(.edit): reconnect(node, asMaster: true, &verdict)
        case .meet(let address, _):
            let met = copies.node(at: address.description)
            for (side, other) in [(node, met), (met, node)] {
                reconnect(side, asMaster: true, onlyRunning: true, &verdict)
                outvote(side, meeting: other, &verdict)
                verdict.refusal = verdict.refusal ?? lossByJoining(side, to: other)
            }
        case .bumpEpoch:
            outvote(node, &verdict)
            take(nodes[node]?.slots ?? SlotSet(), for: node, &verdict)
        case .failover(let kind):
            // Without a vote, two masters may serve the same slots, unless the old one is known to be gone.
            verdict.risk = kind == .takeover && !isRecovery ? .destructive : .disruptive
            takeOver(node, isCoordinated: kind == .coordinated, &verdict)
        case .sentinelFailover(let name):
            verdict.risk = .disruptive
            guard let candidate = copies.sentinels.first(where: { $0.node == node && $0.group == name })?.candidate
            else {
                break
            }
            takeOver(candidate, isCoordinated: copies[candidate].process?.linkIsUp == true, &verdict)
            verdict.replaced = nil
        case .promote:
            verdict.risk = .disruptive
            verdict.refusal = nodes[node]?.evictionAsMaster(node)
            for follower in copies.followers(of: node) { sync(follower, from: copies[node], &verdict) }
        case .switchOver(let address):
            verdict.risk = .disruptive
            let successor = copies.node(at: address.description)
            verdict.refusal = nodes[successor]?.evictionAsMaster(successor)
        case .follow(let address): follow(node, copies.node(at: address.description), &verdict)
        case .replicate(let id): follow(node, name(of: id) ?? id.short, &verdict)
        case .machine(.start(let server)): start(node, server, &verdict)
        case .machine(.stop): stop(node, &verdict)
        case .shutDown(let words):
            verdict.risk = .disruptive
            if !words.contains(.text("SAVE")) { stop(node, &verdict) }
        case .erase:
            guard !copies[node].isEmpty else { break }
            verdict.risk = .destructive
            verdict.endangered = [copies[node]]
            let summary = copies[node].summary(language)
            verdict.reasons = [
                language.either("It changes the copy of \(node) (\(summary)).", "它会改动 \(node) 的数据（\(summary)）。")
                    + language.savesCopy
            ]
        case .addSlotRange(let slots): verdict.refusal = objection(toGiving: SlotSet(range: slots), to: node)
        case .addSlots(let slots): verdict.refusal = objection(toGiving: slots, to: node)
        case .assignSlot(let slot, let id):
            guard let owner = name(of: id) else { break }
            verdict.refusal = objection(toGiving: SlotSet(range: slot...slot), to: owner)
            take(SlotSet(range: slot...slot), for: owner, &verdict)
        case .closeSlots(let slots):
            verdict.refusal = slots.lazy.compactMap { objection(toClosing: $0, at: node) }.first
        case .move(let move): judge(move, &verdict)
        }
        return refusingUnsaved(verdict)
    }

    /// Judges advice in which a person has to fill in the new master of a node.
    func judgeNewMaster(of node: String) -> Verdict {
        var verdict = Verdict()
        if copies[node].place == .memory { follow(node, language.either("its new master", "它的新主节点"), &verdict) }
        return refusingUnsaved(verdict)
    }

    /// Judges advice in which a person picks the replica that gets a new master: it must hold for any of them.
    func judgeNewMasterOfAnyReplica() -> Verdict {
        var verdict = Verdict()
        for copy in copies.all.sorted(by: { $0.node < $1.node }) where copy.master != nil && !copy.isEmpty {
            let own = judgeNewMaster(of: copy.node)
            guard own.mayLose else { continue }
            verdict.risk = .destructive
            verdict.reasons.append(own.warning)
        }
        return verdict
    }

    /// Judges advice to start a server whose files are out of sight: its running replicas copy whatever it loads.
    func judgeStart(of node: String) -> Verdict {
        var verdict = Verdict()
        for follower in copies.followers(of: node) where follower.place == .memory && !follower.isEmpty {
            sync(follower, from: copies[node], &verdict)
        }
        return verdict
    }

    /// A plan promises no saved copy that can't be read.
    private func refusingUnsaved(_ verdict: Verdict) -> Verdict {
        guard verdict.refusal == nil,
            let copy = verdict.endangered.first(where: { !$0.isEmpty && nodes[$0.node]?.servesNoKeys == true })
        else { return verdict }
        var verdict = verdict
        verdict.refusal = language.either(
            "\(copy.node) would lose its copy (\(copy.summary)), and rcdoctor can't save it: a replica whose master has "
                + "no slots serves no keys. Run BGSAVE there and copy the RDB file elsewhere; then do it by hand.",
            "\(copy.node) 会丢失它的数据（\(copy.summary(language))），而 rcdoctor 无法保存：主节点没有槽时，从节点不提供任何键。"
                + "请在该节点上执行 BGSAVE，把 RDB 文件复制到别处，然后手动操作。"
        )
        return verdict
    }

    /// Takes an action as done, so that the steps after it are judged by what they will find.
    package mutating func apply(_ action: Action, on node: String) {
        switch action {
        case .set(let name, let value): nodes[node]?.set(name, value.shown)
        case .failover: changeRoles(to: node)
        case .switchOver(let address): changeRoles(to: copies.node(at: address.description))
        case .sentinelFailover(let name):
            if let candidate = copies.sentinels.first(where: { $0.node == node && $0.group == name })?.candidate {
                changeRoles(to: candidate)
            }
        case .promote: copies[node].master = nil
        case .follow(let address):
            copies[node].master = copies.node(at: address.description)
            // A recovery goes on only when the link is up.
            if isRecovery { copies[node].process?.linkIsUp = true }
        case .replicate(let id): copies[node].master = name(of: id)
        case .erase: copies[node].erase()
        case .move(let move):
            nodes[move.source.node]?.giveUp(move.slots)
            if move.kind == .slots { nodes[move.target.node]?.slots.formUnion(move.slots) }
        case .addSlots(let slots): nodes[node]?.slots.formUnion(slots)
        case .addSlotRange(let slots): nodes[node]?.slots.formUnion(SlotSet(range: slots))
        case .flushSlots: nodes[node]?.giveUp(.all)
        default: break
        }
    }

    private mutating func changeRoles(to winner: String) {
        guard let old = copies[winner].master else { return }
        // A master that hands over to a linked replica is linked to it in turn.
        let isLinked = copies[winner].process?.linkIsUp == true
        copies[old].process?.linkIsUp = isLinked
        for node in [old] + copies.followers(of: old).map(\.node) { copies[node].master = winner }
        copies[winner].master = nil
    }

    package func name(of id: NodeID) -> String? { nodes.first { $0.value.id == id }?.key }

    // MARK: - Full syncs

    /// Copies that are cut off from their master, which is all that keeps them.
    ///
    /// - Parameter node: a change there may end that; a Sentinel concerns all of them.
    func cutOff(near node: String, asMaster: Bool = true) -> [DataCopy] {
        let near = copies.contains(node) ? [copies[node]] + (asMaster ? copies.followers(of: node) : []) : copies.all
        return near.filter { $0.master != nil && $0.process?.linkIsUp != true && $0.process?.isSyncing != true }
    }

    private func reconnect(_ node: String, asMaster: Bool, onlyRunning: Bool = false, _ verdict: inout Verdict) {
        for copy in cutOff(near: node, asMaster: asMaster) {
            guard let master = copy.master.map({ copies[$0] }) else { continue }
            // An introduction or a Sentinel reaches no node that is away.
            let needsBoth = onlyRunning || !copies.contains(node)
            if needsBoth, copy.place != .memory || master.place != .memory { continue }
            sync(copy, from: master, &verdict)
        }
    }

    private func sync(_ copy: DataCopy, from master: DataCopy, _ verdict: inout Verdict) {
        verdict.overwrite(copy, with: master, copies.survival(of: copy, under: master), language)
    }

    /// The old master and the other replicas will sync from the winner, those that are away when they return.
    private func takeOver(_ node: String, isCoordinated: Bool, _ verdict: inout Verdict) {
        verdict.refusal = nodes[node]?.evictionAsMaster(node)
        guard let master = copies[node].master else { return }
        // A server that has come back under another id is not a member, and follows nobody.
        let isForeignNode = nodes[master]?.id != nil && nodes[node]?.masterID.map { $0 != nodes[master]?.id } == true
        if !isCoordinated, !isForeignNode {
            sync(copies[master], from: copies[node], &verdict)
            if copies[master].place == .memory { verdict.replaced = master }
        }
        for other in copies.followers(of: master) where other.node != node {
            if isCoordinated, other.process?.linkIsUp == true { continue }
            sync(other, from: copies[node], &verdict)
        }
    }

    private func follow(_ node: String, _ master: String, _ verdict: inout Verdict) {
        verdict.risk = .disruptive
        verdict.refusal = unreadable(from: master, at: node)
        // What a linked replica has from its master stays there.
        if copies[node].process?.linkIsUp == true, let old = copies[node].master {
            if copies[node].hasOwnKeys(beside: copies[old]) { sync(copies[node], from: copies[old], &verdict) }
            return
        }
        // No client has deleted anything on a cluster node without slots.
        if copies[node].isEmpty, nodes[node]?.id != nil, nodes[node]?.slots.isEmpty == true { return }
        sync(copies[node], from: copies[master], &verdict)
        if copies[node].process?.isMaster == true { verdict.replaced = node }
    }

    private func start(_ node: String, _ server: ServerStart, _ verdict: inout Verdict) {
        verdict.risk = .disruptive
        let stored = copies[node]
        var loaded = stored
        if [.rdb, .aof].contains(stored.place), (stored.place == .aof) != (server.appendonly ?? stored.files.readsAOF) {
            // It reads the other kind of file, and soon overwrites this one.
            loaded.erase()
            if stored.master == nil { verdict.overwrite(stored, with: loaded, .lacking, language) }
        }
        if let master = stored.master.map({ copies[$0] }) {
            // While its master is stopped too, it only serves its own data; the master's start is judged then.
            let isStopped = [.rdb, .aof, .none].contains(master.place)
            if !isStopped || loaded.place != stored.place { sync(stored, from: master, &verdict) }
        }
        for follower in copies.followers(of: node) { sync(follower, from: loaded, &verdict) }
    }

    /// - Parameter isErased: its files are replaced, too.
    private func stop(_ node: String, isErased: Bool = false, _ verdict: inout Verdict) {
        verdict.risk = .disruptive
        let copy = copies[node]
        if copy.isEmpty || copy.process?.writesAOF == true && !isErased || copy.process?.linkIsUp == true { return }
        let others = copies.all.filter { $0.node != node && $0.place == .memory }
        if others.contains(where: { $0.holds(copy) == .contained }) { return }
        verdict.risk = .destructive
        verdict.endangered = [copy]
        verdict.reasons = [
            language.either(
                "\(node) (\(copy.summary)) may hold writes that are in no file and on no other node.",
                "\(node)（\(copy.summary(language))）可能持有任何文件和其他节点都没有的写入。"
            )
        ]
    }

    /// A master that hears of a higher config epoch for its slots deletes its keys in them.
    private func outvote(_ node: String, meeting other: String? = nil, _ verdict: inout Verdict) {
        guard let own = nodes[node]?.slots else { return }
        // A node that knows nobody, and that nobody is introduced to, hears nothing.
        for (name, rival) in nodes.sorted(by: { $0.key < $1.key })
        where name != node && (rival.knowsOthers || name == other) {
            let shared = rival.slots.intersection(own)
            if !shared.isEmpty, rival.keys(in: shared) != 0 {
                verdict.overwrite(copies[name], with: copies[node], copies[node].holds(copies[name]), language)
            }
        }
    }

    // MARK: - Slots and keys

    private var masters: [(name: String, limits: NodeLimits)] {
        nodes.filter { $0.value.id != nil && $0.value.isMaster }.map { ($0, $1) }.sorted { $0.name < $1.name }
    }

    /// Why a master may evict keys if slots are spread evenly by a tool that does not measure them.
    var evictionByRebalancing: String? {
        let share = HashSlot.count / max(1, masters.count) + 1
        let sources = masters.filter { $0.limits.slots.count > share }
        return masters.filter { $0.limits.slots.count < share - 1 }.flatMap { name, target in
            sources.compactMap { target.eviction(byKeysOf: $0.limits, name) }
        }.first
    }

    /// Why a master may delete the keys of a slot that it gets without the protection of `UnclaimedSlots`.
    func lossByMoving(to isTarget: (NodeLimits) -> Bool = { _ in true }) -> String? {
        guard masters.contains(where: { $0.limits.keys > 0 }) else { return nil }
        for (name, target) in masters where isTarget(target) {
            guard let version = target.version, version.mayDropMovedSlot else { continue }
            return language.either(
                "\(name) runs \(version), which can delete the keys of a slot that has just moved to it "
                    + "(redis/redis#12564). Upgrade to 7.2.4 or later first; the moves of rcdoctor fix are not affected.",
                "\(name) 运行的 \(version) 可能删除刚迁入的槽中的键（redis/redis#12564）。"
                    + "请先升级到 7.2.4 或更高版本；rcdoctor fix 的迁移不受影响。"
            )
        }
        return nil
    }

    /// Why a lone node may merge two clusters: one that still lists it takes its gossip, and meets all that it meets.
    func lossByJoining(_ node: String, to member: String) -> String? {
        guard let lone = nodes[node], let id = lone.id, lone.hasBeenMember, !lone.knowsOthers,
            let memberID = nodes[member]?.id, !nodes.values.contains(where: { $0.knows(memberID) && $0.knows(id) })
        else { return nil }
        return language.either(
            "\(node) has been in a cluster under its present id. If another cluster still lists it, the two merge, and "
                + "masters delete the keys of the slots that they lose. If the node is free to join, first give it a new "
                + "id: CLUSTER RESET HARD.",
            "\(node) 曾以当前 ID 加入过某个集群。如果另一个集群仍列有它，两个集群会合并，主节点会删除其失去的槽中的键。"
                + "如果该节点可以加入，请先为它换一个 ID：CLUSTER RESET HARD。"
        )
    }

    /// A replica that hears that its master has lost a slot deletes its own keys of it, even with its link down.
    private func take(_ slots: SlotSet, for owner: String, _ verdict: inout Verdict) {
        for (name, master) in masters where name != owner && !master.slots.intersection(slots).isEmpty {
            for replica in cutOff(near: name) { sync(replica, from: copies[name], &verdict) }
        }
    }

    private func objection(toGiving slots: SlotSet, to owner: String) -> String? {
        // A node that knows nobody hears of no new owner.
        for (name, other) in masters where name != owner && other.knowsOthers {
            let claimed = other.slots.intersection(slots)
            if let keys = other.keys(in: claimed), keys > 0 {
                return "\(name) holds \(Self.keys(keys)) of slots \(claimed), and would delete them with the slots."
            }
            // Hidden keys of the new owner show again; those of others stay hidden, and a restart deletes them.
            if other.hides(in: slots), nodes[owner]?.hiddenKeys ?? 0 == 0 { return Self.hidden(other, name) }
        }
        return nil
    }

    private func objection(toClosing slot: Int, at node: String) -> String? {
        let isOwner = nodes[node]?.slots.contains(slot) == true
        for (name, other) in masters where !other.slots.contains(slot) && (isOwner || name == node) {
            if other.hides(in: SlotSet(range: slot...slot)) { return Self.hidden(other, name) }
            if let keys = other.counts[slot], keys > 0 {
                return "\(name) holds \(Self.keys(keys)) of slot \(slot); with the slot closed, no client reaches them."
            }
        }
        return nil
    }

    private func judge(_ move: SlotMove, _ verdict: inout Verdict) {
        verdict.risk = .disruptive
        let (source, target) = (move.source.node, move.target.node)
        guard let from = nodes[source], let to = nodes[target] else { return }
        take(move.slots, for: target, &verdict)
        let keys = from.keys(in: move.slots) ?? from.estimatedKeys(in: move.slots)
        if keys > 0 || move.kind == .slots { verdict.refusal = unreadable(from: source, at: target) }
        verdict.refusal = verdict.refusal ?? to.lacksRoom(for: keys.times(from.bytesPerKey), target)
        guard move.kind == .keys else { return }
        if to.knows(move.source.id), !from.knows(move.target.id) {
            verdict.refusal = "\(target) is not a member of the cluster of \(source), so it gets none of its slots."
        }
        guard keys > 0 else { return }
        let origin: String
        if !to.knows(move.source.id) {
            origin = "\(source) is not a member of the cluster of \(target)"
        } else if !from.slots.isEmpty, from.slots.subtracting(to.slots).isEmpty {
            origin = "\(source) has been replaced by \(target) as the master of its shard"
        } else if let process = copies[source].process, [.rdb, .aof].contains(process.loaded), !process.hasImported,
            process.isUnwritten
        {
            origin = "\(source) loaded these keys from a file, which may be old"
        } else {
            return
        }
        verdict.risk = .destructive
        verdict.reasons += [
            "\(origin). Moving its \(Self.keys(keys)) to \(target) brings back those that clients have deleted since."
        ]
    }

    /// Snapshots and the payloads of MIGRATE have the RDB version of their writer.
    func unreadable(from writer: String, at reader: String) -> String? {
        guard let written = nodes[writer]?.version?.rdbVersion, nodes[reader]?.version?.reads(rdb: written) == false
        else { return nil }
        return
            "\(reader) can't read the data format of \(writer) (RDB version \(written)). Run the same server version "
            + "on both first."
    }

    private static func hidden(_ node: NodeLimits, _ name: String) -> String {
        "\(name) has \(keys(node.hiddenKeys)) that DBSIZE counts and no slot shows; they may belong to this slot."
    }

    private static func keys(_ count: Int) -> String { Formatter.plural(Int64(count), "key") }
}

extension DataCopy {
    /// What it holds, in a few words.
    var summary: String { summary(.english) }

    func summary(_ language: Language) -> String {
        let size = Formatter.bytes(Int64(bytes ?? 0))
        let offset = position.map { position in
            let (offset, id) = (position.offset, position.id.prefix(8))
            return language.either(", offset \(offset) of history \(id)", "，复制历史 \(id) 的偏移量 \(offset)")
        }
        let age = changed.map { changed in
            let time = Formatter.duration(Int64(max(0, -changed)), in: language)
            return language.either(", last written \(time) ago", "，\(time)前最后一次写入")
        }
        var count = language.either(Formatter.plural(Int64(keys ?? 0), "key"), "\(keys ?? 0) 个键")
        if process?.libraries ?? 0 > 0 { count += language.either(" and functions", "和函数") }
        let amount = bytes == 0 ? "" : language.either(", ", "，") + size
        return switch place {
        case .memory: count + (isEmpty ? "" : amount + (offset ?? ""))
        case .rdb: language.either("an RDB file of \(size)", "\(size) 的 RDB 文件") + (offset ?? "") + (age ?? "")
        case .aof: language.either("an AOF of \(size)", "\(size) 的 AOF") + (age ?? "")
        case .none: language.either("no data", "没有数据")
        case .unknown: language.either("can't be examined", "无法检查")
        }
    }
}

extension Language {
    /// How a reason ends if the copy is saved; it is left out where a person runs the command.
    package var savesCopy: String { either(" rcdoctor saves it first.", "rcdoctor 会先保存它。") }
}
