package import ClusterModel

/// The part of a backup that `--slots` and `--match` select.
package struct KeySelection: Sendable {
    package let slots: SlotSet?
    package let patterns: [String]

    package init(slots: SlotSet? = nil, patterns: [String] = []) {
        self.slots = slots
        self.patterns = patterns
    }

    /// Only then does a restore include what belongs to no key, such as functions.
    package var isEverything: Bool { slots == nil && patterns.isEmpty }

    func contains(_ name: [UInt8], inSlot slot: Int) -> Bool {
        slots?.contains(slot) != false && (patterns.isEmpty || KeyGlob.matches(name, anyOf: patterns))
    }

    func overlaps(_ other: SlotSet) -> Bool { slots.map { !$0.intersection(other).isEmpty } ?? true }
}
