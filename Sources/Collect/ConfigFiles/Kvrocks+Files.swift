import ClusterModel
import Platform

extension Kvrocks {
    /// Whether a config file is its own: by name, by settings of its storage engine, or by the node file beside it.
    static func owns(_ config: ConfigSample) -> Bool {
        if FilePath.name(of: config.file).hasPrefix("kvrocks") { return true }
        if config.lines.lines.contains(where: { $0.directive.name.hasPrefix("rocksdb.") }) { return true }
        guard config.clusterEnabled == true,
            let nodes = try? config.files.read(FilePath.absolute("nodes.conf", in: config.dataDirectory))
        else { return false }
        return nodes.starts(with: "version ".utf8)
    }
}
