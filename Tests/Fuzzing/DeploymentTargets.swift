import ConfigFiles
import Foundation

/// Compose files, manifests, Dockerfiles, scripts, units and Sentinel files, as anybody may write them.
enum DeploymentTargets {
    private static let folder = FuzzFile.url.path + "-deployment"

    /// The same bytes under each name; they may refer to each other.
    static func files(_ bytes: [UInt8]) {
        let names = ["compose.yaml", "Dockerfile", "start.sh", "redis.service", "sentinel.conf"]
        mkdir(folder, 0o700)
        for name in names where (try? Data(bytes).write(to: URL(fileURLWithPath: "\(folder)/\(name)"))) == nil {
            fatalError("no room in /dev/shm")
        }
        _ = try? FileCollector(files: [], folders: [folder], foreign: [folder])
        for name in names { unlink("\(folder)/\(name)") }
        guard rmdir(folder) == 0 else { fatalError("reading a deployment has written a file") }
    }
}
