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
        let placement = balanced(shards) { $0 }
        #expect(placement.shards.map(\.place.host).sorted() == expected.map(String.init).sorted())
        let moves = zip(placement.shards, expected).count { $0.candidates[0].host != String($1) }
        #expect(placement.shards.count { $0.place != $0.candidates[0] } == moves)
    }

    /// The hosts a and A are in one zone, and so on.
    @Test(
        "masters are spread over the zones, unless that would crowd a host",
        arguments: [("ab Ac bA", "acb"), ("ab Ab bA", "aAb"), ("ab aB bA", "aBb"), ("ab Ab bc", "abc")]
    )
    func zones(shards: String, expected: String) {
        #expect(balanced(shards) { $0.lowercased() }.shards.map(\.place.host).joined() == expected)
    }

    private func balanced(_ shards: String, zone: (String) -> String) -> MasterPlacement {
        var placement = MasterPlacement(
            shards: shards.split(separator: " ").map { hosts in
                let places = hosts.map { MasterPlacement.Place(host: String($0), zone: zone(String($0))) }
                return MasterPlacement.Shard(place: places[0], candidates: places)
            }
        )
        placement.balance()
        return placement
    }
}
