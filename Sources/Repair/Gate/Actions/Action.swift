package import ClusterModel
package import Deployment

/// Everything that a repair can do to a node.
///
/// ``EffectPredictor`` says what each case does to a cluster, and ``Gate`` computes the risk from that.
/// Commands from rule files, journals and advice become actions in one place, `init(_:)`.
package enum Action: Sendable, Hashable {
    package enum Failover: String, Sendable {
        /// The master agrees, and waits until the replica has caught up.
        case coordinated = ""
        case force = "FORCE"
        case takeover = "TAKEOVER"
    }

    /// CONFIG SET; the name is in lower case.
    case set(String, CommandWord)
    case rewriteConfig
    /// ACL SETUSER.
    case setUser(String, rules: [CommandWord])
    case deleteUser(String)
    /// ACL SAVE.
    case saveUsers
    case sentinelSet(group: String, name: String, CommandWord)
    case sentinelReset(group: String)
    case sentinelRemove(group: String)
    case sentinelMonitor(group: String, PeerAddress, quorum: Int)
    /// CLUSTER FAILOVER, on a replica.
    case failover(Failover)
    /// CLUSTER REPLICATE.
    case replicate(NodeID)
    /// REPLICAOF NO ONE.
    case promote
    /// REPLICAOF.
    case replicaOf(PeerAddress)
    /// FAILOVER TO, on a master outside of a cluster: it changes roles with a replica that has caught up.
    case switchOver(PeerAddress)
    /// SENTINEL FAILOVER of the group with this name.
    case sentinelFailover(String)
    case meet(PeerAddress, busPort: Int?)
    case forget(NodeID)
    /// CLUSTER RESET, which a master with keys refuses; a replica drops its keys.
    case reset(isHard: Bool)
    case addSlots(SlotSet)
    /// CLUSTER ADDSLOTSRANGE (7.0 and later).
    case addSlotRange(ClosedRange<Int>)
    case deleteSlots(SlotSet)
    /// CLUSTER FLUSHSLOTS, which a node with keys refuses.
    case flushSlots
    /// CLUSTER SETSLOT … NODE.
    case assignSlot(Int, NodeID)
    /// CLUSTER SETSLOT … IMPORTING or MIGRATING, for each slot.
    case openSlots(SlotSet, isImporting: Bool, peer: NodeID)
    /// CLUSTER SETSLOT … STABLE, for each slot.
    case closeSlots(SlotSet)
    case setEpoch(Int)
    case bumpEpoch
    /// CLUSTER SAVECONFIG.
    case saveNodesConf
    /// CLIENT UNPAUSE.
    case unpause
    /// SCRIPT KILL or FUNCTION KILL, which the server refuses once the script has written.
    case killScript(isFunction: Bool)
    /// SCRIPT FLUSH ASYNC.
    case flushScripts
    /// FUNCTION LOAD, which replaces no library.
    case loadLibrary(CommandWord)
    case deleteLibrary(String)
    /// A command that deletes or overwrites keys.
    case erase([CommandWord])
    /// SHUTDOWN with its arguments.
    case shutDown([CommandWord])
    case move(SlotMove)
    case onHost(HostOperation)
    /// Backs up the node's dataset, and changes nothing.
    case saveCopy
    /// BGSAVE on a master that has imported keys, and has no AOF.
    case saveKeys
    /// BGSAVE or BGREWRITEAOF on a node without keys, so that a restart brings no old keys back.
    case clearFile(DataFile)
    /// CLIENT KILL TYPE pubsub.
    case disconnectSubscribers
    /// Any other command: it may do anything.
    case unknown([CommandWord])

    /// The command; for anything but a single command, its description.
    package var argv: [CommandWord] {
        switch self {
        case .set(let name, let value): .plain("CONFIG", "SET", name) + [value]
        case .rewriteConfig: .plain("CONFIG", "REWRITE")
        case .setUser(let name, let rules): .plain("ACL", "SETUSER", name) + rules
        case .deleteUser(let name): .plain("ACL", "DELUSER", name)
        case .saveUsers: .plain("ACL", "SAVE")
        case .sentinelSet(let group, let name, let value): .plain("SENTINEL", "SET", group, name) + [value]
        case .sentinelReset(let group): .plain("SENTINEL", "RESET", group)
        case .sentinelRemove(let group): .plain("SENTINEL", "REMOVE", group)
        case .sentinelMonitor(let group, let master, let quorum):
            .plain("SENTINEL", "MONITOR", group, master.host, String(master.port), String(quorum))
        case .failover(.coordinated): .plain("CLUSTER", "FAILOVER")
        case .failover(let kind): .plain("CLUSTER", "FAILOVER", kind.rawValue)
        case .replicate(let id): .plain("CLUSTER", "REPLICATE", id.text)
        case .promote: .plain("REPLICAOF", "NO", "ONE")
        case .replicaOf(let master): .plain("REPLICAOF", master.host, String(master.port))
        case .switchOver(let to): .plain("FAILOVER", "TO", to.host, String(to.port), "TIMEOUT", "10000")
        case .sentinelFailover(let name): .plain("SENTINEL", "FAILOVER", name)
        case .meet(let node, let bus):
            .plain("CLUSTER", "MEET", node.host, String(node.port)) + (bus.map { [.text(String($0))] } ?? [])
        case .forget(let id): .plain("CLUSTER", "FORGET", id.text)
        case .reset(let isHard): .plain("CLUSTER", "RESET") + (isHard ? .plain("HARD") : [])
        case .addSlots(let slots): .plain("CLUSTER", "ADDSLOTS") + slots.map { .text(String($0)) }
        case .addSlotRange(let slots):
            .plain("CLUSTER", "ADDSLOTSRANGE", String(slots.lowerBound), String(slots.upperBound))
        case .deleteSlots(let slots): .plain("CLUSTER", "DELSLOTS") + slots.map { .text(String($0)) }
        case .flushSlots: .plain("CLUSTER", "FLUSHSLOTS")
        case .assignSlot(let slot, let id): .plain("CLUSTER", "SETSLOT", String(slot), "NODE", id.text)
        case .openSlots(let slots, let isImporting, let peer):
            .plain("CLUSTER", "SETSLOT", slots.description, isImporting ? "IMPORTING" : "MIGRATING", peer.text)
        case .closeSlots(let slots): .plain("CLUSTER", "SETSLOT", slots.description, "STABLE")
        case .setEpoch(let epoch): .plain("CLUSTER", "SET-CONFIG-EPOCH", String(epoch))
        case .bumpEpoch: .plain("CLUSTER", "BUMPEPOCH")
        case .saveNodesConf: .plain("CLUSTER", "SAVECONFIG")
        case .unpause: .plain("CLIENT", "UNPAUSE")
        case .killScript(let isFunction): .plain(isFunction ? "FUNCTION" : "SCRIPT", "KILL")
        case .flushScripts: .plain("SCRIPT", "FLUSH", "ASYNC")
        case .loadLibrary(let code): .plain("FUNCTION", "LOAD") + [code]
        case .deleteLibrary(let name): .plain("FUNCTION", "DELETE", name)
        case .move(let move): move.argv
        case .onHost(let work): work.argv
        case .saveCopy: .plain("SAVE-COPY")
        case .saveKeys: .plain("SAVE-KEYS")
        case .clearFile(let file): .plain("CLEAR-FILE", file.rawValue)
        case .disconnectSubscribers: .plain("CLIENT", "KILL", "TYPE", "pubsub")
        case .erase(let argv), .shutDown(let argv), .unknown(let argv): argv
        }
    }

    /// Whether the action is CLUSTER SETSLOT, for one slot or for several.
    package var isSetSlot: Bool {
        switch self {
        case .assignSlot, .openSlots, .closeSlots: true
        default: false
        }
    }

    /// The commands to send: usually one, but one per slot for CLUSTER SETSLOT.
    package var commands: [[CommandWord]] {
        switch self {
        case .openSlots(let slots, _, _), .closeSlots(let slots):
            let argv = argv
            return slots.map { argv[..<2] + [.text(String($0))] + argv[3...] }
        default: return [argv]
        }
    }

    /// The address that the action makes its node connect to.
    package var address: PeerAddress? {
        switch self {
        case .replicaOf(let address), .switchOver(let address), .meet(let address, _),
            .sentinelMonitor(_, let address, _):
            address
        case .move(let move): move.target.address
        case .onHost(.edit(let step, _)):
            if case .startAsReplica(let master) = step.edit { master } else { nil }
        // Listed in full, so that a new action with an address can't bypass the gate's check.
        case .set, .rewriteConfig, .setUser, .deleteUser, .saveUsers, .sentinelSet, .sentinelReset, .sentinelRemove,
            .failover, .replicate, .promote, .sentinelFailover, .forget, .reset, .addSlots, .addSlotRange, .deleteSlots,
            .flushSlots, .assignSlot, .openSlots, .closeSlots, .setEpoch, .bumpEpoch, .saveNodesConf, .unpause,
            .killScript, .flushScripts, .loadLibrary, .deleteLibrary, .erase, .shutDown, .onHost, .saveCopy, .saveKeys,
            .clearFile, .disconnectSubscribers, .unknown:
            nil
        }
    }

    /// Parses a command; an unrecognized command or form becomes `unknown`.
    package init(_ argv: [CommandWord]) {
        let texts = argv.map { if case .text(let text) = $0 { text } else { "" } }
        let first = texts.first?.uppercased() ?? ""
        func text(_ index: Int) -> String { index < texts.count ? texts[index] : "" }
        func slot(_ index: Int) -> Int? { Int(text(index)).flatMap { SlotSet.all.contains($0) ? $0 : nil } }
        func address(_ index: Int) -> PeerAddress? {
            Int(text(index + 1)).map { PeerAddress(parsedFromCommand: Endpoint(host: text(index), port: $0)) }
        }
        var slots: SlotSet? {
            let numbers = texts.indices.dropFirst(2).compactMap(slot)
            return numbers.count == texts.count - 2 ? SlotSet(numbers.map { $0...$0 }) : nil
        }
        let name = first == "SENTINEL" ? "SENTINEL \(text(1).uppercased())" : ServerCommand.find(texts)?.name ?? first
        let known: Action? =
            switch name {
            case "CONFIG SET" where argv.count == 4: .set(text(2).lowercased(), argv[3])
            case "CONFIG REWRITE": .rewriteConfig
            case "ACL SETUSER": .setUser(text(2), rules: Array(argv.dropFirst(3)))
            case "ACL DELUSER" where argv.count == 3: .deleteUser(text(2))
            case "ACL SAVE": .saveUsers
            case "SENTINEL SET" where argv.count == 5: .sentinelSet(group: text(2), name: text(3), argv[4])
            case "SENTINEL RESET": .sentinelReset(group: text(2))
            case "SENTINEL REMOVE": .sentinelRemove(group: text(2))
            case "SENTINEL MONITOR":
                address(3).flatMap { master in Int(text(5)).map { .sentinelMonitor(group: text(2), master, quorum: $0) }
                }
            case "SENTINEL FAILOVER": .sentinelFailover(text(2))
            case "CLUSTER FAILOVER": Failover(rawValue: text(2).uppercased()).map(Action.failover)
            case "CLUSTER REPLICATE": NodeID(text(2)).map(Action.replicate)
            case "REPLICAOF", "SLAVEOF": text(1).uppercased() == "NO" ? .promote : address(1).map(Action.replicaOf)
            case "FAILOVER": address(2).map(Action.switchOver)
            case "CLUSTER MEET": address(2).map { .meet($0, busPort: Int(text(4))) }
            case "CLUSTER FORGET": NodeID(text(2)).map(Action.forget)
            case "CLUSTER RESET": .reset(isHard: text(2).uppercased() == "HARD")
            case "CLUSTER ADDSLOTS": slots.map(Action.addSlots)
            case "CLUSTER ADDSLOTSRANGE" where argv.count == 4:
                slot(2).flatMap { first in slot(3).map { .addSlotRange(first...max(first, $0)) } }
            case "CLUSTER ADDSLOTSRANGE":
                .addSlots(
                    SlotSet(
                        stride(from: 2, to: texts.count, by: 2).compactMap { index in
                            slot(index).flatMap { first in slot(index + 1).map { first...max(first, $0) } }
                        }
                    )
                )
            case "CLUSTER DELSLOTS": slots.map(Action.deleteSlots)
            case "CLUSTER FLUSHSLOTS": .flushSlots
            case "CLUSTER SETSLOT":
                SlotSet(text: text(2)).flatMap { Self.setSlots($0, state: text(3).uppercased(), node: NodeID(text(4))) }
            case "CLUSTER SET-CONFIG-EPOCH": Int(text(2)).map(Action.setEpoch)
            case "CLUSTER BUMPEPOCH": .bumpEpoch
            case "CLUSTER SAVECONFIG": .saveNodesConf
            case "CLIENT UNPAUSE": .unpause
            case "SCRIPT KILL", "FUNCTION KILL": .killScript(isFunction: first == "FUNCTION")
            case "SCRIPT FLUSH" where text(2).uppercased() == "ASYNC": .flushScripts
            case "FUNCTION LOAD": argv.count == 3 ? .loadLibrary(argv[2]) : nil
            case "FUNCTION DELETE": .deleteLibrary(text(2))
            case "SHUTDOWN" where text(1).uppercased() != "ABORT": .shutDown(argv)
            case "SAVE-COPY": .saveCopy
            case "SAVE-KEYS": .saveKeys
            case "CLEAR-FILE": DataFile(rawValue: text(1)).map(Action.clearFile)
            case "CLIENT KILL" where argv == Action.disconnectSubscribers.argv: .disconnectSubscribers
            case "CLUSTER FLUSHSLOT", "DEBUG": .erase(argv)
            // MIGRATE deletes only what the target has confirmed.
            case "MIGRATE": nil
            default: ServerCommand.find(texts)?.writes == true ? .erase(argv) : nil
            }
        self = known ?? .unknown(argv)
    }

    private static func setSlots(_ slots: SlotSet, state: String, node: NodeID?) -> Action? {
        switch state {
        case "STABLE": .closeSlots(slots)
        case "NODE" where slots.count == 1: node.flatMap { node in slots.min().map { .assignSlot($0, node) } }
        case "IMPORTING", "MIGRATING": node.map { .openSlots(slots, isImporting: state == "IMPORTING", peer: $0) }
        default: nil
        }
    }
}

/// Plans and journals encode a command as an array of arguments, and any other action as an object.
extension Action: Codable {
    private struct Work: Codable {
        var move: SlotMove?
        var machine: HostOperation?
    }

    package init(from decoder: any Decoder) throws {
        guard (try? decoder.unkeyedContainer()) == nil else {
            self.init(try [CommandWord](from: decoder))
            return
        }
        // Journals of 1.3 have an action that stops a server, as the undo of its start.
        let work = try? Work(from: decoder)
        self = work?.move.map(Action.move) ?? work?.machine.map(Action.onHost) ?? .unknown([])
    }

    package func encode(to encoder: any Encoder) throws {
        switch self {
        case .move(let move): try Work(move: move).encode(to: encoder)
        case .onHost(let work): try Work(machine: work).encode(to: encoder)
        default: try argv.encode(to: encoder)
        }
    }
}

extension Action {
    package var enablesAOF: Bool { self == .set("appendonly", .text("yes")) }
}
