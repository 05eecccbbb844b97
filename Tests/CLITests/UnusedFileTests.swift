import CommandSupport
import TestSupport
import Testing

/// Files that mention a server, but that the diagnosis does not need.
@Suite struct UnusedFileTests {
    private let script = ["install.sh": "#!/bin/sh\napt-get install redis-server\n"]
    private let server = ["7000/redis.conf": "port 7000\n", "redis.conf.example": "port 7000\n"]

    @Test("beside a server, they are listed only with -v")
    func besideServer() async throws {
        let files = ProjectFiles(texts: script.merging(server) { $1 })
        #expect(try await files.run(["scan", "-v"]).output.contains(/unused +install.sh/))
        #expect(try await !files.run(["scan"]).output.contains("unused"))
    }

    @Test("they are listed if no server was found")
    func withoutServer() async throws {
        let files = ProjectFiles(texts: script.merging(["users.acl": "user default on nopass ~* +@all\n"]) { $1 })
        #expect(try await files.run(["scan"]).output.contains(/unused +install.sh/))
    }
}
