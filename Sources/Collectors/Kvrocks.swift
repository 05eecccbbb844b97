import ClusterModel

/// Kvrocks speaks the protocol of Redis and reports a Redis version, but works in another way.
enum Kvrocks {
    static let reason =
        "rcdoctor examines only Redis and Valkey: Kvrocks has other settings and files, and no cluster bus."

    /// Whether a config file is its own: by name, by settings of its storage engine, or by the node file beside it.
    static func owns(_ config: ConfigSample) -> Bool {
        if FilePath.name(of: config.file).hasPrefix("kvrocks") { return true }
        if config.lines.lines.contains(where: { $0.directive.name.hasPrefix("rocksdb.") }) { return true }
        guard config.clusterEnabled == true,
            let nodes = try? config.files.read(FilePath.absolute("nodes.conf", in: config.dataFolder))
        else { return false }
        return nodes.starts(with: "version ".utf8)
    }
}
