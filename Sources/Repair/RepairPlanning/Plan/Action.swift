package import ClusterModel

/// What a step does, in the terms in which the gate judges it.
///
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
    /// CLUSTER FAILOVER, on a replica.
    case failover(Failover)
    /// CLUSTER REPLICATE.
    case replicate(NodeID)
    /// REPLICAOF NO ONE.
    case promote
    /// REPLICAOF.
    case follow(Endpoint)
    /// FAILOVER TO, on a master outside of a cluster: it changes roles with a replica that has caught up.
    case switchOver(Endpoint)
    /// SENTINEL FAILOVER of the group with this name.
    case sentinelFailover(String)
    case meet(Endpoint, busPort: Int?)
    case forget(NodeID)
    case addSlots(SlotSet)
    /// CLUSTER SETSLOT … NODE.
    case assignSlot(Int, NodeID)
    /// CLUSTER SETSLOT … STABLE.
    case closeSlot(Int)
    case bumpEpoch
    /// A command that deletes or overwrites keys.
    case erase([CommandWord])
    /// SHUTDOWN with its arguments.
    case shutDown([CommandWord])
    case move(SlotMove)
    case machine(MachineWork)
    /// Saves the node's copy of the data, and changes nothing.
    case saveCopy
    case other([CommandWord])

    /// The command; for anything but a single command, its description.
    package var words: [CommandWord] {
        switch self {
        case .set(let name, let value): .plain("CONFIG", "SET", name) + [value]
        case .rewriteConfig: .plain("CONFIG", "REWRITE")
        case .failover(.coordinated): .plain("CLUSTER", "FAILOVER")
        case .failover(let kind): .plain("CLUSTER", "FAILOVER", kind.rawValue)
        case .replicate(let id): .plain("CLUSTER", "REPLICATE", id.text)
        case .promote: .plain("REPLICAOF", "NO", "ONE")
        case .follow(let master): .plain("REPLICAOF", master.host, String(master.port))
        case .switchOver(let to): .plain("FAILOVER", "TO", to.host, String(to.port), "TIMEOUT", "10000")
        case .sentinelFailover(let name): .plain("SENTINEL", "FAILOVER", name)
        case .meet(let node, let bus):
            .plain("CLUSTER", "MEET", node.host, String(node.port)) + (bus.map { [.text(String($0))] } ?? [])
        case .forget(let id): .plain("CLUSTER", "FORGET", id.text)
        case .addSlots(let slots): .plain("CLUSTER", "ADDSLOTS") + slots.map { .text(String($0)) }
        case .assignSlot(let slot, let id): .plain("CLUSTER", "SETSLOT", String(slot), "NODE", id.text)
        case .closeSlot(let slot): .plain("CLUSTER", "SETSLOT", String(slot), "STABLE")
        case .bumpEpoch: .plain("CLUSTER", "BUMPEPOCH")
        case .move(let move): move.words
        case .machine(let work): work.words
        case .saveCopy: .plain("SAVE-COPY")
        case .erase(let words), .shutDown(let words), .other(let words): words
        }
    }

    /// Reads a command.
    package init(_ words: [CommandWord]) {
        let texts = words.map { if case .text(let text) = $0 { text } else { "" } }
        let name = ServerCommand.find(texts)?.name ?? texts.first?.uppercased() ?? ""
        func text(_ index: Int) -> String { index < texts.count ? texts[index] : "" }
        func slot(_ index: Int) -> Int? { Int(text(index)).flatMap { SlotSet.all.contains($0) ? $0 : nil } }
        func address(_ index: Int) -> Endpoint? { Int(text(index + 1)).map { Endpoint(host: text(index), port: $0) } }
        let known: Action? =
            switch name {
            case "CONFIG SET" where words.count == 4: .set(text(2).lowercased(), words[3])
            case "CONFIG REWRITE": .rewriteConfig
            case "CLUSTER FAILOVER": .failover(Failover(rawValue: text(2).uppercased()) ?? .takeover)
            case "CLUSTER REPLICATE": NodeID(text(2)).map(Action.replicate)
            case "REPLICAOF", "SLAVEOF": text(1).uppercased() == "NO" ? .promote : address(1).map(Action.follow)
            case "FAILOVER": address(2).map(Action.switchOver)
            case "CLUSTER MEET": address(2).map { .meet($0, busPort: Int(text(4))) }
            case "CLUSTER FORGET": NodeID(text(2)).map(Action.forget)
            case "CLUSTER ADDSLOTS": .addSlots(SlotSet(texts.indices.compactMap(slot).map { $0...$0 }))
            case "CLUSTER ADDSLOTSRANGE":
                .addSlots(
                    SlotSet(
                        stride(from: 2, to: texts.count, by: 2).compactMap { index in
                            slot(index).flatMap { first in slot(index + 1).map { first...max(first, $0) } }
                        }
                    )
                )
            case "CLUSTER SETSLOT" where text(3).uppercased() == "STABLE": slot(2).map(Action.closeSlot)
            case "CLUSTER SETSLOT" where text(3).uppercased() == "NODE":
                slot(2).flatMap { slot in NodeID(text(4)).map { .assignSlot(slot, $0) } }
            case "CLUSTER BUMPEPOCH": .bumpEpoch
            case "SHUTDOWN": .shutDown(words)
            case "SAVE-COPY": .saveCopy
            case "CLUSTER FLUSHSLOT", "DEBUG": .erase(words)
            // These write, but overwrite no key.
            case "MIGRATE", "FUNCTION LOAD", "FUNCTION DELETE": nil
            case _ where name.hasPrefix("SENTINEL") && text(1).uppercased() == "FAILOVER": .sentinelFailover(text(2))
            default: ServerCommand.find(texts)?.writes == true ? .erase(words) : nil
            }
        self = known ?? .other(words)
    }
}
