package import ClusterModel

/// The endpoints that nodes advertise to clients, from each distinct reply to CLUSTER SLOTS and CLUSTER SHARDS.
package struct AdvertisedEndpointFact: Fact {
    static let filledBy: [CollectorName] = [.clusterSlots, .clusterShards]

    /// CLUSTER SLOTS or CLUSTER SHARDS.
    package var source: PublicText
    /// Node ID of the endpoint; NULL in Redis 3.0.
    package var id: AddressText?
    /// Address of that node as used elsewhere.
    package var node: NodeName?
    /// Host advertised to clients; empty for 'the host you asked', '?' or NULL for unknown.
    package var endpoint: AddressText?
    /// Port advertised to clients that connect as rcdoctor did, with or without TLS; 0 for none.
    package var port: Int?
    /// Plain-text port (SHARDS).
    package var plainPort: Int?
    /// TLS port (SHARDS).
    package var tlsPort: Int?
    /// Host name besides the endpoint.
    package var hostname: AddressText?
    /// master or replica.
    package var role: Role?
    /// online, loading or fail (SHARDS).
    package var health: PublicText?
    /// Replication offset as gossiped (SHARDS).
    package var replicationOffset: Int?
    /// Number of the shard within that reply (SHARDS).
    package var shardNo: Int?
    /// How many nodes gave this reply.
    package var observers: Int
    /// One of them.
    package var observer: NodeName
}
