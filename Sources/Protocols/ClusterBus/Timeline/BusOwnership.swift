package import ClusterModel

/// What a member claims at a moment.
package struct BusClaim: Sendable, Hashable {
    package internal(set) var isMaster: Bool
    package internal(set) var currentEpoch: UInt64
    package internal(set) var configEpoch: UInt64
    /// Its own slots; empty for a replica, whose messages repeat its master's.
    package internal(set) var slots: SlotSet
    package internal(set) var lastSeen: BusMoment
    /// Hash of the slot map that it sent, to see cheaply whether anything changed.
    var mapHash: UInt64

    /// Whether a message was sent before this claim and overtaken on the way: each connection has its own queue.
    ///
    /// The current epoch of a node never decreases, and slots are reassigned with higher config epochs only.
    func supersedes(_ header: BusHeader, claimsSlots: Bool) -> Bool {
        if header.sender.currentEpoch < currentEpoch { return true }
        guard header.sender.configEpoch < configEpoch else { return false }
        return header.flags.contains(.master) ? !isMaster && claimsSlots : isMaster && !slots.isEmpty
    }
}

/// Two masters that claim the same slots, or the same config epoch, for a while.
package struct BusCollision: Sendable, Hashable {
    package enum Kind: Sendable, Hashable {
        /// All slots that both claimed at any point.
        case slots(SlotSet)
        case configEpoch(UInt64)
    }

    /// The lower ID of the two.
    package let first: NodeID
    package let second: NodeID
    package internal(set) var kind: Kind
    package let since: BusMoment
    /// When it ended; nil if ongoing.
    package internal(set) var until: BusMoment?
}

