import Foundation
import Synchronization
import Testing

/// The end of what a server logs; from a pipe, so that no scan of its host finds a log file.
final class ServerLog: Sendable {
    private static let page = 4096
    private let tail = Mutex<[UInt8]>([])

    /// Reads what a process writes to a named pipe at this path.
    func record(through pipe: String, from spawn: (_ pipe: String) throws -> SpawnedProcess) throws {
        mkfifo(pipe, 0o600)
        defer { unlink(pipe) }
        let descriptor = open(pipe, O_RDONLY | O_NONBLOCK | O_CLOEXEC)
        _ = try spawn(pipe)
        _ = fcntl(descriptor, F_SETFL, 0)
        Thread.detachNewThread {
            defer { close(descriptor) }
            var chunk = [UInt8](repeating: 0, count: Self.page)
            while case let count = read(descriptor, &chunk, chunk.count), count != 0 {
                self.tail.withLock { tail in
                    tail += chunk[..<max(0, count)]
                    if tail.count > 32 * Self.page { tail.removeFirst(16 * Self.page) }
                }
            }
        }
    }

    var text: String { String(decoding: tail.withLock(\.self), as: UTF8.self) }

    /// If the body throws or records an issue, saves the logs of the servers and prints where they are.
    static func keepingOnFailure(of servers: @autoclosure () -> [TestServer], during body: () async throws -> Void)
        async throws
    {
        let hasFailed = Atomic(false)
        // No issue matches, so each still fails the test; this is only the way to see them.
        await withKnownIssue(isIntermittent: true) {
            do { try await body() } catch { Issue.record(error) }
        } matching: { _ in
            hasFailed.store(true, ordering: .relaxed)
            return false
        }
        guard hasFailed.load(ordering: .relaxed) else { return }
        let directory = try TemporaryDirectory("logs")
        for server in servers() { try directory.write(server.log, to: "\(server.port).log") }
        print("server logs of \(Test.current?.name ?? "the test"): \(directory.path)")
    }
}
