import Deployment
import Facts

/// The state of all slots, without the rest of the picture.
struct SlotMap {
    let segments: [SlotSegment]
    /// The indices, as used in `segments`, of the shards whose master has failed.
    let deadShards: Set<Int>

    /// Nil where no master with slots is known.
    init?(_ store: FactStore) throws {
        let map = try store.read { db -> SlotMap? in
            let masters = try Server.all(in: db).filter(\.ownsSlots)
            guard !masters.isEmpty else { return nil }
            let dead = masters.indices.filter { masters[$0].hasFailed }
            return SlotMap(segments: try SlotSegment.all(masters, in: db), deadShards: Set(dead))
        }
        guard let map else { return nil }
        self = map
    }

    init(segments: [SlotSegment], deadShards: Set<Int> = []) {
        self.segments = segments
        self.deadShards = deadShards
    }
}
