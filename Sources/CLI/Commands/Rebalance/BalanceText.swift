import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import Localization
import RepairPlanning
import Reports
import Rules
import Samples

/// The slots and the memory of each master, as they are and as some migrations would leave them.
struct BalanceText {
    private let moves: [SlotMove]
    private let masters: [Server]
    private let sizes: SlotSizes
    private let examination: Examination
    private let style: TerminalStyle

    /// Nil unless the slots were measured.
    init?(after steps: [RepairStep], in examination: Examination, style: TerminalStyle) {
        guard let sizes = examination.slotSizes else { return nil }
        let moves = steps.compactMap(\.move).filter { $0.kind == .slots }
        let targets = Set(moves.map(\.target.node))
        masters = examination.deployment.queried.filter {
            $0.isClusterMaster && !$0.servedSlots.isEmpty || targets.contains($0.name)
        }.sorted { $0.name < $1.name }
        self.moves = moves
        self.sizes = sizes
        self.examination = examination
        self.style = style
    }

    var text: String { "\n" + table + total + dominantSlot }

    private var table: String {
        let heading = style.localized("master|slots|keys|memory").split(separator: "|").map(String.init)
        let rows = masters.map { master in
            let before = master.servedSlots
            let after = slotsAfterwards(of: master)
            let used = master.memory ?? 0
            let usedAfter = max(0, used.minus(sizes.bytes(in: before)).plus(sizes.bytes(in: after)))
            // The slots were measured before the first step, so the totals come from the latest scan.
            let keys = master.keys
            let keysAfter = after.isEmpty ? 0 : max(0, keys.minus(sizes.keys(in: before)).plus(sizes.keys(in: after)))
            return [
                examination.diagnosis.labels[master.name],
                change(before.count.grouped, to: after.count.grouped),
                change(keys.grouped, to: keysAfter.grouped),
                change(size(used), to: size(usedAfter)),
            ]
        }
        return TextTable.lines([heading] + rows).map { "  \($0)\n" }.joined()
    }

    private var total: String {
        let moved = moves.reduce(SlotSet()) { $0.union($1.slots) }
        guard !moved.isEmpty else { return "" }
        let text = style.localized(
            "In all, \(moved.count, "slot") with \(sizes.keys(in: moved), "key") (about \(size(sizes.bytes(in: moved)))) will move."
        )
        return "\n" + TerminalText.paragraph(text, indent: 2, width: style.width)
    }

    /// Names a slot that is so large that no assignment of slots can balance the memory.
    private var dominantSlot: String {
        let share = sizes.bytes(in: .all) / max(1, masters.count { !slotsAfterwards(of: $0).isEmpty })
        let negligibleBytes = 1 << 20
        guard let (slot, bytes) = sizes.bytes.enumerated().max(by: { $0.element < $1.element }),
            bytes > max(share.plus(share / 10), negligibleBytes)
        else { return "" }
        let text = style.localized(
            """
            The memory can't be balanced: slot \(slot) holds \(size(bytes)) in \(sizes.keys[slot], "key"), and an equal \
            share is \(size(share)). A slot can't be split, so one large key or one hash tag stays on one master. To \
            find it:
            """
        )
        let command = examination.sample.commandLine.command(
            "keys",
            arguments: examination.targets.map(ShellWord.quoted)
        )
        return "\n" + TerminalText.paragraph(text, indent: 2, width: style.width) + "    \(command)\n"
    }

    private func slotsAfterwards(of master: Server) -> SlotSet {
        moves.reduce(master.servedSlots) { slots, move in
            move.target.node == master.name ? slots.union(move.slots) : slots.subtracting(move.slots)
        }
    }

    private func change(_ before: String, to after: String) -> String {
        before == after ? before : "\(before) \(style.unicode ? "→" : "->") \(after)"
    }

    private func size(_ bytes: Int) -> String { Formatter.bytes(Int64(bytes)) }
}

extension RebalanceRequest {
    /// What is printed once the members and the slots are as requested.
    func result(in examination: Examination, style: TerminalStyle, hasChanged: Bool) -> String {
        var sentences = [
            hasChanged
                ? style.localized("The rebalance is complete.") : style.localized("There is nothing to rebalance.")
        ]
        if let removed {
            let names = style.language.names(examination.diagnosis.labels[removed.nodes])
            sentences.append(
                style.localized(
                    "The cluster does not include \(names). Remove these addresses from your clients, and stop the servers."
                )
            )
        }
        let balance = BalanceText(after: [], in: examination, style: style)?.text ?? ""
        let text = TerminalText.paragraph(style.language.sentences(sentences), indent: 0, width: style.width) + balance
        guard added != nil, hasChanged else { return text }
        let line = examination.sample.commandLine
        let next = NextStep(
            style.localized("Check the settings of the new nodes, and that their replication links are up:"),
            command: line.command(
                "scan",
                arguments: examination.targets.prefix(1).map(ShellWord.quoted) + line.scopeOptions
            )
        )
        return text + next.text(style, labels: examination.diagnosis.labels)
    }
}
