package import ClusterModel
import Foundation

extension RealServer {
    /// Starts a Sentinel that watches a master as `main` and needs nobody's agreement.
    package static func startSentinel(of master: Endpoint) async throws -> RealServer {
        let folder = try TemporaryFolder("sentinel")
        let port = try Ports.claim()
        let file = folder.file("sentinel.conf")
        let lines = "port \(port)\nbind 127.0.0.1\nsentinel monitor main \(master.host) \(master.port) 1\n"
        try lines.write(toFile: file, atomically: true, encoding: .utf8)
        let process = try SpawnedProcess(executable, [file, "--sentinel"], output: folder.file("output.txt"))
        let sentinel = RealServer(endpoint: Endpoint(host: "127.0.0.1", port: port), folder: folder, process: process)
        try await sentinel.waitUntilItListens()
        return sentinel
    }
}
