import ClusterModel
import Foundation
import Samples

/// When the config files of the nodes were last modified, for the files on this host.
struct ConfigFileTimes {
    private let times: [String: Int]

    init(of nodes: [NodeSample]) {
        times = Set(nodes.compactMap { $0.info?["config_file"] }).reduce(into: [:]) { $0[$1] = Self.time(of: $1) }
    }

    /// Whether a file has been written, removed or given other permissions since.
    var haveChanged: Bool { times.contains { Self.time(of: $0.key) != $0.value } }

    /// The time of the last status change, in nanoseconds.
    private static func time(of path: String) -> Int? {
        var status = stat()
        return stat(path, &status) == 0 ? status.st_ctim.tv_sec &* 1_000_000_000 &+ status.st_ctim.tv_nsec : nil
    }
}
