import ClusterModel
import TestSupport
import Testing

@testable import RepairPlanning

@Suite struct SlotBalancerTests {
    private static let thirds = [0...5460, 5461...10922, 10923...16383].map(SlotSet.init(range:))
    private static let noBytes = [Int](repeating: 0, count: HashSlot.count)

    private func result(
        _ owned: [SlotSet],
        leaving: Set<Int> = [],
        by measure: RebalanceRequest.Measure,
        bytes: [Int] = noBytes
    ) -> (owned: [SlotSet], moved: Int) {
        var after = owned
        let transfers = SlotBalancer(owned, leaving: leaving, by: measure, bytes: bytes).transfers
        for transfer in transfers {
            after[transfer.from] = after[transfer.from].subtracting(transfer.slots)
            after[transfer.to].formUnion(transfer.slots)
        }
        return (after, transfers.reduce(0) { $0 + $1.slots.count })
    }

    @Test("only the slots of the added or removed master move", arguments: RebalanceRequest.Measure.allCases)
    func members(measure: RebalanceRequest.Measure) {
        let grown = result(Self.thirds + [SlotSet()], by: measure)
        #expect(grown.owned.map(\.count) == [4096, 4096, 4096, 4096])
        #expect(grown.moved == 4096)
        let shrunk = result(grown.owned, leaving: [1], by: measure)
        #expect(shrunk.owned.map(\.count).sorted() == [0, 5461, 5461, 5462])
        #expect(shrunk.owned[1].isEmpty)
        #expect(shrunk.moved == 4096)
        #expect(result(Self.thirds, by: measure).moved == 0)
    }

    @Test("a balance by slots leaves a large slot where it is")
    func largeSlot() {
        var bytes = [Int](repeating: 1000, count: HashSlot.count)
        bytes[5460] = 50_000_000
        #expect(result(Self.thirds + [SlotSet()], by: .slots, bytes: bytes).owned[0].contains(5460))
    }

    @Test("empty slots between the others don't fragment the slot map")
    func ranges() {
        let bytes = (0..<HashSlot.count).map { $0.isMultiple(of: 3) ? 100 : 0 }
        let after = result(Self.thirds + [SlotSet()], by: .memory, bytes: bytes).owned
        #expect(after.flatMap(\.ranges).count < 12)
    }

    @Test("a balance by memory moves no empty slot, and nothing for a small gain")
    func fewMoves() {
        var bytes = Self.noBytes
        for slot in [1, 2, 3] { bytes[slot] = 1_000_000 }
        #expect(result(Self.thirds, by: .memory, bytes: bytes).moved == 2)
        bytes = (0..<HashSlot.count).map { $0 <= 5460 ? 1040 : 1000 }
        #expect(result(Self.thirds, by: .memory, bytes: bytes).moved == 0)
    }

    @Test("the fullest master ends within 10% of the best placement, and a second run moves nothing", arguments: 0..<24)
    func nearOptimum(seed: Int) {
        var random = SeededGenerator(UInt64(seed))
        let owned = Self.thirds + [SlotSet](repeating: SlotSet(), count: seed % 2)
        let background = [0, 100, 3000][seed % 3]
        var bytes = [Int](repeating: background, count: HashSlot.count)
        let tags = (0..<Int.random(in: 2...8, using: &random)).map { _ in Int.random(in: 1...40, using: &random) << 20 }
        for (index, size) in tags.enumerated() { bytes[index * (seed < 12 ? 7 : 1999)] = size }

        func best(_ left: ArraySlice<Int>, loads: [Int]) -> Int {
            guard let size = left.first else { return loads.max() ?? 0 }
            return loads.indices.filter { loads.firstIndex(of: loads[$0]) == $0 }.map { master in
                var loads = loads
                loads[master] += size
                return best(left.dropFirst(), loads: loads)
            }.min() ?? 0
        }
        let optimum = max(best(tags[...], loads: owned.map { _ in 0 }), bytes.reduce(0, +) / owned.count)
        let after = result(owned, by: .memory, bytes: bytes).owned
        let fullest = after.map { $0.reduce(0) { $0 + bytes[$1] } }.max() ?? 0
        #expect(Double(fullest) <= 1.1 * Double(optimum))
        #expect(after.reduce(SlotSet()) { $0.union($1) } == .all)
        #expect(result(after, by: .memory, bytes: bytes).moved == 0)
    }
}
