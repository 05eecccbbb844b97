import ConfigFiles
import Foundation

/// Compose files, manifests, Dockerfiles, scripts, units and Sentinel files, as anybody may write them.
enum DeploymentTargets {
    private static let directory = FuzzFile.url.path + "-deployment"

    /// The same bytes under each name; they may refer to each other.
    static func files(_ bytes: [UInt8]) {
        let names = ["compose.yaml", "Dockerfile", "start.sh", "redis.service", "sentinel.conf"]
        mkdir(directory, 0o700)
        for name in names where (try? Data(bytes).write(to: URL(fileURLWithPath: "\(directory)/\(name)"))) == nil {
            fatalError("no room in /dev/shm")
        }
        _ = try? FileCollector(files: [], directories: [directory], foreign: [directory])
        for name in names { unlink("\(directory)/\(name)") }
        guard rmdir(directory) == 0 else { fatalError("reading a deployment has written a file") }
    }
}
