import ClusterModel
import Platform

extension Kvrocks {
    /// Whether a config file belongs to Kvrocks, judging by its name, storage settings or adjacent node file.
    static func owns(_ config: ConfigSample) -> Bool {
        if FilePath.name(of: config.file).hasPrefix("kvrocks") { return true }
        if config.lines.lines.contains(where: { $0.directive.name.hasPrefix("rocksdb.") }) { return true }
        guard config.clusterEnabled == true,
            let nodes = try? config.files.read(FilePath.absolute("nodes.conf", in: config.dataDirectory))
        else { return false }
        return nodes.starts(with: "version ".utf8)
    }
}
