import ClusterModel

/// Chooses new owners for slots, so that the masters get equal shares while few slots move.
///
/// Masters are indices into `owned`.
struct SlotBalancer {
    struct Transfer {
        let from: Int
        let to: Int
        let slots: SlotSet
    }

    /// A balance by memory is left alone unless the fullest master would lose more than this part of its data.
    private static let tolerance = 0.05
    /// A slot is heavy if a master's share holds fewer slots of its size; the other slots can fill any gap.
    private static let lightSlotsPerShare = 50
    /// The longest run of empty slots that moves with its neighbours.
    private static let maxGap = 200

    private let owned: [SlotSet]
    private let staying: [Int]
    /// The owner of each slot so far.
    private var owners = [Int](repeating: 0, count: HashSlot.count)

    /// - Parameters:
    ///   - owned: the slots of each master, which together are all slots.
    ///   - leaving: the masters that must end without slots; not all of them.
    ///   - bytes: the memory of each slot.
    init(_ owned: [SlotSet], leaving: Set<Int>, by measure: RebalanceRequest.Measure, bytes: [Int]) {
        self.owned = owned
        staying = owned.indices.filter { !leaving.contains($0) }
        for (master, slots) in owned.enumerated() { for slot in slots { owners[slot] = master } }
        let descending = Array(SlotSet.all.reversed())
        switch measure {
        case .slots:
            // Moving an unusually large slot would unbalance the memory, so such slots go last.
            let large = bytes.reduce(0) { $0.plus($1) }.times(10) / max(1, bytes.count { $0 > 0 })
            level(descending.filter { bytes[$0] <= large } + descending.filter { bytes[$0] > large }) { _ in 1 }
        case .memory:
            let original = owners
            let before = loads(of: descending) { bytes[$0] }.max() ?? 0
            balance(descending.filter { bytes[$0] > 0 }, bytes: bytes)
            let after = loads(of: descending) { bytes[$0] }.max() ?? 0
            let emptySlots = closeGaps(in: SlotSet(slots: descending.filter { bytes[$0] == 0 }), original: original)
            if owned.indices.contains(where: { leaving.contains($0) != owned[$0].isEmpty }) {
                // The keys of the future need a share on a new master, too.
                level(emptySlots.reversed()) { _ in 1 }
            } else if Double(before) <= Double(after) * (1 + Self.tolerance) {
                owners = original
            }
        }
    }

    /// The slots that change their owner, by source and target.
    var transfers: [Transfer] {
        owned.enumerated().flatMap { source, slots in
            Dictionary(grouping: slots.filter { owners[$0] != source }) { owners[$0] }.sorted { $0.key < $1.key }
                .map { Transfer(from: source, to: $0.key, slots: SlotSet(slots: $0.value)) }
        }
    }

    /// Gives a few empty slots between two others the owner of their predecessor, so that the slot map stays short.
    ///
    /// - Returns: the other empty slots.
    private mutating func closeGaps(in empty: SlotSet, original: [Int]) -> [Int] {
        var others: [Int] = []
        for gap in empty.ranges {
            let around = (gap.lowerBound - 1)...(gap.upperBound + 1)
            let isEnclosed = around.allSatisfy {
                original.indices.contains($0) && original[$0] == original[gap.lowerBound]
            }
            guard isEnclosed, gap.count <= Self.maxGap else {
                others += gap
                continue
            }
            for slot in gap { owners[slot] = owners[around.lowerBound] }
        }
        return others
    }

    private func loads(of slots: [Int], weight: (Int) -> Int) -> [Int] {
        slots.reduce(into: owned.map { _ in 0 }) { $0[owners[$1]] = $0[owners[$1]].plus(weight($1)) }
    }

    private mutating func balance(_ slots: [Int], bytes: [Int]) {
        let share = slots.reduce(0) { $0.plus(bytes[$1]) } / staying.count
        let heavy = slots.filter { bytes[$0] > share / Self.lightSlotsPerShare }.sorted { bytes[$0] > bytes[$1] }
        let placement = HeavySlotPlacement(
            items: heavy.map { HeavySlotPlacement.Item(weight: bytes[$0], owner: owners[$0]) },
            masters: staying,
            presentLoads: loads(of: slots) { bytes[$0] }
        )
        for (slot, owner) in zip(heavy, placement.owners(near: share)) { owners[slot] = owner }
        let light = slots.filter { bytes[$0] <= share / Self.lightSlotsPerShare }
        level(light, above: loads(of: heavy) { bytes[$0] }) { bytes[$0] }
    }

    /// Moves slots, in their order, from the masters above their share to those below.
    ///
    /// - Parameter fixed: the load of each master that can't be moved; nil for none.
    private mutating func level(_ slots: [Int], above fixed: [Int]? = nil, weight: (Int) -> Int) {
        let fixed = fixed ?? owned.map { _ in 0 }
        let load = zip(loads(of: slots, weight: weight), fixed).map { $0.plus($1) }
        var surplus = zip(load, shares(of: load, above: fixed)).map { $0 - $1 }
        var recipients = staying.filter { surplus[$0] < 0 }[...]
        let slotsByOwner = Dictionary(grouping: slots) { owners[$0] }
        for donor in owned.indices {
            let isLeaving = !staying.contains(donor)
            for slot in slotsByOwner[donor] ?? [] {
                let size = weight(slot)
                guard isLeaving || surplus[donor].times(2) > size else { break }
                recipients = recipients.drop { surplus[$0].times(-2) <= size }
                let emptiest = isLeaving ? staying.min { surplus[$0] < surplus[$1] } : nil
                guard let recipient = recipients.first ?? emptiest else { break }
                owners[slot] = recipient
                surplus[donor] -= size
                surplus[recipient] += size
            }
        }
    }

    /// The load that each master should have; one whose fixed load exceeds an equal share gets nothing else.
    private func shares(of load: [Int], above fixed: [Int]) -> [Int] {
        var shares = owned.map { _ in 0 }
        var rest = load.reduce(0) { $0.plus($1) }
        var open = staying.sorted { fixed[$0] > fixed[$1] }[...]
        while let master = open.first, open.count > 1, fixed[master] > rest / open.count {
            shares[master] = fixed[master]
            rest -= fixed[master]
            open.removeFirst()
        }
        // The fullest masters keep the remainder, to save migrations.
        for (rank, master) in open.sorted(by: { load[$0] > load[$1] }).enumerated() {
            shares[master] = rest / open.count + (rank < rest % open.count ? 1 : 0)
        }
        return shares
    }
}
