import ClusterModel
import Deployment
import Facts

extension ClientImpact {
    /// The array `impact` of `fixtures/schema/report-1.schema.json`.
    var json: JSONValue { .array(shards.map(Self.json(of:))) }

    private static func json(of shard: Shard) -> JSONValue {
        let values: [String: JSONValue?] = [
            "master": shard.master.map { .string($0.text) },
            "group": shard.group.map(JSONValue.string),
            "slot_ranges": shard.slots.map { .string($0.description) },
            "readable": shard.service.isReadable.map(JSONValue.bool),
            "writable": shard.service.isWritable.map(JSONValue.bool),
            "reason": shard.service.reason.map { .string($0.rawValue) },
            "lacks_failover": .bool(shard.lacksFailover),
        ]
        return .object(values.mapValues { $0 ?? .null })
    }
}
