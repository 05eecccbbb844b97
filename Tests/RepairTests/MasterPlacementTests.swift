import Testing

@testable import RepairPlanning

@Suite struct MasterPlacementTests {
    /// Each word lists the hosts of one shard, beginning with that of its master.
    @Test(
        "masters are spread as evenly as their replicas allow, and no others move",
        arguments: [
            ("ab bc ca", "abc"), ("ac ab bc", "cab"), ("ab ab bc", "bac"), ("a a bc", "aab"), ("ab ab ab", "baa"),
            ("abc abc abc abc abc abc", "bbccaa"),
        ]
    )
    func balance(shards: String, expected: String) {
        var placement = MasterPlacement(
            shards: shards.split(separator: " ").map {
                .init(host: String($0.prefix(1)), candidates: $0.map(String.init))
            }
        )
        placement.balance()
        #expect(placement.shards.map(\.host).sorted() == expected.map(String.init).sorted())
        let moves = zip(placement.shards, expected).count { $0.candidates[0] != String($1) }
        #expect(placement.shards.count { $0.host != $0.candidates[0] } == moves)
    }
}
