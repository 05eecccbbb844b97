import ClusterModel

/// Managed servers: they can be queried, but their settings are changed elsewhere.
enum ManagedService {
    private static let byHost = [
        (".cache.amazonaws.com", "Amazon ElastiCache"), (".amazonaws.com", "Amazon MemoryDB"),
        (".redis.cache.windows.net", "Azure Cache for Redis"), (".redis.azure.net", "Azure Managed Redis"),
        (".redis-cloud.com", "Redis Cloud"), (".redislabs.com", "Redis Cloud"), (".upstash.io", "Upstash"),
        (".db.ondigitalocean.com", "DigitalOcean"), (".aivencloud.com", "Aiven"),
        (".rds.aliyuncs.com", "Alibaba Cloud"),
    ]
    /// INFO fields and values that identify each service.
    private static let byInfo = [
        ("os", "ElastiCache", "Amazon ElastiCache"), ("os", "MemoryDB", "Amazon MemoryDB"),
        ("upstash_version", "", "Upstash"), ("rlec_version", "", "Redis Enterprise"),
    ]

    /// Detects the service from the host name or INFO; nil for self-hosted servers.
    static func name(_ host: String, info: InfoText?) -> String? {
        let host = host.lowercased()
        if let found = byHost.first(where: { host.hasSuffix($0.0) }) { return found.1 }
        return byInfo.first { field, word, _ in
            info?[field].map { $0.containsBytes(of: word) } ?? false
        }?.2
    }
}