/// Slot owners and epochs according to the members' own messages, and collisions between them.
package struct BusOwnership: Sendable {
    static let limit = 5000

    private var claims: [NodeID: BusClaim] = [:]
    /// Who claims a slot, by slot.
    private var owners = [NodeID?](repeating: nil, count: HashSlot.count)
    private var epochs: [UInt64: Set<NodeID>] = [:]
    /// In the order in which they began.
    package internal(set) var collisions: [BusCollision] = []
    /// Events that were not kept because there are too many.
    package internal(set) var leftOut = 0
    var open: [Int] = []

    package init() {}

    package subscript(_ id: NodeID) -> BusClaim? { claims[id] }

    /// The number of known masters that own slots, and can therefore vote.
    package var mastersWithSlots: Int { claims.values.count { !$0.slots.isEmpty } }

    /// Records a member's own claim.
    mutating func note(
        _ message: BusMessageView,
        header: BusHeader,
        from sender: NodeID,
        at moment: BusMoment,
        into news: inout BusChanges
    ) {
        guard let map = message.slotMap else { return }
        let isMaster = header.flags.contains(.master)
        let epoch = header.sender.configEpoch
        let hash = map.hash
        if let old = claims[sender], old.isMaster == isMaster, old.mapHash == hash, old.configEpoch == epoch {
            claims[sender]?.lastSeen = moment
            claims[sender]?.currentEpoch = max(old.currentEpoch, header.sender.currentEpoch)
            return
        }
        let old = claims[sender]
        if let old, old.supersedes(header, claimsSlots: !map.isEmpty) {
            news.isStale = true
            return
        }
        guard old != nil || claims.count < Self.limit else {
            leftOut += 1
            return
        }
        let slots = isMaster ? map.slots : SlotSet()
        let claim = BusClaim(
            isMaster: isMaster,
            currentEpoch: header.sender.currentEpoch,
            configEpoch: epoch,
            slots: slots,
            lastSeen: moment,
            mapHash: hash
        )
        claims[sender] = claim
        moveEpoch(sender, from: old, at: moment)
        let before = old?.slots ?? SlotSet()
        let owners = gain(sender, slots: slots.subtracting(before), epoch: epoch, at: moment)
        lose(sender, slots: before.subtracting(slots), at: moment)
        news.change = BusClaimChange(old: old, new: claim, previousOwners: owners)
    }

    private mutating func moveEpoch(_ id: NodeID, from old: BusClaim?, at moment: BusMoment) {
        guard let new = claims[id] else { return }
        if let old, old.isMaster {
            epochs[old.configEpoch]?.remove(id)
            if epochs[old.configEpoch]?.isEmpty == true { epochs[old.configEpoch] = nil }
            if !new.isMaster || new.configEpoch != old.configEpoch {
                close(id, at: moment) { $0.kind == .configEpoch(old.configEpoch) }
            }
        }
        // All masters start with epoch 0.
        guard new.isMaster, new.configEpoch != 0 else { return }
        for other in epochs[new.configEpoch] ?? [] where other != id {
            begin(id, other, kind: .configEpoch(new.configEpoch), at: moment)
        }
        epochs[new.configEpoch, default: []].insert(id)
    }

    /// Assigns newly claimed slots to a node and returns their previous owners.
    private mutating func gain(_ id: NodeID, slots: SlotSet, epoch: UInt64, at moment: BusMoment) -> [NodeID] {
        var previous: [NodeID?: SlotSet] = [:]
        for range in slots.ranges {
            var start = range.lowerBound
            while start <= range.upperBound {
                // Neighbouring slots mostly have the same owner.
                let owner = owners[start]
                let rival = owner.flatMap { claims[$0] }.flatMap { $0.configEpoch > epoch ? $0.slots : nil }
                var end = start
                while end <= range.upperBound, owners[end] == owner {
                    if rival?.contains(end) != true { owners[end] = id }
                    end += 1
                }
                previous[owner, default: SlotSet()].insert(start...(end - 1))
                start = end
            }
        }
        for (owner, slots) in previous.sorted(by: { Self.start(of: $0.value) < Self.start(of: $1.value) }) {
            if let owner, owner != id, let rival = claims[owner] {
                let both = rival.slots.intersection(slots)
                if !both.isEmpty { begin(id, owner, kind: .slots(both), at: moment) }
            }
        }
        return previous.keys.compactMap { $0 }.sorted()
    }

    private mutating func lose(_ id: NodeID, slots: SlotSet, at moment: BusMoment) {
        guard !slots.isEmpty else { return }
        for slot in slots where owners[slot] == id { owners[slot] = nil }
        // If another member also claims them, it becomes the owner.
        for index in open {
            let pair = collisions[index]
            guard case .slots = pair.kind, pair.first == id || pair.second == id else { continue }
            let other = pair.first == id ? pair.second : pair.first
            for slot in claims[other]?.slots.intersection(slots) ?? SlotSet() where owners[slot] == nil {
                owners[slot] = other
            }
        }
        close(id, at: moment) { [claims] pair in
            guard case .slots = pair.kind, let first = claims[pair.first], let second = claims[pair.second] else {
                return false
            }
            return first.slots.intersection(second.slots).isEmpty
        }
    }

    private static func start(of slots: SlotSet) -> Int { slots.first { _ in true } ?? HashSlot.count }
}

// MARK: - Collisions

extension BusOwnership {
    /// Opens a collision between two members.
    mutating func begin(_ one: NodeID, _ other: NodeID, kind: BusCollision.Kind, at moment: BusMoment) {
        let (first, second) = one < other ? (one, other) : (other, one)
        let known = open.first { index in
            let pair = collisions[index]
            guard pair.first == first, pair.second == second else { return false }
            switch (pair.kind, kind) {
            case (.slots, .slots): return true
            default: return pair.kind == kind
            }
        }
        if let known {
            if case .slots(let old) = collisions[known].kind, case .slots(let new) = kind {
                collisions[known].kind = .slots(old.union(new))
            }
            return
        }
        guard collisions.count < Self.limit else {
            leftOut += 1
            return
        }
        open.append(collisions.count)
        collisions.append(BusCollision(first: first, second: second, kind: kind, since: moment))
    }

    /// Ends the open collisions of a member that are over.
    mutating func close(_ id: NodeID, at moment: BusMoment, where isOver: (BusCollision) -> Bool) {
        guard !open.isEmpty else { return }
        for index in open where collisions[index].first == id || collisions[index].second == id {
            if isOver(collisions[index]) { collisions[index].until = moment }
        }
        open.removeAll { collisions[$0].until != nil }
    }
}
