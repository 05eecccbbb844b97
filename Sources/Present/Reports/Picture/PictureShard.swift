/// A master with its replicas, and the dead masters that it has replaced.
package struct PictureShard: Sendable {
    package let master: PictureNode
    package var replicas: [PictureNode]
    package var formerMasters: [PictureNode] = []
    /// Whether the former masters were placed here by elimination, and not by their files.
    package var isInferred = false

    var nodes: [PictureNode] { [master] + formerMasters + replicas }

    /// In the order of their slots.
    static func all(_ members: [PictureNode]) -> [PictureShard] {
        let replicas = Dictionary(grouping: members.filter { $0.role == "replica" }) { $0.masterID ?? "" }
        let all = members.filter { $0.role == "master" }
            .sorted { ($0.firstSlot ?? 16384, $0.address) < ($1.firstSlot ?? 16384, $1.address) }
            .map { PictureShard(master: $0, replicas: replicas[$0.id ?? ""] ?? []) }
        var shards = all.filter { $0.master.slotCount > 0 }
        let empty = all.filter { $0.master.slotCount == 0 }
        // CLUSTER NODES lists a replaced master with no slots, and does not say which it used to own.
        let dead = empty.count { $0.master.health == .failed }
        var rest: [PictureShard] = []
        for former in empty {
            let known = shards.firstIndex { $0.master.address == former.master.follows }
            guard former.master.health == .failed, let index = known ?? (dead == 1 ? successor(in: shards) : nil) else {
                if !former.replicas.isEmpty { rest.append(former) }
                continue
            }
            shards[index].formerMasters.append(former.master)
            shards[index].replicas += former.replicas
            shards[index].isInferred = known == nil
        }
        return shards + rest
    }

    /// The only shard that has had a failover and is smaller than another.
    private static func successor(in shards: [PictureShard]) -> Int? {
        let largest = shards.map(\.replicas.count).max() ?? 0
        let candidates = shards.indices.filter {
            shards[$0].master.wasPromoted && (shards.count == 1 || shards[$0].replicas.count < largest)
        }
        return candidates.count == 1 ? candidates.first : nil
    }
}
