/// The heaviest of any number of groups, in bounded memory: when the table is full, its lighter half is dropped.
///
/// A group that first appears after that may have lost keys, and is marked as a lower bound.
struct HeaviestGroups: Sendable {
    enum Measure: Sendable {
        case keys, bytes
    }

    private let measure: Measure
    private var table = GroupTable()
    private var spare = GroupTable()
    private var hasDropped = false

    init(by measure: Measure) {
        self.measure = measure
    }

    mutating func add(_ number: Int, text: UnsafeRawBufferPointer, totals: KeyTotals) {
        if table.isFull { dropLighterHalf() }
        let index = table.index(number, text: text, isLowerBound: hasDropped)
        table.entries[index].totals += totals
    }

    /// Heaviest first.
    func top(_ count: Int, minKeys: Int) -> [(entry: GroupTable.Entry, text: KeyName)] {
        table.entries.indices.filter { table.entries[$0].totals.keys >= minKeys }
            .sorted { (weight($0), table.entries[$1].number) > (weight($1), table.entries[$0].number) }
            .prefix(count).map { (table.entries[$0], table.withText(of: $0) { KeyName($0) }) }
    }

    private func weight(_ index: Int) -> Int {
        let totals = table.entries[index].totals
        // Servers that refuse MEMORY USAGE have only counts.
        return measure == .keys ? totals.keys : max(totals.bytes, totals.keys)
    }

    private mutating func dropLighterHalf() {
        let sample = (0..<101).map { _ in weight(.random(in: table.entries.indices)) }.sorted()
        var kept = GroupTable()
        swap(&kept, &spare)
        kept.removeAll()
        for index in table.entries.indices where weight(index) > sample[50] {
            let entry = table.entries[index]
            let new = table.withText(of: index) { kept.index(entry.number, text: $0, isLowerBound: entry.isLowerBound) }
            kept.entries[new].totals = entry.totals
        }
        spare = table
        table = kept
        hasDropped = true
    }
}
